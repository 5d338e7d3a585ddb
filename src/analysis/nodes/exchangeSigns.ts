// Looks in a plain run for signs that objects of one thread exchange messages. They only decide which option a report recommends.

import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall } from '../../model/userCode.ts';

/** A simulation shows its pattern early. */
const maxRows = 20_000;

export function objectsSeemToExchange(trace: Trace): boolean {
  const hasRealNodes = trace.threads.length > 1 || trace.messages.count > 0;
  return !hasRealNodes && (hasRelayedCalls(trace) || hasMutualWakers(trace));
}

/** As with `setTimeout(() => peer.receive(message))`: one such call leads to another, while a third is on its way. */
function hasRelayedCalls({ tasks, sources, slices }: Trace): boolean {
  const lastBySource = new Map<number, TaskIndex>();
  for (let task = 0; task < Math.min(tasks.count, maxRows); task++) {
    const source = tasks.source[task];
    const method = sources.facts[source]?.calledMethod;
    if (method === undefined || method.startsWith('this.')) continue;
    const earlier = lastBySource.get(source) ?? -1;
    lastBySource.set(source, task);
    const isOnItsWay = tasks.lastSlice[earlier] >= 0 && slices.startNs.at(tasks.lastSlice[earlier]) > tasks.createdNs.at(task);
    if (isOnItsWay && tasks.source[tasks.parent[task]] === source) return true;
  }
  return false;
}

/** As with mailboxes: two calls of one method wake each other, directly or through the calls that they await. */
function hasMutualWakers(trace: Trace): boolean {
  const { tasks, waits, events, strings } = trace;
  const pairs = new Set<string>();
  const withCaller = (task: TaskIndex): readonly TaskIndex[] => [task, tasks.parent[task]];
  const isMethod = (task: TaskIndex): boolean => isUserCall(trace, task) && /^\w+\.\w+$/.test(strings[tasks.name[task]]);
  for (let wait = 0; wait < Math.min(waits.count, maxRows); wait++)
    for (const woken of withCaller(waits.task[wait]))
      for (const waker of withCaller(events.task[waits.wokenBy[wait]])) {
        if (waker === woken || tasks.source[waker] !== tasks.source[woken] || !isMethod(woken)) continue;
        if (pairs.has(`${woken} ${waker}`)) return true;
        pairs.add(`${waker} ${woken}`);
      }
  return false;
}
