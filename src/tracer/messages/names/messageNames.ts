// Decides which field of a message is its name, and records it. No other content is kept.

import type { MessageRecorder } from '../messageRecorder.ts';
import { dataProperty } from '../transferList.ts';

/** In the order of precedence. `0` is the first element of an array. */
export const nameFields: readonly string[] = ['type', 'kind', 'method', 'op', 'cmd', 'event', 'action', '0'];
export const firstElement: number = nameFields.length - 1;
export const maxNameLength = 40;
/** A field with more values holds data, and not types. */
const maxValues = 64;
/** More digits are those of an id. */
const maxDigits = 3;

const { isArray } = Array;

export class MessageNames {
  readonly #recorder: MessageRecorder;
  /** By field: the values so far; null if there were too many. */
  readonly #known: (Set<string> | null)[] = nameFields.map(() => new Set());

  constructor(recorder: MessageRecorder) {
    this.#recorder = recorder;
  }

  /** Whether a value can be a name. `allowsSpaces`: the protocol says that it is the name of an event. */
  accepts(field: number, value: string, allowsSpaces = false): boolean {
    const known = this.#known[field];
    if (!known) return false;
    if (known.has(value)) return true;
    if (!isIdentifier(value, allowsSpaces)) return false;
    if (known.size < maxValues) known.add(value);
    else this.#known[field] = null;
    return this.#known[field] !== null;
  }

  /** Empty if it has none. Runs no getter and no trap of a proxy. */
  ofValue(message: unknown): string {
    if (typeof message !== 'object' || message === null || ArrayBuffer.isView(message)) return '';
    const isList = isArray(message);
    for (let field = isList ? firstElement : 0; field < (isList ? nameFields.length : firstElement); field++) {
      const value = dataProperty(message, nameFields[field]!);
      if (typeof value === 'string' && this.accepts(field, value)) return value;
    }
    return '';
  }

  /** To be called after the record of a send or write. `end`: of the message within the write; 0 if both end together. */
  record(name: string, end: number): void {
    if (name !== '') this.#recorder.observe('messageName', 0, { name: this.#recorder.intern(name), end }, true);
  }
}

/** Without a regular expression, whose last match the program could read. */
function isIdentifier(text: string, allowsSpaces: boolean): boolean {
  if (text.length === 0 || text.length > maxNameLength) return false;
  let digits = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text[at]!;
    if ((unit >= 'a' && unit <= 'z') || (unit >= 'A' && unit <= 'Z') || unit === '_' || unit === '$') continue;
    const isDigit = unit >= '0' && unit <= '9';
    const isSeparator = unit === '.' || unit === '-' || unit === ':' || unit === '/' || (unit === ' ' && allowsSpaces);
    if (at === 0 || !(isSeparator || (isDigit && ++digits <= maxDigits))) return false;
  }
  return true;
}
