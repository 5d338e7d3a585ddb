// Follows the errors of workers to their creators, where Node.js throws them again unless the event `error` has a listener.

import { eventCode } from '../../model/codes.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserTask } from '../../model/userCode.ts';
import { isAlarm } from '../../model/vocabulary.ts';
import { threadHas } from '../coverage.ts';

export class WorkerErrors {
  readonly #trace: Trace;
  /** By the thread's creator, then text or source. */
  readonly #inChildren = new Set<string>();
  /** By thread, then text or source. */
  readonly #inThreads = new Set<string>();

  /** O(events). */
  constructor(trace: Trace) {
    this.#trace = trace;
    const { events, threads } = trace;
    for (const { thread, first, end } of threads.length > 1 ? events.ranges : []) {
      for (let event = first; event < end; event++) {
        if (events.kind[event] !== eventCode.mark || !isAlarm(events.detail[event])) continue;
        for (const key of this.#keysOf(threads[thread].creator, event)) this.#inChildren.add(key);
        for (const key of this.#keysOf(thread, event)) this.#inThreads.add(key);
      }
    }
  }

  isThrownAgain(thread: ThreadIndex, event: EventIndex): boolean {
    const task = this.#trace.events.task[event];
    if (task >= 0 && isUserTask(this.#trace, task)) return false;
    return this.#inChildren.has(this.#keysOf(thread, event)[0]);
  }

  isHandledByCreator(thread: ThreadIndex, event: EventIndex): boolean {
    const { threads } = this.#trace;
    const { threadId, creator, exitCode } = threads[thread];
    // A worker that continues has a listener of its own, as those of test runners do.
    if (threadId === 0 || creator < 0 || !exitCode || !threadHas(this.#trace, creator, 'whole life')) return false;
    return !this.#keysOf(creator, event).some((key) => this.#inThreads.has(key));
  }

  /** The more reliable first: the text changes if the error's class is unknown to Node.js. */
  #keysOf(thread: ThreadIndex, event: EventIndex): readonly string[] {
    const { name, source } = this.#trace.events;
    const byText = `${thread} ${name[event]}`;
    return source[event] === 0 ? [byText] : [`${thread} at ${source[event]}`, byText];
  }
}
