// Identifies an item of the timeline, in requests and in links.

import { type Check, isIndex, isNumber, oneOf, shape } from '../model/checks.ts';
import type { IndexOf, LaneIndex } from '../model/trace/indexes.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../model/units.ts';

export const itemKinds = ['task', 'slice', 'wait', 'event', 'message', 'span', 'lane'] as const;
type ItemKind = (typeof itemKinds)[number];

export type Selection =
  | { [Kind in ItemKind]: { readonly kind: Kind; readonly index: IndexOf<`${Kind}s`> } }[ItemKind]
  /** A counter at a point in time. `index` is its lane. */
  | { readonly kind: 'counter'; readonly index: LaneIndex; readonly atNs: Nanoseconds };

const isItem = shape({ kind: oneOf(itemKinds), index: isIndex });
const isCounter = shape({ kind: oneOf(['counter'] as const), index: isIndex, atNs: isNumber });
export const isSelection: Check<Selection> = (value) => isItem(value) || isCounter(value);

/** A text, optionally with a link to a source location or to an item of the timeline. */
export interface Phrase {
  readonly text: string;
  readonly source?: SourceLocation;
  readonly select?: Selection;
}
