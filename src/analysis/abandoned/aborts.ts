// Finds the aborts of signals, and the work to which each signal was passed.

import { taskCode } from '../../model/codes.ts';
import type { SliceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isPlainCall, isUserCall } from '../../model/userCode.ts';
import { endOfWait, isLibraryWait } from '../attribution/libraryWaits.ts';
import { nextInBlock, pointOfEvent, pointOfTask, pointOfThread } from '../blocks/blocks.ts';
import { eventsOfKind } from '../eventsOfKind.ts';
import { observationsOf } from '../observations.ts';
import type { GiveUp } from './giveUp.ts';
import { childrenOf, isCall, spansOf, waitFrom } from './taskFacts.ts';

type Work = Pick<GiveUp, 'tasks' | 'spans' | 'caller'>;

const noWork: Work = { tasks: [], spans: [], caller: -1 };
const maxNestedSlices = 1000;

/** One for each time that an aborted signal was taken from its controller. O(events). */
export function findAborts(trace: Trace): readonly GiveUp[] {
  const { tasks, slices } = trace;
  const called = observationsOf(trace, 'signalAborted').map(({ task, timeNs, source, readNs, isForCall }): GiveUp => {
    const thread = tasks.thread[task];
    const block = pointOfTask(trace, task, timeNs)?.block ?? -1;
    const moment = { kind: 'abort', thread, atNs: timeNs, source, block, request: -1 } as const;
    if (readNs === 0) return { ...moment, ...workOfTimer(trace, task, timeNs) };
    const reader = runningAt(trace, thread, readNs);
    const work = workAfter(trace, reader, readNs, timeNs, isForCall);
    // A call can take the signal first, and set its time limit later.
    const isOwnLimit = work.tasks.length + work.spans.length === 0 && tasks.parent[task] === reader && tasks.createdNs.at(task) > readNs;
    return isOwnLimit ? { ...moment, ...workOfTimer(trace, task, timeNs), isPresumed: true } : { ...moment, ...work };
  });
  const timedOut = timersOfSignals(trace).map((block): GiveUp => {
    const timer = slices.task[block];
    const atNs = slices.startNs.at(block);
    const work = workOfTimer(trace, timer, atNs);
    return { kind: 'timeout', isOfSignal: true, thread: tasks.thread[timer], atNs, source: 0, block, request: -1, ...work };
  });
  return [...called, ...timedOut];
}

/** The callbacks of `AbortSignal.timeout`, whose abort starts with them. */
function timersOfSignals(trace: Trace): readonly SliceIndex[] {
  const { events, tasks, slices } = trace;
  const blocks: SliceIndex[] = [];
  for (const event of eventsOfKind(trace, 'abort')) {
    if (events.cause[event] >= 0) continue;
    const task = events.task[event];
    const block = tasks.kind[task] === taskCode.timer && tasks.source[task] === 0 ? (pointOfEvent(trace, event)?.block ?? -1) : -1;
    if (block >= 0 && slices.startNs.at(block) === events.timeNs.at(event)) blocks.push(block);
  }
  return blocks;
}

/** A timer that aborts is the limit for what its creator starts next. */
function workOfTimer(trace: Trace, timer: TaskIndex, atNs: Nanoseconds): Work {
  const { kind, parent, createdNs } = trace.tasks;
  return kind[timer] === taskCode.timer ? workAfter(trace, parent[timer], createdNs.at(timer), atNs, true) : noWork;
}

/** The innermost task; −1 if unknown. */
function runningAt(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): TaskIndex {
  const { startNs, endNs, task } = trace.slices;
  let running = -1;
  let slice = pointOfThread(trace, thread, atNs)?.block ?? -1;
  for (let count = 0; slice >= 0 && startNs.at(slice) < atNs; slice = nextInBlock(trace, slice), count++) {
    if (count === maxNestedSlices) return -1;
    if (endNs.at(slice) >= atNs) running = task[slice];
  }
  return running;
}

/** What a task starts right after it has taken a signal: its next call, or else the operation of a package for which it waits. */
function workAfter(trace: Trace, caller: TaskIndex, sinceNs: Nanoseconds, atNs: Nanoseconds, isForCall: boolean): Work {
  if (caller < 0) return noWork;
  const { waits, spans, slices } = trace;
  const wait = waitFrom(trace, caller, sinceNs);
  const block = pointOfTask(trace, caller, sinceNs)?.block ?? -1;
  const untilNs = Math.min(atNs, slices.endNs.at(block));
  const started = childrenOf(trace, caller, sinceNs, untilNs);
  const own = spansOf(trace, caller, sinceNs, atNs);
  const call = started.find((task) => isCall(trace, task));
  const isCallFirst = isForCall && call !== undefined && own.every((span) => spans.startNs.at(span) > trace.tasks.createdNs.at(call));
  // It is not recorded which of several operations has got the signal.
  const isForOne = isLibraryWait(trace, wait, isPlainCall) && aggregateOfWait(trace, wait) < 0;
  const isInPackage = isForOne && waits.startNs.at(wait) <= untilNs && endOfWait(trace, wait) > atNs;
  const internal = isInPackage ? [...started].filter((task) => !isUserCall(trace, task)) : [];
  return { tasks: isCallFirst ? [call, ...internal] : internal, spans: isInPackage ? own : [], caller };
}
