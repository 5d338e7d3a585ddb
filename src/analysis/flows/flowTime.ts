// Finds where the time of a flow went, along the chain of causes that leads to the activity which ended last.
//
//     request  ██                                   The chain has three activities and two waits. Each activity counts until it
//     job        ┄┄┄┄┄████████                      sends the next one, so no time counts twice.
//     handler              ┄┄┄┄┄┄┄┄███

import { ownerCodes } from '../../model/codes.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { previousAttemptOf } from '../attribution/handoffs.ts';
import { durationOfFlow, endOfActivity, extentOfFlow } from './flows.ts';
import type { FlowPart } from './flowTree.ts';
import type { QueueWait } from './queueWaits.ts';
import { queueWaitOf } from './queueWaits.ts';

export interface FlowTime {
  readonly totalNs: Nanoseconds;
  /** On the chain. */
  readonly waits: readonly QueueWait[];
  /** The activity that has the most time on the chain, or else the innermost command or call that overlaps with most of that time. */
  readonly longest: { readonly span: SpanIndex; readonly ns: Nanoseconds };
}

interface Stretch extends TimeRange {
  readonly part: FlowPart;
}

/** O(parts). */
export function timeOfFlow(trace: Trace, parts: readonly FlowPart[]): FlowTime {
  const { spans } = trace;
  const first = parts[0].item.index;
  const { endNs } = extentOfFlow(trace, first);
  const activities = parts.filter(({ item }) => item.kind === 'span');
  const bySpan = new Map(activities.map((part) => [part.item.index as number, part]));
  const last = activities.find(({ item }) => ownerCodes.has(spans.kind[item.index]) && endOfActivity(trace, item.index) === endNs);

  const waits: QueueWait[] = [];
  const stretches: Stretch[] = [];
  const passed = new Set<FlowPart>();
  let untilNs = endNs;
  let part: FlowPart | null = last ?? parts[0];
  while (part !== null && !passed.has(part)) {
    passed.add(part);
    if (part.item.kind === 'send') {
      part = part.parent;
      continue;
    }
    const span: SpanIndex = part.item.index;
    const wait = part.parent === null ? null : queueWaitOf(trace, span, part.send);
    stretches.push({ part, fromNs: spans.startNs.at(span), toNs: Math.min(untilNs, endOfActivity(trace, span)) });
    if (wait !== null) waits.push(wait);
    untilNs = wait?.fromNs ?? spans.startNs.at(span);
    part = bySpan.get(previousAttemptOf(trace, span)) ?? part.parent;
  }

  const longest = innermostOf(trace, activities, stretches.reduce(longer));
  return { totalNs: durationOfFlow(trace, first), waits, longest: { span: longest.part.item.index, ns: lengthOf(longest) } };
}

function innermostOf(trace: Trace, activities: readonly FlowPart[], outer: Stretch): Stretch {
  const children = Map.groupBy(activities, ({ parent }) => (parent?.item.kind === 'send' ? parent.parent : parent));
  const within = (part: FlowPart, { fromNs, toNs }: TimeRange): Stretch => ({
    part,
    fromNs: Math.max(fromNs, trace.spans.startNs.at(part.item.index)),
    toNs: Math.min(toNs, endOfActivity(trace, part.item.index)),
  });
  let current = outer;
  while (children.has(current.part)) {
    const inner = Array.from(children.get(current.part)!, (part) => within(part, current)).reduce(longer);
    if (2 * lengthOf(inner) <= lengthOf(outer)) break;
    current = inner;
  }
  return current;
}

function longer(one: Stretch, other: Stretch): Stretch {
  return lengthOf(other) > lengthOf(one) ? other : one;
}

function lengthOf({ fromNs, toNs }: TimeRange): Nanoseconds {
  return Math.max(0, toNs - fromNs);
}
