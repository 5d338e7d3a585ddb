// How much of a wait its job has spent in the queue of a pool.

import { eventCode, functionCodes } from '../../model/codes.ts';
import { isPoolWork } from '../../model/kinds/resourceKinds.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex, MessageIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { resourceOf } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { arrivalsIn } from '../blocks/arrivals.ts';
import { pointOfEvent } from '../blocks/blocks.ts';
import { findWaitCauses } from '../blocks/waitCauses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { poolQueuesOf } from './poolQueue.ts';
import { wasIdle } from './wasIdle.ts';

/** The end of a request is known only from its callback, so a shorter time in the queue can't be told from none. */
const minQueuedNs = 10e6;
const maxSteps = 1000;

const queuedRequestsOf = oncePerTrace((trace) => {
  const requests = poolQueuesOf(trace, minQueuedNs).flatMap((queue) => queue.requests);
  return new Map(requests.filter(({ createdNs, startNs }) => startNs - createdNs >= minQueuedNs).map((each) => [each.task, each]));
});

/** Continues "It waited …". Null if the job was in no queue. */
export function describeQueue(trace: Trace, wait: WaitIndex, nameOfAnswer?: string): TranslatableText | null {
  const arrival = arrivalThatWoke(trace, wait);
  const answer = arrival < 0 ? -1 : Array.prototype.indexOf.call(trace.messages.receive, arrival);
  const ns = answer < 0 ? timeInLibuvQueue(trace, wait) : timeInWorkerQueue(trace, wait, answer);
  if (ns === 0) return null;
  return answer < 0
    ? translatableText('for the libuv thread pool, {0} of that in its queue', { ns })
    : translatableText('for {0}, probably {1} of that in the queue of a pool', nameOfAnswer ?? translatableText('a worker'), { ns });
}

/** The receive of the latest message in the chain of causes that arrived during the wait; −1 if there is none. */
export function arrivalThatWoke(trace: Trace, wait: WaitIndex): EventIndex {
  for (const hop of findWaitCauses(trace, wait)) {
    if (hop.kind === 'wait') continue;
    if (hop.timeNs < trace.waits.startNs.at(wait)) return -1;
    if (trace.events.kind[hop.event] === eventCode.receive) return hop.event;
  }
  return -1;
}

/** The sum over the requests behind a wait: `readFile` opens, reads and closes, and each step is queued again. */
export function timeInLibuvQueue(trace: Trace, wait: WaitIndex): Nanoseconds {
  const { waits, tasks } = trace;
  const [requests, sinceNs] = [queuedRequestsOf(trace), waits.startNs.at(wait)];
  if (requests.size === 0 || functionCodes.has(tasks.kind[waits.awaited[wait]])) return 0;
  let ns = 0;
  let task = isPoolWork(resourceOf(trace, waits.task[wait])) ? waits.task[wait] : requestBehind(trace, wait);
  for (let steps = 0; task >= 0 && steps < maxSteps; steps++) {
    const request = requests.get(task);
    if (request !== undefined && wasIdle(trace, tasks.thread[task], request.createdNs, request.startNs))
      ns += Math.max(0, request.startNs - Math.max(sinceNs, request.createdNs));
    task = tasks.createdNs.at(task) > sinceNs ? requestBehind(trace, wait, tasks.createEvent[task]) : -1;
  }
  return ns;
}

/** The request whose callback has led to an event of the wait, by default its end; −1 if there is none, or if another call lies between. */
function requestBehind(trace: Trace, wait: WaitIndex, event?: EventIndex): TaskIndex {
  for (const { task } of findWaitCauses(trace, wait, undefined, event).slice(event === undefined ? 0 : 1)) {
    if (functionCodes.has(trace.tasks.kind[task])) break;
    if (task >= 0 && isPoolWork(resourceOf(trace, task))) return task;
  }
  return -1;
}

/**
 * For a wait that the answer of a worker has ended: how long it took until the job was sent, if the pool did that when the same worker
 * answered an earlier job. Otherwise 0. It is presumed that a worker answers the last job that it has got. O(messages).
 */
function timeInWorkerQueue(trace: Trace, wait: WaitIndex, answer: MessageIndex): Nanoseconds {
  const { messages, events, waits, tasks } = trace;
  const [task, sinceNs, answered] = [waits.task[wait], waits.startNs.at(wait), messages.send[answer]];
  const worker = answered >= 0 ? threadOfEvent(trace, answered) : -1;
  if (trace.threads[worker]?.creator !== tasks.thread[task] || functionCodes.has(tasks.kind[waits.awaited[wait]])) return 0;
  const resumedNs = waits.endNs.at(waits.previous[wait]) || 0;
  let job = -1;
  for (let row = 0; row < messages.count; row++) {
    const [send, receive] = [messages.send[row], messages.receive[row]];
    if (messages.transport[row] !== messages.transport[answer] || send < 0 || receive < 0) continue;
    if (threadOfEvent(trace, receive) !== worker || receive > answered || threadOfEvent(trace, send) !== tasks.thread[task]) continue;
    if (events.task[send] === task && events.timeNs.at(send) >= resumedNs) return 0;
    job = Math.max(job, send);
  }
  const point = pointOfEvent(trace, job);
  const earlier = point === null ? -1 : (events.cause[arrivalsIn(trace, point.block, point.atNs).at(-1) ?? -1] ?? -1);
  return earlier >= 0 && threadOfEvent(trace, earlier) === worker ? Math.max(0, events.timeNs.at(job) - sinceNs) : 0;
}
