// Turns the values of a field into the texts that the source spells for them. Any other value is data, and has no text.

import { createObject } from '../../base/intrinsics.ts';
import { isIdentifier, type Spelling } from '../messages/names/nameTexts.ts';
import { ConstantNames, type NamingRules } from './constantNames.ts';

/** A field with more values holds data. A constant with a larger number is a quantity, and no member of an enum. */
const maxValues = 64;
const maxSpaces = 3;
/** The constant that the code has used last names a value. */
const naming: NamingRules = {
  mayName: isCode,
  maxNames: Number.POSITIVE_INFINITY,
  choose: (earlier, later, isMember) => (isMember ? earlier : later),
};

export class SpelledValues {
  readonly #spelling: Spelling;
  readonly #texts: Record<string, true> = createObject(null);
  readonly #constants = new ConstantNames(naming);
  #count = 0;

  constructor(spelling: Spelling) {
    this.#spelling = spelling;
  }

  /** `name`: as it stands in the source. `group`: the object of which it is a member. */
  noteConstant(value: unknown, name: string, group: unknown): void {
    if (value === name) this.textOf(name, true);
    if (!isCode(value)) return;
    this.#constants.add(value, name);
    this.textOf(name, true);
    this.#constants.addMembers(group);
  }

  /** Empty for no value, and undefined for data. `isLiteral`: the probe stands around the text itself. */
  textOf(value: unknown, isLiteral: boolean): string | undefined {
    if (value === undefined || value === null || value === '') return '';
    const text = isCode(value) ? this.#constants.nameOf(value) : value;
    if (typeof text !== 'string') return undefined;
    if (this.#texts[text]) return text;
    if (this.#count === maxValues || !isIdentifier(text, maxSpaces) || !(isLiteral || this.#spelling.userSpells(text))) return undefined;
    this.#count++;
    this.#texts[text] = true;
    return text;
  }
}

function isCode(value: unknown): value is number | symbol {
  return typeof value === 'symbol' || (typeof value === 'number' && value >= -1 && value < maxValues && value % 1 === 0);
}
