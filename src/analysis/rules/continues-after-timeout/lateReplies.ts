// Finds a synchronous call of another thread whose `Atomics.wait` has timed out before the reply came.

import { reasonCode } from '../../../model/codes.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { WaitIndex } from '../../../model/trace/indexes.ts';
import { countEventsBefore, eventAt, threadOfEvent } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { messagesDuring, nameOfChild } from '../../beneath/lostMessages.ts';
import { packageAt } from '../../beneath/workBeneath.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';
import { foundAt } from '../../waitGraph/describeWaits.ts';

/** Checks the first timeout within a package of each thread. O(waits + threads × messages). */
export function findLateReplies(trace: Trace): readonly Found[] {
  const { waits, tasks, threads, events, strings } = trace;
  const first = new Map<number, WaitIndex>();
  for (let wait = 0; wait < waits.count; wait++) {
    const thread = tasks.thread[waits.task[wait]];
    if (waits.reason[wait] !== reasonCode['Atomics.wait'] || waits.source[wait] !== 0 || first.has(thread)) continue;
    const end = eventAt(threads[thread], countEventsBefore(trace, threads[thread], waits.endNs.at(wait)) + 1);
    if (strings[events.name[end]] === 'timed-out' && events.task[end] === waits.task[wait]) first.set(thread, wait);
  }
  return [...first].flatMap(([thread, wait]) => describe(trace, thread, wait) ?? []);
}

function describe(trace: Trace, thread: number, wait: WaitIndex): Found | null {
  const { waits, events, messages } = trace;
  const [task, startNs, endNs] = [waits.task[wait], waits.startNs.at(wait), waits.endNs.at(wait)];
  const fromNs = waits.endNs.at(waits.previous[wait]) || trace.tasks.createdNs.at(task);
  const request = messagesDuring(trace, { thread, fromNs, toNs: startNs }, 'send').at(-1) ?? -1;
  if (events.task[messages.send[request]] !== task || messages.receive[request] < 0) return null;
  const worker = threadOfEvent(trace, messages.receive[request]);
  const [reply] = messagesDuring(trace, { thread: worker, fromNs: events.timeNs.at(messages.receive[request]), toNs: Infinity }, 'send');
  const [lateNs, read] = [events.timeNs.at(messages.send[reply]) - endNs, messages.receive[reply]];
  if (!(lateNs > 0 && read >= 0) || threadOfEvent(trace, read) !== thread || trace.threads[worker].creator !== thread) return null;
  const later = messagesDuring(trace, { thread, fromNs: endNs, toNs: events.timeNs.at(read) }, 'send');
  if (!later.some((row) => messages.receive[row] >= 0 && threadOfEvent(trace, messages.receive[row]) === worker)) return null;
  const found = foundAt(trace, 'lateReply', task, events.source[messages.send[request]] || messages.nameSource[request]);
  const values = [capitalizedFunctionName(found.name), packageAt(trace, found.location) || 'Atomics.wait', nameOfChild(trace, worker)];
  const timeout = translatableText('{0} waited {3} in {1} for {2}, and timed out.', ...values, { ns: endNs - startNs });
  const message = translatableText('{0} The reply came {1} later, and was read only after the next request.', timeout, { ns: lateNs });
  const suggestion = translatableText('Check that a later call does not take this reply for its own.');
  return { ...found, severity: 'information', count: 1, message, suggestion, related: [], evidence: [{ kind: 'wait', index: wait }] };
}
