// Replays the activities of one thread: named intervals with an outcome, such as tests. They may overlap.

import { activityCode, ownerCodes, servedCodes } from '../../model/codes.ts';
import { spanTraits } from '../../model/kinds/spanKinds.ts';
import { activityOutcomes, spanKinds } from '../../model/vocabulary.ts';
import type { ReplayedActivity, ReplayedSpan } from './replayedSpan.ts';
import { createSpan } from './replayedSpan.ts';

export interface ActivitySpan extends ReplayedSpan {
  readonly id: number;
  name: number;
  readonly activity: ReplayedActivity;
}

/** Names are indexes into strings. */
export class Activities {
  readonly list: ActivitySpan[] = [];
  testCount = 0;
  /** The number of starts and ends. */
  changes = 0;
  readonly #open = new Map<number, ActivitySpan>();
  /** Only the kinds for which tasks work. */
  readonly #owners = new Map<number, ActivitySpan>();
  /** Those that were seen open since the last gap. */
  #sinceGap: ActivitySpan[] = [];
  readonly #ignored = new Set<number>();
  #gapEndNs = 0;
  /** Of the activity that ends next, whose start may be in a gap. */
  #traced = { id: -1, traceId: 0 };

  /** A checkpoint repeats the starts of the activities that are still open. */
  start(timeNs: number, id: number, kind: number, name: number, task = -1): void {
    const known = this.#open.get(id);
    if (known !== undefined) return this.#reopen(known);
    if (spanTraits[spanKinds[kind]]?.group === undefined || this.#ignored.has(id)) return;
    const activity = { lane: -1, outcome: activityCode.unfinished, detail: 0, status: 0, source: 0, traceId: 0 };
    const span = Object.assign(createSpan(kind, timeNs, Number.NaN, name, task), { id, activity });
    this.list.push(span);
    this.changes++;
    if (spanKinds[kind] === 'test') this.testCount++;
    this.#open.set(id, span);
    if (ownerCodes.has(kind)) this.#owners.set(id, span);
    this.#sinceGap.push(span);
  }

  /** The activity that is about to start with this id gets no span. */
  ignore(id: number): void {
    this.#ignored.add(id);
  }

  isIgnored(id: number): boolean {
    return this.#ignored.has(id);
  }

  /** Undefined unless it is a request, job, handler, test or operation with a record. */
  spanOf(id: number): ActivitySpan | undefined {
    return this.#owners.get(id);
  }

  /** Whether it is a request, job or handler that had started by `timeNs`, and has not ended. */
  isServingSince(id: number, timeNs: number): boolean {
    const span = this.#open.get(id);
    return span !== undefined && servedCodes.has(span.kind) && span.startNs <= timeNs;
  }

  #reopen(span: ActivitySpan): void {
    if (Number.isNaN(span.endNs)) return;
    span.endNs = Number.NaN;
    span.activity.outcome = activityCode.unfinished;
    this.#sinceGap.push(span);
  }

  setStatus(id: number, result: Pick<ReplayedActivity, 'detail' | 'status'>): void {
    const span = this.#open.get(id);
    if (span !== undefined) Object.assign(span.activity, result);
  }

  setTraceId(id: number, traceId: number): void {
    this.#traced = { id, traceId };
  }

  /** An activity whose start is in a gap starts at the end of that gap. */
  end(
    timeNs: number,
    id: number,
    kind: number,
    name: number,
    result: Pick<ReplayedActivity, 'outcome' | 'detail' | 'status' | 'source'>,
  ): void {
    this.start(Math.min(this.#gapEndNs, timeNs), id, kind, name);
    const span = this.#open.get(id);
    if (span === undefined) return;
    this.#open.delete(id);
    this.changes++;
    span.endNs = timeNs;
    span.name = name;
    span.activity.outcome = result.outcome < activityOutcomes.length ? result.outcome : activityCode.unknown;
    span.activity.detail = result.detail;
    span.activity.status = result.status;
    span.activity.source = result.source;
    if (this.#traced.id === id) span.activity.traceId = this.#traced.traceId;
  }

  /** Open activities may end in a gap, so they count as ended unless their start is repeated or their end follows. */
  skipGap(fromNs: number, toNs: number): void {
    for (const span of this.#sinceGap) {
      if (!Number.isNaN(span.endNs)) continue;
      span.endNs = fromNs;
      span.activity.outcome = activityCode.unknown;
    }
    this.#sinceGap = [];
    this.#gapEndNs = toNs;
  }

  /** To be called after the spans have their indexes. O(activities). */
  spansById(): ReadonlyMap<number, number> {
    return new Map(this.list.map(({ id, row }) => [id, row.index!]));
  }

  /** Unfinished activities last as long as their thread. `threadEndNs`: NaN while it runs. */
  spansUntil(threadEndNs: number): readonly ReplayedSpan[] {
    return this.list.map((span) => (Number.isNaN(span.endNs) ? { ...span, endNs: Math.max(span.startNs, threadEndNs) } : span));
  }
}
