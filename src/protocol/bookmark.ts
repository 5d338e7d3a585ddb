// A reference to an item that is valid in every reader of a run. An index is not: a live trace, its file and an excerpt have their own.

import type { StoredRowOptions } from '../layout/rows/rowLayout.ts';
import { type Check, isBoolean, isIndex, isNumber, oneOf, optional, shape, text } from '../model/checks.ts';
import type { Nanoseconds } from '../model/units.ts';
import { itemKinds, type Selection } from './selection.ts';

export interface Bookmark {
  readonly kind: Selection['kind'];
  readonly startNs: Nanoseconds;
  /** Distinguishes items that start at the same time. */
  readonly signature: string;
  /** Distinguishes items with the same signature, by their order on their thread. */
  readonly ordinal: number;
}

export const isBookmark: Check<Bookmark> = shape({
  kind: oneOf([...itemKinds, 'counter'] as const),
  startNs: isNumber,
  signature: text(),
  ordinal: isIndex,
});

export interface RowsBookmark {
  /** Its lanes are indexes into `lanes`. */
  readonly options: StoredRowOptions;
  /** Signatures. */
  readonly lanes: readonly string[];
  /** The activity whose own lanes are shown. */
  readonly subject?: Bookmark | undefined;
  /** The unfolded rows that have no lane, such as those of requests. */
  readonly unfolded?: readonly RowBookmark[] | undefined;
}

export interface RowBookmark {
  /** For the row of a send: the call that has sent it. */
  readonly item: Bookmark;
  /** For the row of a send: its position among the sends of that call. */
  readonly send?: number | undefined;
  /** Whether equal items share the row, of which this is the first. */
  readonly isRepeat: boolean;
}

/** Finding each one reads all items of its kind. */
export const maxUnfolded = 200;

export const isRowBookmark: Check<RowBookmark> = shape({ item: isBookmark, send: optional(isIndex), isRepeat: isBoolean });
