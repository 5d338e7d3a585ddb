// The edges of the graph of waits that come from the wait before a block, its wakers and its messages.

import type { EventIndex, SliceIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait, resourceOf } from '../../model/trace/taskHistory.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { aggregateModes, eventKinds, taskKinds } from '../../model/vocabulary.ts';
import { pointBeforeCall } from '../attribution/lastCode.ts';
import { arrivalsIn, isAccept, originOf } from '../blocks/arrivals.ts';
import { blockOf, endOfBlock, type Point, pointOfEvent, pointOfTask, pointOfThread, threadOfSlice, waitBefore } from '../blocks/blocks.ts';
import { detailOf, threadHas } from '../coverage.ts';
import { incidentalTimersOf, isLastTickOfIdleThread } from './lastWork.ts';
import type { LoopEnd } from './loopEnds.ts';
import { endOfPreviousCommand, guessCause, type PresumedCause, presumedCauses } from './presumedCauses.ts';

export interface Dependency extends PresumedCause {
  /** What happened from this point until the block started, if it is the last dependency. */
  readonly what: 'waited' | 'ready' | 'message' | 'started';
  /** The receive, accept, join or spawn; otherwise −1. */
  readonly event: EventIndex;
  /** True if no record shows that the block needed this point: a presumed cause, or the previous callback of the same handle. */
  readonly isPresumed: boolean;
  /** Set if it takes the place of the idle rounds of this loop. */
  readonly loop?: LoopEnd;
}

/** The latest first. All lie in blocks that started earlier. O(dependencies × log slices). */
export function directDependenciesOf(trace: Trace, block: SliceIndex): readonly Dependency[] {
  const { slices, waits, events, tasks, threads } = trace;
  const found: Dependency[] = [];
  const add = (what: Dependency['what'], point: PresumedCause | null, event = -1, isPresumed = false): void => {
    if (point !== null && point.block >= 0 && startsBefore(trace, point.block, block))
      found.push({
        what,
        event,
        isPresumed,
        isGuess: point.isGuess === true,
        block: point.block,
        atNs: Math.min(point.atNs, slices.startNs.at(block)),
      });
  };
  if (taskKinds[tasks.kind[slices.task[block]]] === 'root' && slices.previous[block] < 0) {
    const spawn = events.cause[eventAt(threads[threadOfSlice(trace, block)], 1)] ?? -1;
    add('started', endOfPreviousCommand(trace, threadOfSlice(trace, block), spawn), spawn, true);
    add('started', pointOfEvent(trace, spawn), spawn);
    return found;
  }
  const wait = waitBefore(trace, block);
  for (const waker of wakersOf(trace, wait)) add('ready', pointOfEvent(trace, waker));
  add('ready', pointOfEvent(trace, tasks.settleEvent[trace.attribution?.endedCalls.get(wait) ?? -1] ?? -1), -1, true);
  for (const arrival of arrivalsIn(trace, block))
    add(eventKinds[events.kind[arrival]] === 'join' ? 'waited' : 'message', originOf(trace, arrival), arrival);
  const hasCause = found.some(({ what }) => what !== 'waited') || (wait >= 0 && waits.readyNs.at(wait) <= waits.startNs.at(wait));
  const since: PresumedCause | null = (hasCause ? null : causeOfUnknownHandle(trace, block)) ?? startOfWait(trace, block);
  if (!hasCause && isScheduledAtWatch(trace, block)) return found;
  // The code in which the wait began is more than a guess.
  for (const point of hasCause ? [] : presumedCauses(trace, block, wait))
    add('waited', point?.isGuess && point.block === since?.block ? { ...point, isGuess: since.isGuess === true } : point, -1, true);
  const mayBeIncidental = !hasCause || isLastTickOfIdleThread(trace, block);
  if (mayBeIncidental && incidentalTimersOf(trace).has(block) && since?.block !== blockOf(trace, block, -1))
    add('ready', endOfBlock(trace, blockOf(trace, block, -1)), -1, true);
  const isNextCallback = taskKinds[tasks.kind[slices.task[block]]] === 'io' && slices.previous[block] >= 0;
  if (found.length === 0 || !isUnknownAccept(trace, since)) add(hasCause ? 'ready' : 'waited', since, -1, isNextCallback);
  return found.sort((a, b) => b.atNs - a.atNs);
}

/** A server accepts a connection whenever the client is ready. If that edge is unknown, the one of the first message says more. */
function isUnknownAccept(trace: Trace, point: Point | null): boolean {
  const { slices } = trace;
  const isServer = point !== null && resourceOf(trace, slices.task[point.block]) === 'server';
  return isServer && !arrivalsIn(trace, point.block).some((event) => isAccept(trace, event));
}

function startsBefore(trace: Trace, a: SliceIndex, b: SliceIndex): boolean {
  return threadOfSlice(trace, a) === threadOfSlice(trace, b) ? a < b : trace.slices.startNs.at(a) < trace.slices.startNs.at(b);
}

/** The wait of a handle whose creation was not recorded, such as the IPC channel of a child process, has no start. */
function causeOfUnknownHandle(trace: Trace, block: SliceIndex): PresumedCause | null {
  const startNs = trace.slices.startNs.at(block);
  return hasUnknownHandle(trace, block) ? guessCause(trace, pointOfThread(trace, threadOfSlice(trace, block), startNs), startNs) : null;
}

/** Such a callback can be of any kind, and the code before it has no records. */
function isScheduledAtWatch(trace: Trace, block: SliceIndex): boolean {
  const startNs = trace.slices.startNs.at(block);
  return hasUnknownHandle(trace, block) && detailOf(trace, threadOfSlice(trace, block), 0, startNs) !== 'full';
}

function hasUnknownHandle({ slices, tasks }: Trace, block: SliceIndex): boolean {
  const task = slices.task[block];
  return taskKinds[tasks.kind[task]] === 'io' && tasks.parent[task] < 0 && tasks.createdNs.at(task) === slices.startNs.at(block);
}

/** Where the task of a block was suspended or created. */
function startOfWait(trace: Trace, block: SliceIndex): Point | null {
  const { slices, tasks } = trace;
  const previous = slices.previous[block];
  if (previous >= 0) return { block: blockOf(trace, previous), atNs: slices.endNs.at(previous) };
  const task = slices.task[block];
  // At level `watch`, the callback that has called a function has no records.
  if (tasks.parent[task] < 0 && !threadHas(trace, tasks.thread[task], 'level full') && taskKinds[tasks.kind[task]] !== 'io')
    return pointBeforeCall(trace, task);
  const createdNs = Math.min(tasks.createdNs.at(task), slices.startNs.at(block));
  return tasks.parent[task] < 0 ? pointOfThread(trace, tasks.thread[task], createdNs) : pointOfTask(trace, tasks.parent[task], createdNs);
}

/** The waker, and the other members of a `Promise.all`. */
function wakersOf(trace: Trace, wait: WaitIndex): readonly EventIndex[] {
  const { waits, events, aggregates } = trace;
  const waker = wait < 0 ? -1 : waits.wokenBy[wait];
  // The grant of a lock is among the arrivals.
  if (waker < 0 || eventKinds[events.kind[waker]] === 'acquire') return [];
  // The end of an `Atomics.wait` is an event of the thread that slept.
  const wakers = [eventKinds[events.kind[waker]] === 'receive' ? events.cause[waker] : waker];
  const row = aggregateOfWait(trace, wait);
  const mode = aggregateModes[aggregates.mode[row]];
  if (mode !== 'all' && mode !== 'allSettled') return wakers;
  for (let member = aggregates.firstMember[row]; member < aggregates.firstMember[row + 1]; member++) {
    const settle = aggregates.memberSettle[member];
    if (settle >= 0 && settle < waker) wakers.push(settle);
  }
  return wakers;
}
