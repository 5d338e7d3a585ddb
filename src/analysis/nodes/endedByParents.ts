// Finds the child processes and workers that their parents have ended on purpose.

import { eventCode } from '../../model/codes.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { byThread, observationsOf } from '../observations.ts';
import { inOrderOfCreation } from '../threadNames.ts';

/** Includes the workers that have ended with such a thread. O(observations + events of the parents). */
export function findEndedByParents(trace: Trace): ReadonlySet<ThreadIndex> {
  const { threads, tasks } = trace;
  // A child can outlive a signal, and fail later with a code of its own. Codes above 128 stand for signals.
  const ended = new Set([...findKilledChildren(trace)].filter((child) => (threads[child].exitCode ?? 129) > 128));
  const terminated = new Set(observationsOf(trace, 'workerTerminated').map(({ task, threadId }) => `${tasks.thread[task]} ${threadId}`));
  for (const worker of inOrderOfCreation(trace)) {
    const { creator, threadId, exitCode } = threads[worker];
    const isTerminated = exitCode === 1 && terminated.has(`${creator} ${threadId}`);
    if (threadId !== 0 && (isTerminated || (exitCode === null && ended.has(creator)))) ended.add(worker);
  }
  return ended;
}

/** Their main threads. The parent has called `kill` before it saw their exit. */
function findKilledChildren(trace: Trace): ReadonlySet<ThreadIndex> {
  const { threads, events } = trace;
  const killed = new Set<ThreadIndex>();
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
      else if (fact.step === 'kill' && running.get(fact.thing) !== undefined) killed.add(running.get(fact.thing)!);
    }
  }
  return killed;
}
