// Finds the child processes and workers that their parents have ended on purpose, and the calls that did it.

import { eventCode, markCode } from '../model/codes.ts';
import type { Observation } from '../model/facts/observations.ts';
import type { EventIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { countEventsBefore, eventAt, threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import { byThread, observationsOf } from './observations.ts';
import { oncePerTrace } from './oncePerTrace.ts';
import { inOrderOfCreation } from './threadNames.ts';

/** Listeners of `exit` can still print. */
const maxEventsAfterError = 100;

type Call = Pick<Observation, 'task' | 'timeNs'>;

/** A call of `worker.terminate()` or `child.kill()`. */
export interface EndingCall extends Call {
  /** The call is no event of the trace. This is the last one of its thread before it. */
  readonly after: EventIndex;
}

/** By the thread that it has ended. A call that came after the end, or during a crash, has ended nothing. */
export const endingCallsOf: (trace: Trace) => ReadonlyMap<ThreadIndex, EndingCall> = oncePerTrace((trace) => {
  const calls = new Map<ThreadIndex, EndingCall>();
  for (const [thread, { task, timeNs }] of requestsOf(trace)) {
    if (!(timeNs <= trace.threads[thread].endNs) || hasCrashed(trace, thread)) continue;
    const caller = trace.threads[trace.tasks.thread[task]];
    calls.set(thread, { task, timeNs, after: eventAt(caller, Math.max(1, countEventsBefore(trace, caller, timeNs))) });
  }
  return calls;
});

/** Includes the workers that have ended with such a thread. */
export function findEndedByParents(trace: Trace): ReadonlySet<ThreadIndex> {
  const ended = new Set(requestsOf(trace).keys());
  for (const worker of inOrderOfCreation(trace)) {
    const { creator, threadId, exitCode } = trace.threads[worker];
    if (threadId !== 0 && exitCode === null && ended.has(creator)) ended.add(worker);
  }
  return ended;
}

/** The calls that fit the exit code of their thread. O(observations + events of the parents). */
const requestsOf = oncePerTrace((trace): ReadonlyMap<ThreadIndex, Call> => {
  const { threads, tasks } = trace;
  // A child can outlive a signal, and fail later with a code of its own. Codes above 128 stand for signals.
  const calls = new Map([...findKills(trace)].filter(([child]) => (threads[child].exitCode ?? 129) > 128));
  const terminations = Map.groupBy(observationsOf(trace, 'workerTerminated'), ({ task, threadId }) => `${tasks.thread[task]} ${threadId}`);
  for (const [worker, { creator, threadId, exitCode, endNs }] of threads.entries()) {
    const first = terminations.get(`${creator} ${threadId}`)?.[0];
    if (first !== undefined && exitCode === 1 && first.timeNs <= endNs) calls.set(worker, first);
  }
  return calls;
});

/** By the main thread of a child: the last `kill` before its parent saw the exit. The child may have outlived earlier signals. */
function findKills(trace: Trace): ReadonlyMap<ThreadIndex, Call> {
  const { threads, events } = trace;
  const killed = new Map<ThreadIndex, Call>();
  if (threads.length < 2) return killed;
  const spawns = threads.flatMap((thread, child) => {
    const spawn = thread.threadId === 0 && thread.eventCount > 0 ? events.cause[eventAt(thread, 1)] : -1;
    return spawn < 0 ? [] : [[spawn, child] as const];
  });
  const [childOf, parents] = [new Map(spawns), new Set(spawns.map(([spawn]) => threadOfEvent(trace, spawn)))];
  for (const [parent, facts] of byThread(trace, observationsOf(trace, 'thing', 'thingStep'))) {
    if (!parents.has(parent)) continue;
    const own: number[] = [];
    for (const { first, end } of threads[parent].eventRanges)
      for (let event = first; event < end; event++) if (events.kind[event] === eventCode.spawn) own.push(event);
    /** By thing: the child that is running. The id of a thing is used again after its end. */
    const running = new Map<number, ThreadIndex | undefined>();
    let next = 0;
    for (const fact of facts) {
      if (fact.kind === 'thing') {
        // The object of a child is created in the call that spawns it.
        while (next < own.length && events.timeNs.at(own[next]) < fact.timeNs) next++;
        const isSpawned = fact.thingKind === 'child' && events.task[own[next]] === fact.task;
        running.set(fact.thing, isSpawned ? childOf.get(own[next]) : undefined);
      } else if (fact.step === 'exit') running.delete(fact.thing);
      else if (fact.step === 'kill') {
        const child = running.get(fact.thing);
        if (child !== undefined && (!killed.has(child) || fact.timeNs <= threads[child].endNs)) killed.set(child, fact);
      }
    }
  }
  return killed;
}

/**
 * After an uncaught error, a worker runs nothing more and calls `process.exit`, unless its parent terminates it first.
 * A process that calls it may only obey a signal.
 */
export function hasCrashed({ threads, events }: Trace, thread: ThreadIndex): boolean {
  const { eventCount, threadId, exitCode } = threads[thread];
  if (exitCode === 0 || exitCode === null) return false;
  const errors: readonly number[] = [markCode.uncaughtException, markCode.unhandledRejection];
  let hasGoneOn = false;
  for (let seq = eventCount; seq > Math.max(0, eventCount - maxEventsAfterError); seq--) {
    const event = eventAt(threads[thread], seq);
    hasGoneOn ||= threadId !== 0 && events.kind[event] === eventCode.wake;
    if (events.kind[event] !== eventCode.mark) continue;
    if (errors.includes(events.detail[event]) ? !hasGoneOn : threadId !== 0 && events.detail[event] === markCode['process.exit'])
      return true;
  }
  return false;
}
