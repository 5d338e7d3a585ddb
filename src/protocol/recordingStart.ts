// The moment at which Debug This Recording starts.

import { type Check, isIndex, isNumber, optional, shape } from '../model/checks.ts';
import type { ValueIndex } from '../model/trace/values.ts';
import type { Nanoseconds } from '../model/units.ts';
import { type Bookmark, isBookmark } from './bookmark.ts';

/** Without a row or a bookmark, it is the first statement. */
export interface RecordingStart {
  readonly row?: ValueIndex | undefined;
  /** The time of `row`. In a long run, it chooses the excerpt to which the row belongs. */
  readonly atNs?: Nanoseconds | undefined;
  readonly bookmark?: Bookmark | undefined;
}

export const isRecordingStart: Check<RecordingStart> = shape<RecordingStart>({
  row: optional(isIndex),
  atNs: optional(isNumber),
  bookmark: optional(isBookmark),
});
