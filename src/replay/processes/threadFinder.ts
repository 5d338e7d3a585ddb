// Finds threads by their ids and start times. Ids can be reused within a run.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { KnownProcess, KnownThread } from './processes.ts';

/** Threads with the same id, ordered by start. */
interface SameId {
  /** Indexes of the threads. */
  readonly threads: number[];
  /** By position: a later position, if the thread was taken. Positions without an entry are not taken. */
  readonly next: Map<number, number>;
}

/** Thread indexes follow the order of the processes. All methods return −1 if there is no such thread, and never `except`. */
export class ThreadFinder {
  readonly #threads: readonly KnownThread[];
  readonly #byId = new Map<string, SameId>();

  constructor(processes: readonly KnownProcess[]) {
    this.#threads = processes.flatMap(({ threads }) => threads);
    let thread = 0;
    for (const [process, { threads }] of processes.entries()) {
      for (const { header } of threads) {
        this.#add(threadKey(process, header.threadId), thread);
        if (header.threadId === 0) this.#add(processKey(header.pid), thread);
        thread++;
      }
    }
  }

  #add(key: string, thread: number): void {
    const known = this.#byId.get(key);
    if (known === undefined) this.#byId.set(key, { threads: [thread], next: new Map() });
    else known.threads.push(thread);
  }

  /** Returns the first thread that started at `fromNs` or later, and which no earlier call has returned. Amortized O(log threads). */
  takeFirst(key: string, fromNs: number, except: number): number {
    const same = this.#byId.get(key);
    if (same === undefined) return -1;
    const { threads, next } = same;
    let at = skipTaken(
      next,
      this.#countStarted(threads, (startNs) => startNs < fromNs),
    );
    if (threads[at] === except) at = skipTaken(next, at + 1);
    if (at >= threads.length) return -1;
    next.set(at, at + 1);
    return threads[at];
  }

  /** Returns the last thread that started at `untilNs` or earlier. O(log threads). */
  findLast(key: string, untilNs: number, except: number): number {
    const threads = this.#byId.get(key)?.threads ?? [];
    const at = this.#countStarted(threads, (startNs) => startNs <= untilNs) - 1;
    return threads[threads[at] === except ? at - 1 : at] ?? -1;
  }

  #countStarted(threads: readonly number[], isEarly: (startNs: number) => boolean): number {
    return countBefore(threads.length, (at) => isEarly(this.#threads[threads[at]].header.startNs));
  }
}

/** The main threads of processes with this pid. */
export function processKey(pid: number): string {
  return `${pid}`;
}

/** `process`: index of the process. */
export function threadKey(process: number, threadId: number): string {
  return `${process} ${threadId}`;
}

/** Returns the first position from `at` on that is not taken, and shortens the way to it for later calls. */
function skipTaken(next: Map<number, number>, at: number): number {
  let free = at;
  for (let to = next.get(free); to !== undefined; to = next.get(free)) free = to;
  for (let passed = at; passed < free; ) {
    const to = next.get(passed)!;
    next.set(passed, free);
    passed = to;
  }
  return free;
}
