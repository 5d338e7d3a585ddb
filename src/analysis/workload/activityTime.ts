// Divides the whole time of requests, jobs or tests into parts, without a critical path.
//
// Each moment of an activity counts once, for the first of these that applies:
//
//     its own code ran, in any thread                     run
//     it had a message or a result for a busy thread      blocked, by the code that the thread ran
//     it waited                                           the wait that decided when it could continue

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SpanIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { readyFrom } from '../account/readiness.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { type Owner, ownerAt } from '../attribution/owners.ts';
import { remoteOwnerAt, sendBehind } from '../attribution/remoteOwners.ts';
import { threadOfSlice, waitBefore } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { namingTaskOf } from '../path/busyCode.ts';
import type { Pausable } from '../pausable.ts';
import { type DecidingWait, findDecidingWaits, labelOfDecidingWait } from './decidingWaits.ts';
import { Delays } from './delays.ts';
import { stretchesOf } from './stretches.ts';
import { type PartLabel, type TimePart, TimeParts } from './timeParts.ts';

const activitiesBetweenPauses = 500;
const unseen: PartLabel = { kind: 'unseen', name: '', location: null };

/** The parts add up to the durations of the activities, which must have ended. O(slices) once per trace, then O(their slices × log). */
export function* timeOfActivities(trace: Trace, spans: readonly SpanIndex[]): Pausable<TimePart[]> {
  const parts = new TimeParts(trace);
  const delays = new Delays(trace, parts);
  for (const [at, span] of spans.entries()) {
    new ActivityWalk(trace, span, parts, delays).addAll();
    if ((at + 1) % activitiesBetweenPauses === 0) yield;
  }
  delays.finish();
  return parts.list();
}

/** The tasks that have run for an activity and have ended before it, also those without a source. */
export function tasksThatRanFor(trace: Trace, span: SpanIndex): readonly TaskIndex[] {
  const { slice } = stretchesOf(trace);
  const tasks = new Set(Array.from(stretchesBySpan(trace)(span), (row) => trace.slices.task[slice[row]]));
  return [...tasks].filter((task) => trace.tasks.settledNs.at(task) <= trace.spans.endNs.at(span));
}

/** By span: the rows of its stretches. */
const stretchesBySpan = oncePerTrace((trace) => {
  const { count, slice, fromNs, toNs } = stretchesOf(trace);
  const activities = activitiesOf(trace);
  const owners = new Int32Array(count);
  for (let row = 0; row < count; row++) {
    const task = trace.slices.task[slice[row]];
    const findOwner = activities[trace.tasks.thread[task]].length > 0 ? ownerAt : remoteOwnerAt;
    const owner = findOwner(trace, task, (fromNs[row] + toNs[row]) / 2);
    owners[row] = owner === null || isWorkOfRunner(trace, task, owner) ? -1 : owner.span;
  }
  return sortIntoBuckets(count, trace.spans.count, (row) => owners[row]);
});

/** A test is presumed to own all that runs meanwhile, which includes the reporters of its runner. */
function isWorkOfRunner(trace: Trace, task: TaskIndex, { span, basis }: Owner): boolean {
  return basis === 'presumed' && trace.spans.kind[span] === spanCode.test && trace.tasks.source[namingTaskOf(trace, task)] === 0;
}

/** By their starts. Those of one thread are in that order already. */
function stretchesUntil(trace: Trace, span: SpanIndex, endNs: Nanoseconds): Uint32Array {
  const { slice, fromNs } = stretchesOf(trace);
  const own = stretchesBySpan(trace)(span);
  const hasOneThread = own.length === 0 || threadOfSlice(trace, slice[own[0]]) === threadOfSlice(trace, slice[own.at(-1)!]);
  const rows = hasOneThread ? own : own.toSorted((a, b) => fromNs[a] - fromNs[b] || a - b);
  const count = countBefore(rows.length, (at) => fromNs[rows[at]] <= endNs);
  return rows.subarray(0, count);
}

/** Goes through one activity from its start to its end. */
class ActivityWalk {
  readonly #trace: Trace;
  readonly #span: SpanIndex;
  readonly #parts: TimeParts;
  readonly #delays: Delays;
  readonly #life: TimeRange;
  /** Its stretches, by their starts. */
  readonly #rows: Uint32Array;
  readonly #waits: readonly DecidingWait[];
  #nextWait = 0;
  #labeled: { readonly wait: WaitIndex; readonly label: PartLabel } | undefined;
  #nowNs: Nanoseconds;

  constructor(trace: Trace, span: SpanIndex, parts: TimeParts, delays: Delays) {
    this.#trace = trace;
    this.#span = span;
    this.#parts = parts;
    this.#delays = delays;
    this.#life = { fromNs: trace.spans.startNs.at(span), toNs: trace.spans.endNs.at(span) };
    this.#nowNs = this.#life.fromNs;
    this.#rows = stretchesUntil(trace, span, this.#life.toNs);
    this.#waits = findDecidingWaits(trace, span, this.#life, this.#endedWaits());
  }

  addAll(): void {
    const trace = this.#trace;
    const { slice, fromNs, toNs } = stretchesOf(trace);
    const ownThread = trace.spans.thread[this.#span];
    let lastThread = ownThread;
    for (let at = 0; at < this.#rows.length; at++) {
      const row = this.#rows[at];
      const thread = threadOfSlice(trace, slice[row]);
      if (thread !== lastThread && thread !== ownThread) this.#addQueue(row);
      this.#addWaitsUntil(fromNs[row]);
      const endNs = Math.min(toNs[row], this.#life.toNs);
      this.#parts.addCode('run', slice[row], this.#nowNs, endNs);
      this.#nowNs = Math.max(this.#nowNs, endNs);
      lastThread = thread;
    }
    this.#addWaitsUntil(this.#life.toNs);
  }

  /** Those on its own thread. */
  #endedWaits(): readonly WaitIndex[] {
    const trace = this.#trace;
    const { slice } = stretchesOf(trace);
    const thread = trace.spans.thread[this.#span];
    const slices = new Uint32Array(this.#rows.length);
    for (let at = 0; at < slices.length; at++) slices[at] = slice[this.#rows[at]];
    slices.sort();
    const waits: WaitIndex[] = [];
    for (let at = 0; at < slices.length; at++) {
      const isNew = at === 0 || slices[at] !== slices[at - 1];
      const wait = isNew && threadOfSlice(trace, slices[at]) === thread ? waitBefore(trace, slices[at]) : -1;
      if (wait >= 0) waits.push(wait);
    }
    return waits;
  }

  /** Adds the time until a worker has taken up the message that leads to this stretch. */
  #addQueue(row: number): void {
    const trace = this.#trace;
    const { slice, fromNs } = stretchesOf(trace);
    const send = sendBehind(trace, trace.slices.task[slice[row]], fromNs[row]);
    if (send < 0) return;
    this.#addWaitsUntil(Math.min(fromNs[row], trace.events.timeNs.at(send)));
    // The rest of that time follows as a wait, with the right length but not the right times.
    this.#nowNs += this.#delays.add(threadOfSlice(trace, slice[row]), this.#nowNs, fromNs[row]);
  }

  #addWaitsUntil(untilNs: Nanoseconds): void {
    while (this.#nowNs < untilNs && this.#nextWait < this.#waits.length) {
      const { wait, toNs } = this.#waits[this.#nextWait];
      const endNs = Math.min(toNs, untilNs);
      if (endNs > this.#nowNs) this.#addWait(wait, this.#nowNs, endNs);
      this.#nowNs = Math.max(this.#nowNs, endNs);
      if (toNs <= untilNs) this.#nextWait++;
    }
  }

  #addWait(wait: WaitIndex, fromNs: Nanoseconds, toNs: Nanoseconds): void {
    const trace = this.#trace;
    const thread = trace.spans.thread[this.#span];
    if (wait < 0) return this.#parts.add(unseen, { thread, row: { kind: 'span', index: this.#span }, fromNs, toNs });
    const delayNs = this.#delays.add(thread, Math.max(fromNs, readyFrom(trace, wait)), toNs);
    const ns = toNs - fromNs - delayNs;
    if (ns > 0) this.#parts.add(this.#labelOf(wait), { thread, row: { kind: 'wait', index: wait }, fromNs, toNs }, ns);
  }

  /** The code of the activity can interrupt one wait many times. */
  #labelOf(wait: WaitIndex): PartLabel {
    if (this.#labeled?.wait !== wait) this.#labeled = { wait, label: labelOfDecidingWait(this.#trace, wait) };
    return this.#labeled.label;
  }
}
