// Answers for which request or test a task works on a thread that has none of its own, such as a worker of a pool.
//
// Messages of HTTP are not followed: a request has its own span, and a response works for whoever has asked. See `httpExchanges.ts`.

import { eventCode, functionCodes, taskCode, transportCode } from '../../model/codes.ts';
import type { EventIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { lastWaitEndedBy } from '../../model/trace/taskHistory.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isListener } from '../../model/userCode.ts';
import { arrivalsIn } from '../blocks/arrivals.ts';
import { pointOfTask } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type Owner, ownerAt } from './owners.ts';

/** A job is rarely passed on more often, but two workers can answer each other without end. */
const maxHops = 8;
const notComputed = -2;

/** As {@link ownerAt}. A task without a recorded owner works for the owner of the code whose message has started it. */
export function remoteOwnerAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds, hops: number = maxHops): Owner | null {
  const owner = ownerAt(trace, task, atNs);
  // A port that one request has opened is presumed to work for it, but also receives the answers for others.
  const send = owner?.basis === 'recorded' || task < 0 || hops === 0 ? -1 : sendBehind(trace, task, atNs);
  return (send < 0 ? null : remoteOwnerAt(trace, trace.events.task[send], trace.events.timeNs.at(send), hops - 1)) ?? owner;
}

/** The send of the message that has led to what a task does at a time; −1 if there is none. Amortized O(log events). */
export function sendBehind(trace: Trace, task: TaskIndex, atNs: Nanoseconds): EventIndex {
  const known = sendsBehindCreation(trace);
  if (known.length === 0) return -1;
  const { parent, createdNs } = trace.tasks;
  const unknown: TaskIndex[] = [];
  for (let at = task; at >= 0 && known[at] === notComputed; at = parent[at]) unknown.push(at);
  for (const at of unknown.reverse())
    known[at] = parent[at] < 0 ? -1 : (sendsOfTicks(trace).get(at) ?? sendAt(trace, parent[at], createdNs.at(at), known[parent[at]]));
  return sendAt(trace, task, atNs, known[task]);
}

const sendsBehindCreation = oncePerTrace(({ tasks, messages }) => new Int32Array(messages.count === 0 ? 0 : tasks.count).fill(notComputed));

/** `inherited`: the send behind the creation of the task. */
function sendAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds, inherited: EventIndex): EventIndex {
  const { tasks, events } = trace;
  // An interval that the first job has started serves the later ones as well.
  if (tasks.kind[task] === taskCode.interval) return -1;
  if (functionCodes.has(tasks.kind[task]) && inherited < 0) return sendThatResumed(trace, task, atNs);
  if (tasks.kind[task] !== taskCode.io) return inherited;
  const point = pointOfTask(trace, task, atNs);
  const last = point === null ? -1 : (arrivalsIn(trace, point.block, atNs + 1).at(-1) ?? -1);
  const arrival = Math.max(last, receiptsOf(trace).ofListeners.get(task) ?? -1);
  const send = sendOf(trace, arrival);
  // A request to the thread pool has one callback, which continues the work of its creator.
  return send >= 0 || tasks.createEvent[task] < 0 || events.kind[arrival] === eventCode.receive ? send : inherited;
}

/** For a loop such as `for await (const [job] of on(port, 'message'))`. */
function sendThatResumed(trace: Trace, task: TaskIndex, atNs: Nanoseconds): EventIndex {
  const { tasks, waits, events } = trace;
  const waker = waits.wokenBy[lastWaitEndedBy(trace, task, atNs)] ?? -1;
  const callback = events.task[waker];
  return tasks.kind[callback] === taskCode.io && tasks.thread[callback] === tasks.thread[task]
    ? sendAt(trace, callback, events.timeNs.at(waker), -1)
    : -1;
}

/** One read of a stream can bring the messages of several senders. It is then unknown for which of them its callback works. */
function sendOf(trace: Trace, arrival: EventIndex): EventIndex {
  const sends = receiptsOf(trace).sends.get(arrival) ?? [];
  return sends.length === 1 ? sends[0] : -1;
}

const receiptsOf = oncePerTrace((trace) => {
  const { count, transport, send, receive } = trace.messages;
  /** By receive, in the order of the sends. */
  const sends = new Map<EventIndex, EventIndex[]>();
  /** The message of a port is recorded after its synchronous listener has started. */
  const ofListeners = new Map<TaskIndex, EventIndex>();
  for (let message = 0; message < count; message++) {
    if (receive[message] < 0 || transport[message] === transportCode.http || transport[message] === transportCode.webLock) continue;
    // Most reads bring one message, and V8 reserves 17 items for the first `push` to an empty array.
    const earlier = sends.get(receive[message]);
    if (earlier === undefined) sends.set(receive[message], [send[message]]);
    else earlier.push(send[message]);
    const task = trace.events.task[receive[message]];
    if (isListener(trace, task)) ofListeners.set(task, Math.min(ofListeners.get(task) ?? Infinity, receive[message]));
  }
  for (const own of sends.values()) own.sort((a, b) => a - b);
  return { sends, ofListeners };
});

/** An IPC channel emits each message of a read in a `process.nextTick` of its own, in their order. */
const sendsOfTicks = oncePerTrace((trace) => {
  const { events, tasks } = trace;
  const found = new Map<TaskIndex, EventIndex>();
  for (const [receive, sends] of receiptsOf(trace).sends) {
    if (sends.length === 1 || events.detail[receive] !== transportCode.ipc) continue;
    const ticks: TaskIndex[] = [];
    for (let at = adjacentEvent(trace, receive, 1); events.kind[at] === eventCode.create; at = adjacentEvent(trace, at, 1))
      if (tasks.kind[events.task[at]] === taskCode.tick) ticks.push(events.task[at]);
    if (ticks.length === sends.length) for (const [at, tick] of ticks.entries()) found.set(tick, sends[at]);
  }
  return found;
});
