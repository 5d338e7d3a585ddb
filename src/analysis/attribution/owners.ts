// Answers for which request or test a task works, and the reverse. Rules and views ask here, and do not search by time themselves.
//
// A claim connects one task to an activity, and a task passes its owner on to those that it creates:
//
//     HTTP parser ──┬─ GET /a starts ── handler ── load ── timer       /a, recorded
//                   │                        └──── socket ── parse     /a, presumed: a pool may lend that socket to others
//                   └─ GET /b starts ── handler ── interval ── flush   /b, but none for a call of flush after the end of /b
//
// So the owner is what `AsyncLocalStorage` would say. A queue that starts one request's job from the end of another's passes on the wrong one.

import { eventCode, functionCodes, spanCode, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { type Basis, type Claim, presumedWithinNs } from '../../model/trace/attribution.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { lastSliceBy, resourceOf } from '../../model/trace/taskHistory.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { activitiesOf, lastOpenAt, spanOfFact, testAt } from '../activities/taskActivities.ts';
import { pointOfThread } from '../blocks/blocks.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface Owner {
  readonly span: SpanIndex;
  readonly basis: Basis;
}

/** Null if unknown. O(tasks) once per trace, then O(log tests). */
export function ownerOf(trace: Trace, task: TaskIndex): Owner | null {
  if (task < 0) return null;
  return tableOf(trace).of(task) ?? loneTestAt(trace, task, trace.tasks.createdNs.at(task));
}

/** The owner of what a task does at a time. The callback of a connection and the loop of a test runner work for one after the other. */
export function ownerAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds): Owner | null {
  if (task < 0) return null;
  return tableOf(trace).at(task, atNs) ?? loneTestAt(trace, task, atNs);
}

/** Like {@link ownerAt}, but −1 unless it is recorded. */
export function recordedOwnerAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds): SpanIndex {
  const owner = task < 0 ? null : tableOf(trace).at(task, atNs);
  return owner?.basis === 'recorded' ? owner.span : -1;
}

/** Like {@link ownerAt}, but the work of a server that runs within a test is presumed to be that of the test. −1 if unknown. */
export function testOfCode(trace: Trace, task: TaskIndex, atNs: Nanoseconds): SpanIndex {
  const owner = ownerAt(trace, task, atNs);
  if (owner === null) return -1;
  return trace.spans.kind[owner.span] === spanCode.test ? owner.span : (loneTestAt(trace, task, atNs)?.span ?? -1);
}

/** The owner of the code that a thread ran at a time. */
export function ownerOfMoment(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): ReturnType<typeof ownerAt> {
  const point = pointOfThread(trace, thread, atNs);
  return point && ownerAt(trace, trace.slices.task[point.block], atNs);
}

/** Whether records show for which request or test a task works, even if that one has no span. */
export function hasRecordedOwner(trace: Trace, task: TaskIndex): boolean {
  return tableOf(trace).isClaimed(task);
}

/** The tasks of an activity that have a source, in the order of their rows. A caller precedes its calls. */
export function tasksOfActivity(trace: Trace, span: SpanIndex): Uint32Array {
  return tasksBySpan(trace)(span);
}

const tasksBySpan = oncePerTrace((trace) => {
  const { tasks, spans } = trace;
  return sortIntoBuckets(tasks.count, spans.count, (task) => (tasks.source[task] === 0 ? -1 : (ownerOf(trace, task)?.span ?? -1)));
});

function loneTestAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds): Owner | null {
  const span = testAt(trace, trace.tasks.thread[task], atNs);
  return span < 0 ? null : { span, basis: 'presumed' };
}

const tableOf = oncePerTrace((trace) => new OwnerTable(trace));

class OwnerTable {
  readonly #trace: Trace;
  /** By task: 1 more than its span, negated if that is presumed. Empty for a trace without activities. */
  readonly #links: Int32Array;
  readonly #claims: ReadonlyMap<TaskIndex, readonly Claim[]>;
  /** The callbacks of libraries that write for a send, with that send; null if they write for all senders. */
  readonly #writers: ReadonlyMap<TaskIndex, Observation<'handoffSent'> | null>;
  readonly #withRecordedCall = new Set<SpanIndex>();
  /** The activities whose calls carry their async context. A later call without it is not theirs. */
  readonly #withContext = new Set<SpanIndex>();

  constructor(trace: Trace) {
    const activities = activitiesOf(trace);
    this.#trace = trace;
    this.#claims = Map.groupBy(trace.attribution?.claims ?? [], ({ task }) => task);
    this.#writers = findWriters(trace);
    this.#links = new Int32Array(activities.some((own) => own.length > 0) ? trace.tasks.count : 0);
    for (let task = 0; task < this.#links.length; task++)
      if (activities[trace.tasks.thread[task]].length > 0) this.#links[task] = this.#linkOf(task);
  }

  of(task: TaskIndex): Owner | null {
    return decode(this.#links[task] ?? 0);
  }

  at(task: TaskIndex, atNs: Nanoseconds): Owner | null {
    return decode(this.#linkAt(task, atNs, false));
  }

  isClaimed(task: TaskIndex): boolean {
    return this.#claims.get(task)?.[0].span === -1 || this.of(task)?.basis === 'recorded';
  }

  #linkOf(task: TaskIndex): number {
    const { tasks } = this.#trace;
    const [createdNs, parent] = [tasks.createdNs.at(task), tasks.parent[task]];
    const send = this.#writers.get(task);
    if (send !== undefined) return send === null || send.task < 0 ? 0 : this.#linkAt(send.task, send.timeNs, false);
    const claim = this.#claims.get(task)?.find(({ kind }) => kind !== 'start');
    if (claim?.span === -1) return 0;
    if (claim !== undefined && this.#isOpen(claim.span, createdNs)) {
      if (claim.kind === 'shared context') return -1 - claim.span;
      this.#withRecordedCall.add(claim.span);
      if (claim.kind === 'context') this.#withContext.add(claim.span);
      return claim.span + 1;
    }
    if (parent < 0) return functionCodes.has(tasks.kind[task]) ? -1 - this.#presume(task) : 0;
    const link = this.#linkAt(parent, createdNs, tasks.source[task] !== 0);
    return isSharedHandle(this.#trace, task) ? -Math.abs(link) : link;
  }

  /** `isUserWork`: whether the question is about a task with a source that `task` has created. */
  #linkAt(task: TaskIndex, atNs: Nanoseconds, isUserWork: boolean): number {
    const { startNs } = this.#trace.spans;
    const claims = this.#claims.get(task);
    const claim = claims?.[countBefore(claims.length, (at) => startNs.at(claims[at].span) <= atNs) - 1];
    if (claim?.kind === 'start' && this.#isOpen(claim.span, atNs) && isCovered(this.#trace, claim, atNs, isUserWork)) return claim.span + 1;
    const link = this.#links[task] ?? 0;
    if (link === 0 || this.#isOpen(Math.abs(link) - 1, atNs)) return link;
    // A function that outlives its activity may go on with its work, or be a loop that the activity has only started.
    return functionCodes.has(this.#trace.tasks.kind[task]) ? -Math.abs(link) : 0;
  }

  #isOpen(span: SpanIndex, atNs: Nanoseconds): boolean {
    return !(this.#trace.spans.endNs.at(span) < atNs);
  }

  /** For a call without a recorded caller: the activity that has just arrived, or whose outermost call has just ended; otherwise −1. */
  #presume(call: TaskIndex): SpanIndex {
    const trace = this.#trace;
    const { tasks, events, spans } = trace;
    const createdNs = tasks.createdNs.at(call);
    const arrived = lastOpenAt(trace, activitiesOf(trace)[tasks.thread[call]], createdNs);
    if (arrived >= 0 && createdNs - spans.startNs.at(arrived) <= presumedWithinNs && !this.#withRecordedCall.has(arrived)) return arrived;
    const before = tasks.createEvent[call] < 0 ? -1 : adjacentEvent(trace, tasks.createEvent[call], -1);
    if (before < 0 || events.kind[before] !== eventCode.settle || createdNs - events.timeNs.at(before) > presumedWithinNs) return -1;
    const ended = events.task[before];
    const span = tasks.parent[ended] < 0 ? (this.of(ended)?.span ?? -1) : -1;
    return span >= 0 && this.#isOpen(span, createdNs) && !this.#withContext.has(span) ? span : -1;
  }
}

function findWriters(trace: Trace): ReadonlyMap<TaskIndex, Observation<'handoffSent'> | null> {
  const writes = observationsOf(trace, 'handoffWritten').filter(({ task }) => task >= 0);
  const keyOf = ({ task, send }: Observation<'handoffSent' | 'handoffWritten'>): string => `${trace.tasks.thread[task]} ${send}`;
  const sends = new Map(writes.length === 0 ? [] : observationsOf(trace, 'handoffSent').map((fact) => [keyOf(fact), fact]));
  return new Map(writes.map((fact) => [fact.task, sends.get(keyOf(fact)) ?? null]));
}

function decode(link: number): Owner | null {
  return link === 0 ? null : { span: Math.abs(link) - 1, basis: link > 0 ? 'recorded' : 'presumed' };
}

/** A socket, a port or a server has many callbacks, and each may be for somebody else. */
export function isSharedHandle(trace: Trace, task: TaskIndex): boolean {
  const { kind, createEvent } = trace.tasks;
  if (kind[task] !== taskCode.io) return false;
  const resource = resourceOf(trace, task);
  return resource !== 'scope' && (createEvent[task] < 0 || resource === 'server');
}

const returnsByThread = oncePerTrace((trace) => byThread(trace, observationsOf(trace, 'testReturned')));

export const handlerReturnsOf: (trace: Trace) => ReadonlyMap<SpanIndex, Nanoseconds> = oncePerTrace(
  (trace) => new Map(observationsOf(trace, 'handlerReturned').map((fact) => [spanOfFact(trace, fact), fact.timeNs])),
);

/**
 * Whether a claim of the kind `start` includes what its task does at a time. The callback of a connection reads the body of its request
 * later. A library that has called a handler continues with its own work. A test has only the slice that starts it, and only until its function returns, if the runner calls that at once.
 */
function isCovered(trace: Trace, { task, span }: Claim, atNs: Nanoseconds, isUserWork: boolean): boolean {
  const { spans, slices } = trace;
  if (spans.kind[span] !== spanCode.test) return atNs <= (handlerReturnsOf(trace).get(span) ?? Number.POSITIVE_INFINITY);
  const startNs = spans.startNs.at(span);
  const sliceEndNs = slices.endNs.at(lastSliceBy(trace, task, startNs));
  const returns = returnsByThread(trace).get(spans.thread[span]) ?? [];
  const returned = returns[countBefore(returns.length, (at) => returns[at].timeNs < startNs)];
  if (returned !== undefined && returned.timeNs <= sliceEndNs) return atNs <= returned.timeNs;
  // In `test('a', …); setUp();`, the user's code that has started the test continues with other work.
  return atNs <= sliceEndNs && !(isUserWork && isUserTask(trace, task));
}
