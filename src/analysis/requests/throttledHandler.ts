// Finds the call that handled a slow request of a throttled thread, where the short calls before and after it are missing.

import type { SpanIndex, TaskIndex } from '../../model/indexes.ts';
import { throttledCallNs } from '../../model/levels.ts';
import { adjacentEvent, countEventsBefore, eventAt } from '../../model/threadEvents.ts';
import type { Trace } from '../../model/trace.ts';
import { taskCodesOf } from '../../model/vocabulary.ts';

const functionCodes = taskCodesOf('function');
/** Between the last step of a handler and the end of its request. A longer time would match more calls of other work. */
const maxTailNs = 500_000;
const maxSearchedEvents = 500;
const maxCallers = 32;

/**
 * The outermost call that began right after the request arrived, and still ran right before it ended; −1 if there is none, or if calls of
 * several functions did.
 */
export function throttledHandler(trace: Trace, request: SpanIndex): TaskIndex {
  const { events, spans, tasks, threads } = trace;
  const [thread, startNs, endNs] = [threads[spans.thread[request]], spans.startNs.at(request), spans.endNs.at(request)];
  const found = new Set<TaskIndex>();
  let event = eventAt(thread, Math.max(1, countEventsBefore(trace, thread, endNs + 1)));
  for (let rest = maxSearchedEvents; rest > 0 && event >= 0 && events.timeNs.at(event) >= endNs - maxTailNs; rest--) {
    const call = outermostCall(trace, events.task[event]);
    const delayNs = call < 0 ? -1 : tasks.createdNs.at(call) - startNs;
    if (delayNs >= 0 && delayNs <= throttledCallNs) found.add(call);
    event = adjacentEvent(trace, event, -1);
  }
  const calls = [...found].sort((a, b) => tasks.createdNs.at(a) - tasks.createdNs.at(b));
  return calls.length > 0 && calls.every((call) => tasks.source[call] === tasks.source[calls[0]]) ? calls[0] : -1;
}

/** −1 unless `task` is the call of an async function. */
function outermostCall({ tasks }: Trace, task: TaskIndex): TaskIndex {
  let call = -1;
  for (
    let next = task, depth = 0;
    next >= 0 && functionCodes.has(tasks.kind[next]) && depth < maxCallers;
    next = tasks.parent[next], depth++
  )
    call = next;
  return call;
}
