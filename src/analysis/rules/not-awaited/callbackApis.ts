// Finds the awaits that did not wait, because the call reports its end by a callback or an event.

import type { WaitIndex } from '../../../model/trace/indexes.ts';
import type { IgnoredPromise } from '../../../model/trace/promiseFacts.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { eventKinds } from '../../../model/vocabulary.ts';

/** Between the start of the work and the await. */
const maxEvents = 16;

/** O(waits). */
export function awaitedCallbackApis(trace: Trace): readonly IgnoredPromise[] {
  const { sources, waits } = trace;
  const calls: IgnoredPromise[] = [];
  for (let wait = 0; wait < waits.count; wait++) {
    const source = waits.source[wait];
    if (sources.facts[source].use === 'awaited callback API' && waits.awaited[wait] < 0 && hasLeftWork(trace, wait))
      calls.push({ source, caller: waits.task[wait], task: -1, returnedNs: waits.startNs.at(wait), settledNs: Number.NaN });
  }
  return calls;
}

/** Whether the wait was ready at once, although the task had just started something. */
function hasLeftWork({ waits, events }: Trace, wait: WaitIndex): boolean {
  const kindOf = (event: number): string => eventKinds[events.kind[event]];
  const [waker, task] = [waits.wokenBy[wait], waits.task[wait]];
  // A primitive is ready when the task suspends. For an object, the next event settles its wrapper.
  const block = kindOf(waker) === 'settle' ? waker - 1 : waker;
  if (kindOf(block) !== 'block' || events.task[block] !== task || events.timeNs.at(block) !== waits.startNs.at(wait)) return false;
  for (let event = block - 1; event >= block - maxEvents && !/wake|block|settle/.test(kindOf(event)); event--)
    if (kindOf(event) === 'send' || kindOf(event) === 'create') return kindOf(event) === 'send' || events.task[event] !== task;
  return false;
}
