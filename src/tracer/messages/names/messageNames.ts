// Decides which field of a message is its name, and records it. No other content is kept.

import { maskUrls } from '../../../model/texts/secrets.ts';
import { maxNameLength } from '../../../model/trace/nodes.ts';
import { util } from '../../patching/nodeUtil.ts';
import type { MessageRecorder } from '../messageRecorder.ts';
import { dataProperty } from '../transferList.ts';

/** In the order of precedence. */
export const nameFields: readonly string[] = ['type', 'kind', 'method', 'op', 'cmd', 'event', 'action'];
/** Further sources of names. Like a field, each has its own values. */
export const firstElement: number = nameFields.length;
export const socketIoEvent: number = firstElement + 1;
const comlinkFunction = socketIoEvent + 1;
/** An array that starts with so many texts is a list of data. */
export const textsOfList = 3;
/** A field with more values holds data, and not types. */
const maxValues = 64;
/** More digits are those of an id. */
const maxDigits = 3;

// Captured at startup, because the program may replace them.
const { isArray } = Array;
const { isView } = ArrayBuffer;
const { getOwnPropertyDescriptor, hasOwn } = Object;
const { isProxy } = util.types;

export class MessageNames {
  readonly #recorder: MessageRecorder;
  /** By field: the values so far; null if there were too many. */
  readonly #known: (Set<string> | null)[] = Array.from({ length: comlinkFunction + 1 }, () => new Set());

  constructor(recorder: MessageRecorder) {
    this.#recorder = recorder;
  }

  /** Whether a value can be a name. */
  accepts(field: number, value: string): boolean {
    const known = this.#known[field];
    if (!known) return false;
    if (known.has(value)) return true;
    if (!isIdentifier(value, field === socketIoEvent) || maskUrls(value) !== value) return false;
    if (known.size < maxValues) known.add(value);
    else this.#known[field] = null;
    return this.#known[field] !== null;
  }

  /** Empty if it has none. Runs no getter and no trap of a proxy. */
  ofValue(message: unknown): string {
    if (typeof message !== 'object' || message === null || isView(message) || isProxy(message)) return '';
    if (isArray(message)) return this.#ofArray(message);
    for (let field = 0; field < nameFields.length; field++) {
      const value = ownText(message, nameFields[field]!);
      if (value !== '' && this.accepts(field, value)) return field === 0 ? this.#ofComlink(message, value) : value;
    }
    return '';
  }

  #ofArray(message: readonly unknown[]): string {
    let texts = 0;
    while (texts < textsOfList && typeof ownValue(message, texts) === 'string') texts++;
    const first = ownText(message, 0);
    return texts < textsOfList && this.accepts(firstElement, first) ? first : '';
  }

  /** The types of Comlink say nothing about a call. Returns `type` for other messages. */
  #ofComlink(message: object, type: string): string {
    if ((type !== 'APPLY' && type !== 'RAW' && type !== 'HANDLER') || ownText(message, 'id') === '') return type;
    if (type !== 'APPLY') return !hasOwn(message, 'value') ? type : ownText(message, 'name') === 'throw' ? 'error' : 'result';
    const path = ownValue(message, 'path');
    const length = dataProperty(path, 'length');
    const name = typeof length === 'number' ? ownText(path as object, length - 1) : '';
    return this.accepts(comlinkFunction, name) ? name : type;
  }

  /** To be called after the record of a send or write. `end`: of the message within the write; 0 if both end together. */
  record(name: string, end: number): void {
    if (name !== '') this.#recorder.nameMessage(name, end);
  }
}

/** `owner`: no proxy. */
function ownValue(owner: object, key: string | number): unknown {
  const descriptor = hasOwn(owner, key) ? getOwnPropertyDescriptor(owner, key) : undefined;
  return descriptor !== undefined && hasOwn(descriptor, 'value') ? descriptor.value : undefined;
}

function ownText(owner: object, key: string | number): string {
  const value = ownValue(owner, key);
  return typeof value === 'string' ? value : '';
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
