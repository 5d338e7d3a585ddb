// Notices that the program may read the time of a file. That time depends on when the file was written, and is not followed.

import { basename } from 'node:path';
import { types } from 'node:util';
import { anyKey } from '../../model/facts/consumers.ts';
import type { ValueRow } from './derivedValues.ts';
import { keyReadBy } from './timeFields.ts';

/** The fields of `fs.Stats` that have a time. */
const timeKey = /^(?:[amc]|birth)time(?:Ms|Ns|Instant)?$/;

export class FileTimeReads {
  /** All times that `stat` has returned, as numbers of milliseconds since 1970. */
  readonly #timesMs = new Set<number>();

  /** A file system gives 0 for a time that it does not keep. */
  noteTimes(timesMs: readonly number[]): void {
    for (const ms of timesMs) if (ms !== 0) this.#timesMs.add(ms);
  }

  /** Returns the line that reads such a field, unless no `stat` can have filled it. Under an unknown key, its value shows that. */
  findReader({ file, spot, start, value }: ValueRow): string | undefined {
    if (this.#timesMs.size === 0) return undefined;
    const unseenKeys = start.unseenKeys ?? [];
    const isNamed = [spot.key, spot.memberKey, ...unseenKeys].some((key) => key !== undefined && timeKey.test(key));
    const mayBeRead = unseenKeys.includes(anyKey) || (keyReadBy(spot) === anyKey && this.#isTime(value));
    return isNamed || mayBeRead ? `${basename(file)}:${spot.line}` : undefined;
  }

  /** A `Date` and a `BigInt` have rounded milliseconds. */
  #isTime(value: unknown): boolean {
    const candidates = readAsMs(value);
    return candidates.some((ms) => [...this.#timesMs].some((time) => Math.abs(time - ms) <= 1));
  }
}

/** A `BigInt` can be milliseconds or nanoseconds. */
function readAsMs(value: unknown): readonly number[] {
  if (typeof value === 'bigint') return [Number(value), Number(value) / 1e6];
  if (types.isDate(value)) return [Date.prototype.getTime.call(value)];
  return typeof value === 'number' ? [value] : [];
}
