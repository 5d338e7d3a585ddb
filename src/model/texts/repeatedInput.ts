// Finds and masks the input of an error where the message of another one repeats it.

import { minSecretLength } from './fingerprints.ts';
import { patterns } from './secretPatterns.ts';
import { mask } from './secrets.ts';

/** A shorter value is too likely to be something else as well. */
const minRepeatedLength = 3;
/** A message can have only the start of a field, because either of them was cut. */
const minStartLength = 16;

/** The parts of `text` that `masked` hides, and the items of those that are lists. */
export function valuesIn(text: string, masked: string): readonly string[] {
  const kept = masked.split(mask);
  const values: string[] = [];
  let start = text.indexOf(kept[0]!) + kept[0]!.length;
  for (const following of kept.slice(1)) {
    const found = following === '' ? -1 : text.indexOf(following, start);
    const end = found < 0 ? text.length : found;
    const value = text.slice(start, end);
    values.push(value, ...value.split(patterns.itemSeparator));
    start = end + following.length;
  }
  return values.filter((value) => value.length >= minRepeatedLength);
}

/** A short value within a longer word is something else. */
export function maskValues(text: string, values: readonly string[]): string {
  let result = text;
  for (const value of values) {
    const whole = result;
    const isInWord = (at: number): boolean => patterns.wordCharacter.test((whole[at - 1] ?? '') + (whole[at + value.length] ?? ''));
    result = whole.replaceAll(value, (_, at: number) => (value.length < minSecretLength && isInWord(at) ? value : mask));
  }
  return result;
}

/** Masks each field, also in JSON or cut off, and those of its items that are no plain words. `isName` keeps a value. */
export function maskFields(text: string, fields: readonly string[], isName: (value: string) => boolean): string {
  const starts = fields.flatMap((field) => [field, JSON.stringify(field).slice(1, -1)]).map((field) => longestStartIn(text, field));
  const items = fields.flatMap((field) => field.split(patterns.itemSeparator)).filter((item) => !patterns.plainName.test(item));
  const repeated = starts.concat(items).filter((value) => value.length >= minRepeatedLength && text.includes(value) && !isName(value));
  const longestFirst = repeated.toSorted((a, b) => b.length - a.length);
  return maskValues(text, longestFirst);
}

/** The result can be absent from `text` if it is no longer than {@link minStartLength}. */
function longestStartIn(text: string, value: string): string {
  const at = text.indexOf(value.slice(0, minStartLength));
  let length = minStartLength;
  while (at >= 0 && length < value.length && text[at + length] === value[length]) length++;
  return value.slice(0, length);
}
