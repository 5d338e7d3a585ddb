// Splits a stream of RESP 2 or 3 into messages, without buffering them. Reads only the items that its listener asks for.

import { expect, textOf } from './decoder.ts';

/** Of a longer item, only the start and the length are known. */
const maxItemBytes = 4096;
const maxDepth = 64;
const [carriageReturn, newline] = [13, 10];

const shapes = { unknown: 0, line: 1, bulk: 2, list: 3, pairs: 4, attribute: 5 };
const shapeOf = new Uint8Array(256);
for (const [types, shape] of Object.entries({ '+-:_#,(': shapes.line, '$=!': shapes.bulk, '*~>': shapes.list, '%': shapes.pairs }))
  for (const type of types) shapeOf[type.charCodeAt(0)] = shape;
const [attributeType, pushType, nullType] = ['|'.charCodeAt(0), '>'.charCodeAt(0), '_'.charCodeAt(0)];
shapeOf[attributeType] = shapes.attribute;

export interface RespListener {
  /** Whether to read the item at this position of a list; at −1, a message that is no list. */
  wants(index: number): boolean;
  /** Only for the items that it wants. `text`: empty for a nested list. `length`: in bytes, or in items of that list; −1 for null. */
  onItem(index: number, text: string, length: number): void;
  /** `offset`: of its last byte in the stream. */
  onMessage(offset: number): void;
}

export class RespReader {
  /** The first byte of the current message. */
  type = 0;
  /** The first byte of the current value, which may be an item. */
  valueType = 0;
  /** How many items of the message have ended. */
  items = 0;
  readonly #listener: RespListener;
  /** By open list: how many items it lacks. */
  readonly #missing = new Float64Array(maxDepth);
  #depth = 0;
  /** Of the current value; `unknown` between two values. */
  #shape = shapes.unknown;
  #number = 0;
  #isNegative = false;
  /** How many bytes of a bulk string follow, with its line end. */
  #rest = 0;
  #isWanted = false;
  #text = '';
  #offset = 0;

  constructor(listener: RespListener) {
    this.#listener = listener;
  }

  get isBetweenMessages(): boolean {
    return this.#depth === 0 && this.#shape === shapes.unknown;
  }

  /** Whether the message that has just ended is null. */
  get isNull(): boolean {
    return this.type === nullType || (this.items === 0 && this.#isNegative);
  }

  push(bytes: Buffer, end: number): void {
    for (let at = 0; at < end;) {
      if (this.#rest > 0) at = this.#readBulk(bytes, at, end);
      else if (this.#shape === shapes.unknown) this.#start(bytes[at++]!);
      else at = this.#shape === shapes.line ? this.#readLine(bytes, at, end) : this.#readNumber(bytes, at, end);
    }
    this.#offset += end;
  }

  #start(type: number): void {
    this.#shape = shapeOf[type]!;
    this.valueType = type;
    // A push inside a list may or may not be one of its items.
    expect(this.#shape !== shapes.unknown && (this.#depth === 0 || type !== pushType));
    if (this.#depth === 0) {
      this.type = type;
      this.items = 0;
    }
    this.#isWanted =
      this.#depth === 0
        ? this.#shape <= shapes.bulk && this.#listener.wants(-1)
        : this.#depth === 1 && this.type !== attributeType && this.#listener.wants(this.items);
    this.#number = 0;
    this.#isNegative = false;
    this.#text = '';
  }

  #keep(bytes: Buffer, start: number, end: number): void {
    const room = maxItemBytes - this.#text.length;
    this.#text += textOf(bytes, start, end - start < room ? end : start + room);
  }

  #readLine(bytes: Buffer, start: number, end: number): number {
    let at = start;
    while (at < end && bytes[at] !== newline) at++;
    if (this.#isWanted) this.#keep(bytes, start, at > start && bytes[at - 1] === carriageReturn ? at - 1 : at);
    if (at === end) return end;
    this.#report(this.#text.length);
    this.#endValue(at);
    return at + 1;
  }

  #readNumber(bytes: Buffer, start: number, end: number): number {
    for (let at = start; at < end; at++) {
      const byte = bytes[at]!;
      if (byte >= 48 && byte <= 57) this.#number = this.#number * 10 + byte - 48;
      else if (byte === 45) this.#isNegative = true;
      else if (byte === newline) {
        this.#open(at);
        return at + 1;
      } else expect(byte === carriageReturn);
    }
    return end;
  }

  #open(at: number): void {
    const shape = this.#shape;
    expect(this.#number < 2 ** 32 && this.#depth < maxDepth);
    if (shape === shapes.bulk && !this.#isNegative) {
      this.#rest = this.#number + 2;
      return;
    }
    this.#report(this.#isNegative ? -1 : this.#number);
    // An attribute precedes the value that it describes. In a list, the two are one item.
    const described = shape === shapes.attribute && this.#depth > 0 ? 1 : 0;
    const count = this.#isNegative ? 0 : shape === shapes.list ? this.#number : 2 * this.#number + described;
    if (count === 0) return this.#endValue(at);
    this.#missing[this.#depth++] = count;
    this.#shape = shapes.unknown;
  }

  #readBulk(bytes: Buffer, start: number, end: number): number {
    const stop = start + this.#rest;
    if (this.#isWanted) this.#keep(bytes, start, stop - 2 < end ? stop - 2 : end);
    this.#rest = stop > end ? stop - end : 0;
    if (stop > end) return end;
    expect(bytes[stop - 1] === newline);
    this.#report(this.#number);
    this.#endValue(stop - 1);
    return stop;
  }

  #report(length: number): void {
    if (this.#isWanted) this.#listener.onItem(this.#depth === 0 ? -1 : this.items, this.#text, length);
    this.#text = '';
  }

  #endValue(last: number): void {
    this.#shape = shapes.unknown;
    for (; this.#depth > 0; this.#depth--) {
      if (this.#depth === 1) this.items++;
      if (--this.#missing[this.#depth - 1]! > 0) return;
    }
    if (this.type !== attributeType) this.#listener.onMessage(this.#offset + last);
  }
}
