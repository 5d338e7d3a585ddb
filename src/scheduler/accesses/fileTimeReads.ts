// Notices that the program may read the time of a file. That time depends on when the file was written, and is not followed.

import { basename } from 'node:path';
import type { ValueRow } from './derivedValues.ts';

/** The fields of `fs.Stats` that have a time. */
const timeKey = /^(?:[amc]|birth)time(?:Ms|Ns|Instant)?$/;

export class FileTimeReads {
  /** Whether a file's status has been read since the program has started. */
  hasStats = false;

  /** Returns the line that reads such a field, unless no `stat` can have filled it. */
  findReader({ file, spot, start }: ValueRow): string | undefined {
    if (!this.hasStats) return undefined;
    const keys = [spot.key, spot.memberKey, ...(start.unseenKeys ?? [])];
    return keys.some((key) => key !== undefined && timeKey.test(key)) ? `${basename(file)}:${spot.line}` : undefined;
  }
}
