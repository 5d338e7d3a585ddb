// Divides the time of a flow into parts, along the chain of causes that leads to the activity which ended last.
//
//     request  ██                                   The chain has three activities and two waits in queues. Each activity counts
//     job        ┄┄┄┄┄████████                      until it sends the next one, so no time counts twice.
//     handler              ┄┄┄┄┄┄┄┄███
//
// The time of each activity is divided as in the sums of a server. If it waits for a request that is traced too, the parts are those of
// that request.

import { ownerCodes } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { exactNameOf } from '../activities/exactName.ts';
import { requestOfCall } from '../attribution/caused.ts';
import { causesOfActivity, previousAttemptOf } from '../attribution/handoffs.ts';
import { startsOf } from '../attribution/startedSpans.ts';
import { ActivitySums, type ActivityWait } from '../workload/activityTime.ts';
import { callThatEnded } from '../workload/callOfStep.ts';
import type { InnerTime } from '../workload/ownCalls.ts';
import { type PartKind, type PartLabel, partLabel, unnamedKinds } from '../workload/partLabels.ts';
import type { Occurrence, TimePart } from '../workload/timeParts.ts';
import { durationOfFlow, extentOfFlow } from './flows.ts';
import type { FlowPart } from './flowTree.ts';
import { type QueueWait, queueWaitOf } from './queueWaits.ts';
import { withoutOperations } from './withoutOperations.ts';

export interface FlowTime {
  readonly totalNs: Nanoseconds;
  /** The largest first. They add up to the total. */
  readonly parts: readonly TimePart[];
  /** The waits in queues on the chain. */
  readonly waits: readonly QueueWait[];
}

/** Each level of nested requests takes a few frames of the stack. */
const maxDepth = 200;

/** O(parts + slices of the activities on the chain). */
export function timeOfFlow(trace: Trace, allParts: readonly FlowPart[]): FlowTime {
  const { spans } = trace;
  const parts = withoutOperations(trace, allParts);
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
  readonly #handlers = new Map<SpanIndex, readonly InnerTime[]>();
  readonly #first: SpanIndex;
  /** The activities that are being added, the outermost first. */
  readonly #entered: SpanIndex[] = [];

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

  /** A request can wait for its own client, and so for itself. Such a time keeps the name of the activity. */
  override addActivity(span: SpanIndex, range: TimeRange): void {
    if (this.#entered.includes(span) || this.#entered.length >= maxDepth) {
      this.#addTo(span, { kind: 'activity', detail: exactNameOf(this.trace, span) }, range);
      return;
    }
    this.#entered.push(span);
    super.addActivity(span, range);
    this.#entered.pop();
  }

  override addWait(own: ActivityWait): void {
    const isUnseenInner = own.wait < 0 && own.span !== this.#first;
    super.addWait(isUnseenInner ? { ...own, label: this.#label('activity', exactNameOf(this.trace, own.span)) } : own);
  }

  /** Adds the request that a call has caused, and the handlers and spans below the activity. */
  protected override innerTimesOf(own: ActivityWait): readonly InnerTime[] {
    const { trace } = this;
    const { span, wait, label, occurrence } = own;
    const call = wait < 0 ? null : callThatEnded(trace, wait);
    if (call !== null) return [this.#timeOf(call.span, label)];
    if (wait >= 0 && !unnamedKinds.has(label.kind)) return [];

    const below = this.#handlersBelow(span);
    // A recorded wait was not for a handler that has outlasted it.
    const waitEndNs = wait < 0 ? Number.POSITIVE_INFINITY : trace.waits.endNs.at(wait) || occurrence.toNs;
    // Each wait of a test can have thousands of jobs below it, and only those that overlap it matter.
    const started = below.slice(
      0,
      countBefore(below.length, (at) => below[at].fromNs < occurrence.toNs),
    );
    const awaited = started.filter(({ toNs }) => toNs > occurrence.fromNs && toNs <= waitEndNs);
    const calls = super.innerTimesOf(wait < 0 ? { ...own, label: this.#label('unseen', '') } : own);
    return awaited.length === 0 ? calls : [...calls, ...awaited].sort((a, b) => a.fromNs - b.fromNs);
  }

  /** The children of an activity that it has not called, in the order of their starts. Each is added with its own labels. */
  #handlersBelow(span: SpanIndex): readonly InnerTime[] {
    return entryOf(this.#handlers, span, () =>
      (this.#children.get(span) ?? [])
        .filter(({ item }) => !startsOf(this.trace).has(item.index))
        .map(({ item }) => this.#timeOf(item.index, this.#label('unseen', '')))
        .sort((a, b) => a.fromNs - b.fromNs),
    );
  }

  #timeOf(span: SpanIndex, label: PartLabel): InnerTime {
    return { span, label, fromNs: this.trace.spans.startNs.at(span), toNs: endOfActivity(this.trace, span) };
  }

  protected override addInnerTime(inner: InnerTime, occurrence: Occurrence): void {
    const { trace } = this;
    const isCall = inner.span < 0 || startsOf(trace).has(inner.span);
    if (!isCall) return this.addActivity(inner.span, occurrence);
    const request = inner.span < 0 ? -1 : requestOfCall(trace, inner.span);
    if (request < 0) return super.addInnerTime(inner, occurrence);

    const fromNs = clamp(trace.spans.startNs.at(request), occurrence.fromNs, occurrence.toNs);
    const toNs = clamp(endOfActivity(trace, request), fromNs, occurrence.toNs);
    this.addActivity(request, { fromNs, toNs });
    this.parts.add(inner.label, occurrence, occurrence.toNs - occurrence.fromNs - (toNs - fromNs));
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
