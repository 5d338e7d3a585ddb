// Offers the whole numbers in a text message as fields: `TICK 4 7` has 4 as `number1`, and 7 as `number2`.

import { textOf } from './jsonNames.ts';
import type { MessageNames } from './messageNames.ts';

const keys = ['number1', 'number2', 'number3', 'number4'];
/** A longer one would be rounded. */
const maxDigits = 15;
const separators = ' \t:;,|#="';
const carriageReturn = 0x0d;
const newline = 0x0a;
// Captured at startup, because the program may replace it.
const { fromCharCode } = String;

/** Reads the first line. Digits within a word are no number. */
export function offerNumbers(head: Uint8Array, length: number, names: MessageNames): void {
  const isCut = length === names.headBytes;
  for (let at = 0, start = 0, count = 0, isNumber = true; at <= length && count < keys.length; at++) {
    const byte = at < length ? head[at]! : newline;
    const endsLine = byte === newline || byte === carriageReturn;
    if (!endsLine && !separators.includes(fromCharCode(byte))) {
      isNumber &&= byte >= 0x30 && byte <= 0x39;
      continue;
    }
    const isWhole = at > start && at - start <= maxDigits && !(at === length && isCut);
    if (isNumber && isWhole) names.offerNumber(names.fields.of(keys[count++]!), +textOf(head, start, at));
    if (endsLine) return;
    start = at + 1;
    isNumber = true;
  }
}
