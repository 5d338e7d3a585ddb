// A reference to an item that is valid in every reader of a run. An index is not: a live trace, its file and an excerpt have their own.

import type { StoredRowOptions } from '../layout/rows/rowLayout.ts';
import { type Check, isIndex, isNumber, oneOf, shape, text } from '../model/checks.ts';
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
}
