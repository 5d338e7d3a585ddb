// Names a message between instances. The parameters of the receiving function count as the fields of the message.

import type { FunctionFacts } from '../../../model/source/instanceProbes.ts';
import { maxNameLength } from '../../../model/trace/nodes.ts';
import { createObject, isProxy } from '../../base/intrinsics.ts';
import { classNameOf, dataProperty } from '../../base/properties.ts';
import { noRank } from '../messages/names/fields.ts';
import { type MessageNames, places } from '../messages/names/messageNames.ts';
import { isDigit, isLetter, isSeparator, KnownNames, keywordOf } from '../messages/names/nameTexts.ts';
import { nameInData } from '../messages/names/packetNames.ts';
import { nameInValue, offerValue } from '../messages/names/valueNames.ts';
import { isBytes, isData, isJsonText, someField } from './contents.ts';
import { noFacts } from './frame.ts';
import type { Owners } from './owners.ts';

export class CallNames {
  readonly #names: MessageNames;
  readonly #owners: Owners;
  readonly #texts = new KnownNames(null);
  /** `Vote` for `type 2`. It is empty if two constants have that value. */
  readonly #constants: Record<string, string> = createObject(null);

  constructor(names: MessageNames, owners: Owners) {
    this.#names = names;
    this.#owners = owners;
  }

  /** The program has written `{ key: Kind.name }`. */
  noteConstant(key: string, name: string, value: unknown): void {
    if (typeof value !== 'number' || this.#names.fields.of(key).rank === noRank) return;
    const code = `${key} ${value}`;
    this.#constants[code] = (this.#constants[code] ?? name) === name ? name : '';
  }

  /** The name in the arguments; empty if they have none. In `append(term, entry)`, the type of the entry is not that of the message. */
  ofContent({ name: callee, selector, parameters }: FunctionFacts, values: readonly unknown[]): string {
    const names = this.#names;
    let found = '';
    for (let at = 0; at < values.length && found === ''; at++) {
      const [value, parameter] = [values[at], parameters[at] ?? ''];
      if (selector && parameter === selector && typeof value === 'string' && names.keywords.accepts(value)) return value;
      const field = names.fields.of(parameter);
      // A pattern or a letter says nothing against it.
      const isMessage = callee === '' || values.length === 1 || field.isEnvelope || field.rank < noRank || parameter.length <= 2;
      if (!isMessage || this.#owners.instanceOf(value)) continue;
      if (isData(value))
        found =
          nameInValue(value, names) ||
          this.#ofEvent(value) ||
          this.#classOf(value, field.isEnvelope || field.rank < noRank || callee === '');
      else if (typeof value === 'string' && field.isEnvelope && names.keywords.accepts(value)) found = value;
      else if (typeof value === 'string' && field.rank === noRank) found = this.#ofArgument(value, callee);
      else {
        names.begin();
        offerValue(field, value, places.top, names);
        found = names.chosen();
      }
    }
    names.begin();
    return this.#constants[found] || found;
  }

  /** The name of an entry of a queue, or of the message in it. */
  ofEntry(entry: unknown): string {
    let name = this.ofContent(noFacts, [entry]);
    const hasName = (part: unknown): boolean => {
      name = isData(part) || isJsonText(part) ? this.ofContent(noFacts, [part]) : '';
      return name !== '';
    };
    return name !== '' || someField(entry, hasName) ? name : '';
  }

  /** The text in the argument or field on which the receiver branches. Empty unless the source spells it. */
  ofBranch({ selector = '', parameters }: FunctionFacts, values: readonly unknown[]): string {
    for (let at = 0, key = selector.slice(selector.indexOf('.') + 1); at < values.length && key !== ''; at++) {
      const value = parameters[at] === key ? values[at] : !this.#owners.instanceOf(values[at]) && dataProperty(values[at], key);
      if (typeof value === 'string' && this.#names.keywords.accepts(value)) return value;
    }
    return '';
  }

  /** The fields of `--message-fields` as JSON; empty if there are none. `isFirst`: the keys of the fields are recorded, for the editor to offer. */
  valuesOf({ parameters }: FunctionFacts, values: readonly unknown[], isFirst: boolean): string {
    const names = this.#names;
    if (!names.hasChosenFields && !isFirst) return '';
    names.begin();
    for (let at = 0; at < values.length; at++)
      if (!this.#owners.instanceOf(values[at])) offerValue(names.fields.of(parameters[at] ?? ''), values[at], places.top, names);
    return names.takeValues();
  }

  /** See `Delivery.text`. Empty if there is none. */
  textOf(values: readonly unknown[]): string {
    const names = this.#names;
    let text = '';
    const read = (value: unknown, key: string | number): boolean => {
      if (typeof value === 'string' && typeof key === 'string' && names.fields.of(key).isEnvelope) text = this.#phraseOf(value);
      return text !== '';
    };
    for (let at = 0; at < values.length && text === ''; at++)
      if (isBytes(values[at])) text = nameInData(values[at], names);
      else if (!this.#owners.instanceOf(values[at])) someField(values[at], read);
    names.begin();
    return text;
  }

  /** In `greet('ada')`, the method says more than its argument. */
  #ofArgument(text: string, callee: string): string {
    const name = nameInValue(text, this.#names);
    const isPlainText = text.startsWith(name) && keywordOf(name) !== name;
    return isPlainText && callee !== '' ? '' : name;
  }

  /** Without a last sign, such as a question mark. Empty unless the user's source spells it. */
  #phraseOf(text: string): string {
    const last = text[text.length - 1] ?? '';
    const phrase = isLetter(last) || isDigit(last) || isSeparator(last) ? text : text.slice(0, -1);
    return phrase.length <= maxNameLength && this.#names.spelling.userSpells(phrase) && this.#texts.accepts(phrase, maxNameLength)
      ? phrase
      : '';
  }

  /** An imitation of a `MessageEvent` has its message as a text. */
  #ofEvent(event: object): string {
    const encoded = dataProperty(event, 'data');
    return isJsonText(encoded) ? nameInValue(encoded, this.#names) : '';
  }

  /** Only a class of the program names a message. */
  #classOf(value: object, isMessage: boolean): string {
    const name = isMessage && !isProxy(value) ? classNameOf(value) : '';
    return name !== '' && !(name in globalThis) && this.#names.functions.accepts(name) ? name : '';
  }
}
