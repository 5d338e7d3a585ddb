// Searches the critical path backwards, one position after the other.
//
// Code runs because a wait has ended, because it was called, because a message has arrived, or because its thread has started. In each case,
// the search continues in the task that caused it. A wait with an unknown cause is one step.

import type { EventIndex, TaskIndex, WaitIndex } from '../model/indexes.ts';
import { lastSliceBy, lastWaitEndedBy } from '../model/taskHistory.ts';
import { adjacentEvent, countEventsBefore, eventAt } from '../model/threadEvents.ts';
import type { Trace } from '../model/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { codeOf, eventKinds, nameOf, taskKinds, transports, waitReasons } from '../model/vocabulary.ts';
import { type EndedWait, PathSteps, threadTitle } from './pathSteps.ts';
import { actorOf } from './waits.ts';

/** A task at a time at which it ran. */
export interface Position {
  readonly task: TaskIndex;
  readonly atNs: Nanoseconds;
  /** What the task did at that time; −1 if unknown. */
  readonly event: EventIndex;
  readonly ended: EndedWait | null;
}

/** Slices can have very many events, and each step searches one. This takes less than a second. */
const maxSearchedEvents = 20_000_000;

const rootKind = codeOf(taskKinds, 'root');
const exitKind = codeOf(eventKinds, 'exit');
const joinKind = codeOf(eventKinds, 'join');
const receiveKind = codeOf(eventKinds, 'receive');
const debuggerReason = codeOf(waitReasons, 'debugger');
const wakeKind = codeOf(eventKinds, 'wake');

export class PathSearch {
  readonly steps: PathSteps;
  readonly #trace: Trace;
  readonly #firstStartNs: Nanoseconds;
  #searchedEvents = 0;

  constructor(trace: Trace) {
    this.#trace = trace;
    this.steps = new PathSteps(trace);
    this.#firstStartNs = trace.threads.reduce((first, { startNs }) => Math.min(first, startNs), Number.POSITIVE_INFINITY);
  }

  /** Whether the search has taken too long to find the rest of the path. */
  get isExhausted(): boolean {
    return this.#searchedEvents > maxSearchedEvents;
  }

  /** Adds the steps before a position. Returns where they began; null at the start of the program, or if the rest is unknown. */
  stepBack(position: Position): Position | null {
    const { tasks, slices, waits } = this.#trace;
    const { task, atNs } = position;
    let { ended } = position;
    while (ended !== null && waits.startNs.at(ended.wait) >= atNs) ended = ended.outer;
    const slice = lastSliceBy(this.#trace, task, atNs);
    const startNs = slice < 0 ? atNs : slices.startNs.at(slice);
    if (slice >= 0 && slices.endNs.at(slice) < atNs) return this.#afterReturn(position, slices.endNs.at(slice), ended);
    const last = lastWaitEndedBy(this.#trace, task, startNs);
    const wait = last >= 0 && waits.endNs.at(last) === startNs ? last : -1;
    const sender = this.#senderOf(position, wait < 0 ? tasks.createdNs.at(task) : waits.startNs.at(wait), ended);
    if (sender !== null) return sender;
    this.steps.add('ran', task, tasks.source[task], ended, atNs - startNs);
    // A pause in a debugger is not a step.
    if (wait >= 0 && waits.reason[wait] === debuggerReason)
      return { ...position, atNs: Math.min(waits.startNs.at(wait), startNs - 1), ended };
    return wait < 0 ? this.#callerOf(task, startNs, ended) : this.#wakerOf(wait, ended);
  }

  /** A function that returned a promise has ended, but settles later, together with that promise. */
  #afterReturn({ task, atNs, event }: Position, returnedNs: Nanoseconds, ended: EndedWait | null): Position {
    const { events, tasks } = this.#trace;
    const settled = event < 0 ? null : this.#positionOf(events.cause[event], atNs, ended);
    const isKnown = settled !== null && settled.atNs > returnedNs;
    this.steps.add(isKnown ? 'ready' : 'waited', task, tasks.source[task], ended, atNs - (isKnown ? settled.atNs : returnedNs));
    return isKnown ? settled : { task, atNs: returnedNs, event: -1, ended };
  }

  /** The other side of a message, or the exit of a thread, that the task received in this slice. Null unless it came after `sinceNs`. */
  #senderOf({ task, atNs, event }: Position, sinceNs: Nanoseconds, ended: EndedWait | null): Position | null {
    const { events, tasks, strings } = this.#trace;
    const arrival = this.#arrivalBefore(event, task);
    if (arrival < 0) return null;
    const arrivedNs = Math.min(atNs, events.timeNs.at(arrival));
    const sender = this.#positionOf(events.cause[arrival], arrivedNs, ended);
    if (sender === null || sender.atNs < sinceNs) return null;
    this.steps.add('ran', task, tasks.source[task], ended, atNs - arrivedNs);
    if (events.kind[arrival] === joinKind) this.steps.add('waited', task, 0, ended, arrivedNs - sender.atNs);
    else
      this.steps.addNamed(
        'message',
        strings[events.name[arrival]] || nameOf(transports, events.detail[arrival]),
        events.source[arrival],
        arrivedNs - sender.atNs,
      );
    return sender;
  }

  /** The task that ended a wait. If it is unknown or came before the wait, the task itself before the wait. */
  #wakerOf(wait: WaitIndex, ended: EndedWait | null): Position {
    const { waits } = this.#trace;
    const task = waits.task[wait];
    const source = waits.source[wait];
    const endNs = waits.endNs.at(wait);
    const startNs = waits.startNs.at(wait);
    const waker = this.#positionOf(waits.wokenBy[wait], endNs, source === 0 ? ended : { wait, outer: ended });
    if (waker !== null && waker.atNs > startNs) {
      this.steps.add('ready', task, source, ended, endNs - waker.atNs);
      return waker;
    }
    // A callback, such as that of a socket, may have been waiting long before user code waited for it.
    const isOlder = source === 0 && ended !== null && startNs < waits.startNs.at(ended.wait);
    const sinceNs = isOlder ? waits.startNs.at(ended.wait) : startNs;
    this.steps.add(waker === null ? 'waited' : 'ready', task, source, ended, endNs - sinceNs);
    // At least a nanosecond earlier, so that the search makes progress even if the wait took no time.
    const atNs = Math.min(sinceNs, endNs - 1);
    return { task: isOlder ? waits.task[ended.wait] : task, atNs, event: -1, ended: isOlder ? ended.outer : ended };
  }

  /** The caller of a function, the task that created a callback, or the one that started the thread. */
  #callerOf(task: TaskIndex, startNs: Nanoseconds, ended: EndedWait | null): Position | null {
    const { tasks, threads, events } = this.#trace;
    if (tasks.parent[task] >= 0)
      return { task: tasks.parent[task], atNs: Math.min(startNs, tasks.createdNs.at(task)), event: tasks.createEvent[task], ended };
    const thread = tasks.thread[task];
    if (tasks.kind[task] !== rootKind) {
      // The runtime created the callback, for example for a message that was sent before the thread was ready for it.
      const last = eventAt(threads[thread], countEventsBefore(this.#trace, threads[thread], startNs));
      const before = this.#positionOf(last, startNs, ended);
      if (before !== null) this.steps.add('waited', task, 0, ended, startNs - before.atNs);
      return before;
    }
    const spawn = events.cause[eventAt(threads[thread], 1)];
    const creator = this.#positionOf(spawn, startNs, ended);
    // The run starts with its first process.
    const spawnedNs = creator?.atNs ?? (threads[thread].startNs === this.#firstStartNs ? 0 : startNs);
    this.steps.addNamed('started', threadTitle(this.#trace, thread), spawn < 0 ? 0 : events.source[spawn], startNs - spawnedNs);
    return creator;
  }

  /** The last message or exit of a thread that `task` received before `event` in the same slice; −1 if there is none. */
  #arrivalBefore(event: EventIndex, task: TaskIndex): number {
    const { events } = this.#trace;
    for (let at = event; at >= 0; at = adjacentEvent(this.#trace, at, -1), this.#searchedEvents++) {
      if (events.task[at] !== task) continue;
      if (events.kind[at] === receiveKind || events.kind[at] === joinKind) return at;
      if (events.kind[at] === wakeKind) return -1;
    }
    return -1;
  }

  /** The task that caused an event. For the exit of a thread, that is the last one that ran there. */
  #positionOf(event: EventIndex, latestNs: Nanoseconds, ended: EndedWait | null): Position | null {
    const { events, slices } = this.#trace;
    for (let at = event; at >= 0; at = adjacentEvent(this.#trace, at, -1), this.#searchedEvents++) {
      const task = events.kind[at] === exitKind ? -1 : actorOf(this.#trace, at);
      if (task < 0) continue;
      const slice = at === event ? -1 : lastSliceBy(this.#trace, task, events.timeNs.at(at));
      const actedNs = slice < 0 ? events.timeNs.at(at) : slices.endNs.at(slice);
      return { task, atNs: Math.min(latestNs, actedNs), event: at, ended };
    }
    return null;
  }
}
