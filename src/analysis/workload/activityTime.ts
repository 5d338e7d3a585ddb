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
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { readyFrom } from '../account/readiness.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { outermostOf } from '../activities/operations.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { worksWithin } from '../attribution/operationWork.ts';
import { type Owner, ownerAt } from '../attribution/owners.ts';
import { remoteOwnerAt, sendBehind } from '../attribution/remoteOwners.ts';
import { threadOfSlice, waitBefore } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { namingTaskOf } from '../path/busyCode.ts';
import { waiterOf } from '../path/waiters.ts';
import type { Pausable } from '../pausable.ts';
import { type DecidingWait, findDecidingWaits } from './decidingWaits.ts';
import { Delays } from './delays.ts';
import { labelTime } from './labelTime.ts';
import { type InnerTime, ownCallsOf } from './ownCalls.ts';
import { type PartLabel, partLabel, unnamedKinds } from './partLabels.ts';
import { stretchesOf } from './stretches.ts';
import { type Occurrence, type TimePart, TimeParts } from './timeParts.ts';

const activitiesBetweenPauses = 500;
/** One wait looks at so many of the last inner times that started before its end. */
const maxInnerTimes = 1000;

/** A time in which an activity has waited. */
export interface ActivityWait {
  readonly span: SpanIndex;
  /** −1 if no recorded wait covers this time. */
  readonly wait: WaitIndex;
  readonly label: PartLabel;
  readonly occurrence: Occurrence;
  /** The part of the occurrence in which the activity was not held up by a busy thread. */
  readonly ns: Nanoseconds;
}

/** The parts add up to the durations of the activities. O(slices) once per trace, then O(their slices × log). */
export function* timeOfActivities(trace: Trace, spans: readonly SpanIndex[]): Pausable<TimePart[]> {
  return (yield* sumActivities(trace, spans)).list();
}

/** As {@link timeOfActivities}, for sums that are added to others. */
export function* sumActivities(trace: Trace, spans: readonly SpanIndex[]): Pausable<TimeParts> {
  const sums = new ActivitySums(trace);
  for (const [at, span] of spans.entries()) {
    sums.addActivity(span, { fromNs: trace.spans.startNs.at(span), toNs: endOfActivity(trace, span) });
    if ((at + 1) % activitiesBetweenPauses === 0) yield;
  }
  return sums.finish();
}

export class ActivitySums {
  readonly trace: Trace;
  readonly parts: TimeParts;
  readonly delays: Delays;

  constructor(trace: Trace) {
    this.trace = trace;
    this.parts = new TimeParts(trace);
    this.delays = new Delays(trace, this.parts);
  }

  /** `range`: a time within the activity. */
  addActivity(span: SpanIndex, range: TimeRange): void {
    new ActivityWalk(this, span, range).addAll();
  }

  /** Gives the inner times their share of a wait, from its end backwards. The rest keeps the label of the wait. */
  addWait(own: ActivityWait): void {
    const { label, occurrence } = own;
    const inner = this.innerTimesOf(own);
    const end = countBefore(inner.length, (at) => inner[at].fromNs < occurrence.toNs);
    // The time of a busy thread has been counted, and it is not known where in the occurrence it lies.
    let remainingNs = own.ns;
    let nowNs = occurrence.toNs;
    for (let at = end - 1; at >= Math.max(0, end - maxInnerTimes); at--) {
      const toNs = Math.min(inner[at].toNs, nowNs);
      const fromNs = Math.max(inner[at].fromNs, occurrence.fromNs, toNs - remainingNs);
      if (fromNs >= toNs) continue;
      this.addInnerTime(inner[at], { ...occurrence, fromNs, toNs });
      remainingNs -= toNs - fromNs;
      nowNs = fromNs;
    }
    this.parts.add(label, occurrence, remainingNs);
  }

  /** In the order of their starts. */
  protected innerTimesOf({ span, label }: ActivityWait): readonly InnerTime[] {
    return label.location === null && unnamedKinds.has(label.kind) ? ownCallsOf(this.trace, span) : [];
  }

  protected addInnerTime({ label }: InnerTime, occurrence: Occurrence): void {
    this.parts.add(label, occurrence);
  }

  /** Call it once, after the last activity. */
  finish(): TimeParts {
    this.delays.finish();
    return this.parts;
  }
}

/** The tasks that have run for an activity and have ended before it, also those without a source. */
export function tasksThatRanFor(trace: Trace, span: SpanIndex): readonly TaskIndex[] {
  const { slice } = stretchesOf(trace);
  const tasks = new Set(Array.from(stretchesBySpan(trace)(span), (row) => trace.slices.task[slice[row]]));
  return [...tasks].filter((task) => trace.tasks.settledNs.at(task) <= trace.spans.endNs.at(span));
}

/** The rows of the stretches in which code without a source, such as a framework's, ran for an activity in its own thread and time. */
export function packageStretchesOf(trace: Trace, span: SpanIndex): Uint32Array {
  const { slice, fromNs, toNs } = stretchesOf(trace);
  const { spans, slices, tasks } = trace;
  const endNs = endOfActivity(trace, span);
  return stretchesOfActivity(trace, span).filter((row) => {
    const task = slices.task[slice[row]];
    const isInLife = toNs[row] > spans.startNs.at(span) && fromNs[row] < endNs;
    return isInLife && tasks.source[task] === 0 && tasks.thread[task] === spans.thread[span];
  });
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

/** An inner operation has a part of the stretches of its owner. */
function stretchesOfActivity(trace: Trace, span: SpanIndex): Uint32Array {
  const { slice, fromNs, toNs } = stretchesOf(trace);
  const owner = outermostOf(trace, span);
  const rows = stretchesBySpan(trace)(owner);
  return owner === span
    ? rows
    : rows.filter((row) => worksWithin(trace, span, trace.slices.task[slice[row]], (fromNs[row] + toNs[row]) / 2));
}

/** By their starts. Those of one thread are in that order already. */
function stretchesUntil(trace: Trace, span: SpanIndex, endNs: Nanoseconds): Uint32Array {
  const { slice, fromNs } = stretchesOf(trace);
  const own = stretchesOfActivity(trace, span);
  const hasOneThread = own.length === 0 || threadOfSlice(trace, slice[own[0]]) === threadOfSlice(trace, slice[own.at(-1)!]);
  const rows = hasOneThread ? own : own.toSorted((a, b) => fromNs[a] - fromNs[b] || a - b);
  const count = countBefore(rows.length, (at) => fromNs[rows[at]] <= endNs);
  return rows.subarray(0, count);
}

/** Goes through one activity from its start to its end. */
class ActivityWalk {
  readonly #trace: Trace;
  readonly #span: SpanIndex;
  readonly #sums: ActivitySums;
  readonly #life: TimeRange;
  /** Its stretches, by their starts. */
  readonly #rows: Uint32Array;
  readonly #waits: readonly DecidingWait[];
  #nextWait = 0;
  #labeled: { readonly wait: WaitIndex; readonly label: PartLabel } | undefined;
  #nowNs: Nanoseconds;

  constructor(sums: ActivitySums, span: SpanIndex, life: TimeRange) {
    const { trace } = sums;
    this.#trace = trace;
    this.#span = span;
    this.#sums = sums;
    this.#life = life;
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
      if (toNs[row] < this.#life.fromNs) continue;
      const thread = threadOfSlice(trace, slice[row]);
      if (thread !== lastThread && thread !== ownThread) this.#addQueue(row);
      this.#addWaitsUntil(fromNs[row]);
      const endNs = Math.min(toNs[row], this.#life.toNs);
      this.#sums.parts.addCode('ran', slice[row], this.#nowNs, endNs);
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
    this.#nowNs += this.#sums.delays.add(threadOfSlice(trace, slice[row]), this.#nowNs, fromNs[row]);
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
    const span = this.#span;
    const { delays } = this.#sums;
    const thread = trace.spans.thread[span];
    const readyNs = wait < 0 ? toNs : Math.max(fromNs, readyFrom(trace, wait));
    const delayNs = delays.add(thread, readyNs, toNs) || delays.addUnrecorded(thread, fromNs, toNs);
    const ns = toNs - fromNs - delayNs;
    if (ns <= 0) return;
    const row = wait < 0 ? ({ kind: 'span', index: span } as const) : ({ kind: 'wait', index: wait } as const);
    this.#sums.addWait({ span, wait, label: this.#labelOf(wait), occurrence: { thread, row, fromNs, toNs }, ns });
  }

  /** The code of the activity can interrupt one wait many times. */
  #labelOf(wait: WaitIndex): PartLabel {
    if (this.#labeled?.wait !== wait) this.#labeled = { wait, label: labelOfWait(this.#trace, wait, this.#life.toNs) };
    return this.#labeled.label;
  }
}

function labelOfWait(trace: Trace, wait: WaitIndex, untilNs: Nanoseconds): PartLabel {
  if (wait < 0) return partLabel(trace, { kind: 'unseen', name: '', location: null });
  const { waits, tasks } = trace;
  const waiter = waiterOf(trace, wait);
  const location = sourceLocation(trace, waiter.source);
  const [{ label }] = labelTime(trace, {
    what: 'waited',
    name: waiter.name,
    location,
    thread: tasks.thread[waits.task[wait]],
    startNs: waits.startNs.at(wait),
    endNs: waits.endNs.at(wait) || untilNs,
    row: { kind: 'wait', index: wait },
    chain: { wait, outer: null },
  });
  return label;
}
