// Presumes what led to a block whose cause is not recorded, such as the callback of a socket to a database.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { ResourceKind } from '../../model/kinds/resourceKinds.ts';
import { taskTraits } from '../../model/kinds/taskKinds.ts';
import type { EventIndex, SliceIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { resourceOf } from '../../model/trace/taskHistory.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { eventKinds, taskKinds, waitReasons } from '../../model/vocabulary.ts';
import { arrivalsIn, endingCallBefore, pointOfEndingCall } from '../blocks/arrivals.ts';
import {
  blockOf,
  blocksOf,
  busyTime,
  endOfBlock,
  maxBreakNs,
  type Point,
  pointOfTask,
  pointOfThread,
  threadOfSlice,
  waitBefore,
} from '../blocks/blocks.ts';
import { threadHas } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { laterCall } from './answeredCalls.ts';
import { lastPossibleCause } from './lastWork.ts';

const maxSearchedBlocks = 32;
const maxEndingWorkers = 8;
/** A worker that computes for longer is not yet shutting down. */
const maxShutdownNs = 100e6;
/** The handles that close when a child process or worker ends. */
const closesWithChild: readonly ResourceKind[] = ['pipe', 'port'];
/** The handles that a parent can close or signal. `callback` is one that is older than the recording, such as the IPC channel. */
const sharedWithParent: readonly ResourceKind[] = ['pipe', 'port', 'signal', 'tcp socket', 'unknown'];

/** The event loop never calls these. Other code does, so they follow it as a microtask would. */
const calledByCode: readonly ResourceKind[] = ['scope', 'end of stream'];

export interface PresumedCause extends Point {
  /** True if nothing speaks for it, except that it was the last code to run before the thread became idle. */
  readonly isGuess?: boolean;
}

/** `wait`: the one before the block. Empty for timers and operations, which take their time from when they were started. */
export function presumedCauses(trace: Trace, block: SliceIndex, wait: WaitIndex): readonly (PresumedCause | null)[] {
  const { slices, tasks, waits } = trace;
  const task = slices.task[block];
  const previous = endOfBlock(trace, blockOf(trace, block, -1));
  const isAdjacent = previous !== null && slices.startNs.at(block) - previous.atNs < maxBreakNs;
  const follows = isAdjacent && threadHas(trace, tasks.thread[task], 'level full') && waitReasons[waits.reason[wait]] !== 'debugger';
  if (isCallback(trace, block) && !(follows && calledByCode.includes(resourceOf(trace, task))))
    return taskKinds[tasks.kind[task]] === 'io' && tasks.createEvent[task] < 0 ? causesOfHandle(trace, block) : [];
  return follows ? [previous] : [];
}

/** A handle may have been idle for long. Its callback answers the code that waits for it or else, like a `close` event, the last code that ran. */
function causesOfHandle(trace: Trace, block: SliceIndex): readonly (PresumedCause | null)[] {
  const { slices, waits, events, threads } = trace;
  const thread = threadOfSlice(trace, block);
  const startNs = slices.startNs.at(block);
  if (arrivalsIn(trace, block).some((arrival) => endingCallBefore(trace, arrival) !== null)) return [];
  const answered = waitEndedBy(trace, block);
  const asked = answered < 0 ? null : pointOfTask(trace, waits.task[answered], waits.startNs.at(answered));
  if (arrivalsIn(trace, block).some((arrival) => eventKinds[events.kind[arrival]] === 'receive')) return [laterCall(trace, block, asked)];
  const handle = resourceOf(trace, slices.task[block]);
  const child = closesWithChild.includes(handle) ? endOfLastChild(trace, thread, startNs) : null;
  const ending = handle === 'port' ? endingWorkers(trace, thread, startNs) : [];
  if (asked !== null) return [asked, child, ...ending];
  const { creator } = threads[thread];
  const previous = endOfBlock(trace, blockOf(trace, block, -1));
  const parent = creator >= 0 && sharedWithParent.includes(handle) ? pointOfThread(trace, creator, startNs) : null;
  return [child, ...ending, guessCause(trace, previous, startNs), guessCause(trace, parent, startNs)];
}

/** The code up to `last` that may have caused a callback at `atNs`. */
export function guessCause(trace: Trace, last: Point | null, atNs: Nanoseconds): PresumedCause | null {
  const point = lastPossibleCause(trace, last, atNs);
  return point && { ...point, isGuess: atNs - point.atNs >= maxBreakNs };
}

/** In `a && b`, the shell starts `b` when `a` has ended. Returns the last code of `a`. */
export function endOfPreviousCommand(trace: Trace, thread: ThreadIndex, spawn: EventIndex): Point | null {
  const { threads, events } = trace;
  const end = spawn < 0 ? null : endOfLastChild(trace, threads[thread].creator, threads[thread].startNs);
  return end !== null && events.cause[eventAt(threads[threadOfSlice(trace, end.block)], 1)] === spawn ? end : null;
}

/** By creator, in the order of their ends. */
const childrenOf = oncePerTrace(({ threads }) =>
  Map.groupBy(
    [...threads.keys()].sort((a, b) => threads[a].endNs - threads[b].endNs),
    (thread) => threads[thread].creator,
  ),
);

/** See {@link causeOfEnd}, for the child that ended last before a time. */
function endOfLastChild(trace: Trace, creator: ThreadIndex, atNs: Nanoseconds): Point | null {
  const children = childrenOf(trace).get(creator) ?? [];
  const child = children[countBefore(children.length, (at) => trace.threads[children[at]].endNs <= atNs) - 1];
  return child === undefined ? null : causeOfEnd(trace, child, atNs);
}

/** The call that has ended a child by `atNs`, or else its own last code. */
function causeOfEnd(trace: Trace, child: ThreadIndex, atNs: Nanoseconds): Point | null {
  const call = pointOfEndingCall(trace, child);
  return call !== null && call.atNs <= atNs ? call : pointOfThread(trace, child, atNs);
}

/** `parentPort.close()` reaches the creator before the worker has ended. Returns the last code of the workers that only have to shut down. */
function endingWorkers(trace: Trace, creator: ThreadIndex, atNs: Nanoseconds): readonly (Point | null)[] {
  const { threads, slices, tasks } = trace;
  const children = childrenOf(trace).get(creator) ?? [];
  const first = countBefore(children.length, (at) => threads[children[at]].endNs <= atNs);
  const isEnding = (child: ThreadIndex): boolean => {
    const { threadId, exitCode, endNs } = threads[child];
    if (threadId === 0 || exitCode === null || busyTime(trace, child, atNs, endNs) > maxShutdownNs) return false;
    const later = [...blocksOf(trace)[child].slice(-maxSearchedBlocks)].filter((block) => slices.startNs.at(block) >= atNs);
    return (
      later.length < maxSearchedBlocks &&
      later.every((block) => tasks.source[slices.task[block]] === 0 && arrivalsIn(trace, block).length === 0)
    );
  };
  return children
    .slice(first, first + maxEndingWorkers)
    .filter(isEnding)
    .map((child) => causeOfEnd(trace, child, atNs));
}

/** The first wait that began before a callback and ended in the microtasks after it; −1 if there is none. */
function waitEndedBy(trace: Trace, callback: SliceIndex): WaitIndex {
  for (let offset = 1; offset <= maxSearchedBlocks; offset++) {
    const block = blockOf(trace, callback, offset);
    if (block < 0 || isCallback(trace, block)) break;
    const wait = waitBefore(trace, block);
    if (wait >= 0 && trace.waits.startNs.at(wait) < trace.slices.startNs.at(callback)) return wait;
  }
  return -1;
}

function isCallback({ tasks, slices }: Trace, block: SliceIndex): boolean {
  return taskTraits[taskKinds[tasks.kind[slices.task[block]]]].role === 'callback';
}
