// Finds out what could still wake each thread at the end of a run.

import { callbackCodes } from '../../model/codes.ts';
import { localMatchings, transportTraits } from '../../model/kinds/transports.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { outcomes, taskKinds, transports } from '../../model/vocabulary.ts';
import { eventsOfKind } from '../eventsOfKind.ts';
import { handlesOpenDuring } from '../handles/openHandles.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { seenUntil } from '../traceEnd.ts';
import { isOverdue } from './overdue.ts';

interface ThreadState {
  /** Whether it has a timer, I/O, a network connection or an untraced child, or had a callback shortly before its end. */
  hasOwnWork: boolean;
  /** Its last `Atomics.wait` with a long timeout; −1 if there is none. */
  timedWait: WaitIndex;
  /** The task that sent its last message which was never received; −1 if there is none. */
  unreadSender: TaskIndex;
}

/** By thread. O(tasks + events + messages). */
export const threadStatesOf: (trace: Trace) => readonly Readonly<ThreadState>[] = oncePerTrace((trace) => {
  const { tasks, waits } = trace;
  const states = countUntracedChildren(trace).map((count): ThreadState => ({ hasOwnWork: count > 0, timedWait: -1, unreadSender: -1 }));
  for (let task = 0; task < tasks.count; task++) states[tasks.thread[task]].hasOwnWork ||= isActive(trace, task);
  trace.threads.forEach((_, thread) => {
    const endNs = seenUntil(trace, thread);
    states[thread].hasOwnWork ||= handlesOpenDuring(trace, thread, endNs, endNs).some(({ kind }) => kind === 'stdin' || kind === 'watcher');
  });
  addMessages(trace, states);
  for (const { task, timeNs } of observationsOf(trace, 'timedSleep')) {
    const previous = waits.previous[tasks.lastWait[task]];
    if (!(previous >= 0 && waits.endNs.at(previous) > timeNs)) states[tasks.thread[task]].timedWait = tasks.lastWait[task];
  }
  return states;
});

function isActive(trace: Trace, task: TaskIndex): boolean {
  const { tasks } = trace;
  if (!callbackCodes.has(tasks.kind[task])) return false;
  const outcome = outcomes[tasks.outcome[task]];
  if (outcome === 'pending' || (taskKinds[tasks.kind[task]] === 'interval' && outcome !== 'cancelled')) return true;
  return !isOverdue(trace, tasks.thread[task], tasks.settledNs.at(task));
}

function addMessages(trace: Trace, states: readonly ThreadState[]): void {
  const { messages, events } = trace;
  for (let message = 0; message < messages.count; message++) {
    const send = messages.send[message];
    const matching = transportTraits[transports[messages.transport[message]]]?.matching;
    const receive = messages.receive[message];
    for (const event of localMatchings.has(matching) ? [] : [send, receive])
      if (event >= 0) states[threadOfEvent(trace, event)].hasOwnWork = true;
    if (matching === 'ports' && send >= 0 && receive < 0) states[threadOfEvent(trace, send)].unreadSender = events.task[send];
  }
}

/** By thread: those that it has started and whose end it has not seen. */
function countUntracedChildren(trace: Trace): readonly number[] {
  const { threads, events } = trace;
  const counts = threads.map(() => 0);
  for (const spawn of eventsOfKind(trace, 'spawn')) counts[threadOfEvent(trace, spawn)]++;
  for (const join of eventsOfKind(trace, 'join')) if (events.cause[join] < 0) counts[threadOfEvent(trace, join)]--;
  for (const { creator } of threads) if (creator >= 0) counts[creator]--;
  return counts;
}
