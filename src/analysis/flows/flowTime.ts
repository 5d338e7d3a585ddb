// Divides the time of a flow into parts, along the chain of causes that leads to the activity which ended last.
//
//     request  ██                                   The chain has three activities and two waits in queues. Each activity counts
//     job        ┄┄┄┄┄████████                      until it sends the next one, so no time counts twice.
//     handler              ┄┄┄┄┄┄┄┄███
//
// The time of each activity is divided as in the sums of a server. If it waits for a request that is traced too, the parts are those of
// that request.

import { ownerCodes } from '../../model/codes.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { exactNameOf } from '../activities/exactName.ts';
import { requestOfCall } from '../attribution/caused.ts';
import { causesOfActivity, previousAttemptOf } from '../attribution/handoffs.ts';
import { serviceWaitOf } from '../services/serviceWaits.ts';
import { ActivitySums, type ActivityWait } from '../workload/activityTime.ts';
import { type PartKind, type PartLabel, partLabel } from '../workload/partLabels.ts';
import type { TimePart } from '../workload/timeParts.ts';
import { durationOfFlow, extentOfFlow } from './flows.ts';
import type { FlowPart } from './flowTree.ts';
import { type QueueWait, queueWaitOf } from './queueWaits.ts';

export interface FlowTime {
  readonly totalNs: Nanoseconds;
  /** The largest first. They add up to the total. */
  readonly parts: readonly TimePart[];
  /** The waits in queues on the chain. */
  readonly waits: readonly QueueWait[];
}

/** These labels don't say what has ended a wait, so it can have been a handler that the activity has called. */
const openKinds: ReadonlySet<PartKind> = new Set(['call', 'io', 'wait']);

/** O(parts + slices of the activities on the chain). */
export function timeOfFlow(trace: Trace, parts: readonly FlowPart[]): FlowTime {
  const { spans } = trace;
  const first = parts[0].item.index;
  const { endNs } = extentOfFlow(trace, first);
  const activities = parts.filter(({ item }) => item.kind === 'span');
  const bySpan = new Map(activities.map((part) => [part.item.index as number, part]));
  const last = activities.find(({ item }) => ownerCodes.has(spans.kind[item.index]) && endOfActivity(trace, item.index) === endNs);

  const sums = new FlowSums(trace, activities);
  const waits: QueueWait[] = [];
  const passed = new Set<FlowPart>();
  const startNs = spans.startNs.at(first);
  let untilNs = endNs;
  for (let part: FlowPart | null = last ?? parts[0]; part !== null && !passed.has(part);) {
    passed.add(part);
    const span: SpanIndex = part.item.index;
    // The time of an outgoing call belongs to the wait of its caller.
    if (part.item.kind === 'send' || (part.parent !== null && !ownerCodes.has(spans.kind[span]))) {
      part = part.parent;
      continue;
    }
    untilNs = sums.addBackwards(span, startNs, untilNs);
    const wait = part.parent === null ? null : queueWaitOf(trace, span, part.send);
    if (wait !== null) {
      waits.push(wait);
      untilNs = sums.addQueueWait(wait, startNs, untilNs);
    }
    part = bySpan.get(previousAttemptOf(trace, span)) ?? part.parent;
  }
  return { totalNs: durationOfFlow(trace, first), parts: sums.finish().list(), waits };
}

class FlowSums extends ActivitySums {
  /** By span: the nearest spans below it in the flow. */
  readonly #children: ReadonlyMap<SpanIndex | undefined, readonly FlowPart[]>;
  readonly #first: SpanIndex;

  constructor(trace: Trace, activities: readonly FlowPart[]) {
    super(trace);
    this.#first = activities[0].item.index;
    this.#children = Map.groupBy(activities, ({ parent }) => (parent?.item.kind === 'send' ? parent.parent : parent)?.item.index);
  }

  /** Adds an activity up to `untilNs`, and the time from its end until then. Returns the start of what it has added. */
  addBackwards(span: SpanIndex, minNs: Nanoseconds, untilNs: Nanoseconds): Nanoseconds {
    const { trace } = this;
    const fromNs = clamp(trace.spans.startNs.at(span), minNs, untilNs);
    const toNs = clamp(endOfActivity(trace, span), fromNs, untilNs);
    this.addActivity(span, { fromNs, toNs });
    this.#addTo(span, { kind: 'unseen', detail: '' }, { fromNs: toNs, toNs: untilNs });
    return fromNs;
  }

  /** Returns the start of what it has added. */
  addQueueWait({ span, after, ...wait }: QueueWait, minNs: Nanoseconds, untilNs: Nanoseconds): Nanoseconds {
    const fromNs = clamp(wait.fromNs, minNs, untilNs);
    const { channel } = causesOfActivity(this.trace, span)[0].received;
    this.#addTo(span, { kind: after === 'send' ? 'queue' : 'retry', detail: channel }, { fromNs, toNs: untilNs });
    return fromNs;
  }

  override addWait(own: ActivityWait): void {
    const { span, occurrence } = own;
    const label = own.wait < 0 && span !== this.#first ? this.#label('activity', exactNameOf(this.trace, span)) : own.label;
    // The time of a busy thread has been counted, and it is not known where in the occurrence it lies.
    let remainingNs = own.ns;
    let nowNs = occurrence.toNs;
    for (const inner of this.#spansDuring(own)) {
      const toNs = endOfActivity(this.trace, inner);
      if (toNs > nowNs && own.wait >= 0) continue;
      const endNs = Math.min(toNs, nowNs);
      const fromNs = Math.max(this.trace.spans.startNs.at(inner), occurrence.fromNs, endNs - remainingNs);
      if (fromNs >= endNs) continue;
      this.addActivity(inner, { fromNs, toNs: endNs });
      remainingNs -= endNs - fromNs;
      nowNs = fromNs;
    }
    super.addWait({ ...own, label, ns: remainingNs });
  }

  /** The spans that a wait can have been for, the one that ended last first. */
  #spansDuring({ span, wait, label }: ActivityWait): readonly SpanIndex[] {
    const { trace } = this;
    const call = serviceWaitOf(trace, wait)?.command.span;
    if (call !== undefined) return [requestOfCall(trace, call)].filter((request) => request >= 0);
    if (wait >= 0 && !openKinds.has(label.kind)) return [];
    const children = (this.#children.get(span) ?? []).map(({ item }) => item.index);
    const candidates = wait < 0 ? children : children.filter((child) => ownerCodes.has(trace.spans.kind[child]));
    return candidates.sort((a, b) => endOfActivity(trace, b) - endOfActivity(trace, a));
  }

  #addTo(span: SpanIndex, { kind, detail }: { kind: PartKind; detail: string }, range: TimeRange): void {
    this.parts.add(this.#label(kind, detail), { thread: this.trace.spans.thread[span], row: { kind: 'span', index: span }, ...range });
  }

  #label(kind: PartKind, detail: string): PartLabel {
    return partLabel(this.trace, { kind, name: '', location: null, detail });
  }
}

function clamp(ns: Nanoseconds, minNs: Nanoseconds, maxNs: Nanoseconds): Nanoseconds {
  return Math.min(maxNs, Math.max(minNs, ns));
}
