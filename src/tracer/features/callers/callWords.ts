// Reads the words of a call from its line of source: the callee, and those arguments that are names, numbers or short texts.
//
//     await bank.withdraw('ana', 70, { fee });      bank.withdraw('ana', 70, …)
//     await this.mutex.wait(id);                    mutex.wait                     no literal tells this call from others
//     await store.set('password', 'swordfish');     store.set                      one word names a secret
//     await login('admin', 'hunter2');              login('admin', …)              the text is long enough for a password

import { minSecretLength } from '../../../model/texts/fingerprints.ts';
import { namesSecretValue } from '../../../model/texts/secretNames.ts';
import { type Realm, slice } from '../values/realm.ts';

/** Of the source that is read on each side of a position. */
const reach = 200;
const maxReceiverLength = 30;
const maxArgumentsLength = 40;
const identifier = String.raw`[#A-Za-z_$\u00c0-\u1fff][\w$\u00c0-\u1fff]*`;
const path = String.raw`${identifier}(?:!?\??\.${identifier}|\[\w{1,12}\])*`;
/** Without the signs of a URL, a query, an address or most keys. */
const textOf = (maxLength: number): string => String.raw`(['"])[\w\u00c0-\u1fff ./-]{0,${maxLength}}\2`;
/** No name tells which literal is a secret. These are too short for a password, and have too few significant digits for a PIN. */
const shortLiteral = String.raw`${textOf(minSecretLength - 1)}|-?(?:\d{1,3}(?:\.\d{1,2})?|[1-9]\d?[0_]{1,6}0)|true|false|null`;
/** Too short for a token. */
const anyLiteral = String.raw`${textOf(13)}|-?\d[\d._]{0,7}|true|false|null`;

export interface WrittenCall {
  /** The last name of the callee. */
  readonly name: string;
  readonly callee: string;
  /** With their parentheses. Empty if none is a literal, or if a word of the call names a secret. */
  readonly inputs: string;
}

export class CallWords {
  readonly #lineBreak: RegExp;
  readonly #receiver: RegExp;
  readonly #name: RegExp;
  readonly #argument: RegExp;
  readonly #word: RegExp;

  /** `recordsValues`: whether the user has asked for the values of variables. */
  constructor(realm: Realm, recordsValues: boolean) {
    const literal = recordsValues ? anyLiteral : shortLiteral;
    this.#lineBreak = new realm.RegExp(String.raw`\r\n|[\n\r\u2028\u2029]`, 'g');
    this.#receiver = new realm.RegExp(String.raw`(?<![\w$.#\u0080-\uffff])(?:this\.)?(${path})!?\??\.$`);
    this.#name = new realm.RegExp(String.raw`^(${identifier})\s*(?:<[^()]*>\s*)?\(`);
    this.#argument = new realm.RegExp(String.raw`\s*(?:(${literal})|(${path}))\s*(?:,?\s*(\))|,)`, 'y');
    this.#word = new realm.RegExp(String.raw`[\w-]+`, 'g');
  }

  /** The position of a call is that of the last name of its callee, as in a stack. Undefined if no call is there. O(lines above it). */
  at(source: string, line: number, column: number): WrittenCall | undefined {
    this.#lineBreak.lastIndex = 0;
    for (let above = 1; above < line; above++) if (!this.#lineBreak.test(source)) return undefined;
    const start = this.#lineBreak.lastIndex + column - 1;
    const after = slice(source, start, start + reach);
    const head = this.#name.exec(after);
    if (head === null) return undefined;
    const name = head[1]!;
    const receiver = this.#receiver.exec(slice(source, start < reach ? 0 : start - reach, start))?.[1];
    const hasReceiver = receiver !== undefined && receiver !== 'this' && receiver.length <= maxReceiverLength;
    const callee = hasReceiver ? `${receiver}.${name}` : name;
    const inputs = this.#readInputs(after, head[0].length);
    return { name, callee, inputs: inputs === '' || this.#namesSecret(callee + inputs) ? '' : inputs };
  }

  #readInputs(source: string, start: number): string {
    let list = '';
    let hasLiteral = false;
    this.#argument.lastIndex = start;
    for (let match = this.#argument.exec(source); match !== null; match = this.#argument.exec(source)) {
      const argument = match[1] ?? match[3]!;
      if (list.length + argument.length > maxArgumentsLength) break;
      hasLiteral ||= match[1] !== undefined;
      const isLast = match[4] !== undefined;
      if (isLast) return hasLiteral ? `(${list}${argument})` : '';
      list += `${argument}, `;
    }
    return hasLiteral ? `(${list}…)` : '';
  }

  #namesSecret(words: string): boolean {
    this.#word.lastIndex = 0;
    for (let word = this.#word.exec(words); word !== null; word = this.#word.exec(words)) if (namesSecretValue(word[0])) return true;
    return false;
  }
}
