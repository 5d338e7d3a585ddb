// Groups the commands and outgoing calls that an activity repeats, and measures them.

import { spanCode } from '../../model/codes.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { unionWithin } from '../../model/trace/unionWithin.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { unheldTime } from '../time/heldTime.ts';

/** The range is from the first start to the last end. */
export interface RepeatedTime extends TimeRange {
  /** The time in which at least one of the repeats was open. */
  readonly ns: Nanoseconds;
  /** Whether each has ended before the next one started. */
  readonly isSequential: boolean;
  readonly count: number;
}

/** Two rows take no more room than their fold would save. */
const minRepeats = 3;

export function isCommandOrCall({ spans }: Trace, span: SpanIndex): boolean {
  return spans.kind[span] === spanCode.command || spans.kind[span] === spanCode.outgoing;
}

/** Items with the same key form a group at the position of the first, if there are enough of them. Each other item is a group of one. */
export function groupRepeats<Item>(items: readonly Item[], keyOf: (item: Item, at: number) => string): readonly (readonly Item[])[] {
  const keys = items.map(keyOf);
  const groups = Map.groupBy(items, (_, at) => keys[at]);
  return items.flatMap((item, at) => {
    const group = groups.get(keys[at])!;
    if (group.length < minRepeats) return [[item]];
    return group[0] === item ? [group] : [];
  });
}

/** `spans` are of one thread. O(spans × log). */
export function timeOfRepeats(trace: Trace, spans: readonly SpanIndex[]): RepeatedTime {
  const unordered = spans.map((span) => ({ fromNs: trace.spans.startNs.at(span), toNs: endOfActivity(trace, span) }));
  const ranges = unordered.toSorted((a, b) => a.fromNs - b.fromNs);
  const whole = { fromNs: ranges[0].fromNs, toNs: ranges.reduce((latest, { toNs }) => Math.max(latest, toNs), 0) };
  const thread = trace.spans.thread[spans[0]];
  return {
    ...whole,
    count: spans.length,
    ns: unionWithin(ranges, whole).reduce((sum, { fromNs, toNs }) => sum + unheldTime(trace, thread, fromNs, toNs), 0),
    isSequential: ranges.every(({ fromNs }, at) => at === 0 || ranges[at - 1].toNs <= fromNs),
  };
}
