// Follows the coroutines of code that was instrumented for a debugger, to find out when and how they end.

import { util } from '../../base/nodeUtil.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { PromiseHooks } from '../../tasks/promiseHooks.ts';
import type { Probes } from '../probes/probes.ts';

interface Task {
  readonly site: number;
  /** By cleanup: the value of the `return` that waits for its end. See src/transform/cleanups.ts. */
  returns?: Map<number, unknown>;
  /** Number of `yield` expressions that have not resumed normally. */
  openYields: number;
}

export class DebuggedTasks {
  readonly #probes: Probes;
  readonly #recorder: Recorder;
  /** The coroutines that have not ended, by id. */
  readonly #tasks = new Map<number, Task>();
  /** Ids of those on the stack, innermost last. */
  readonly #running: number[] = [];
  readonly #owners = new WeakMap<object, number>();
  #lastPromise: object | undefined;

  constructor(probes: Probes, recorder: Recorder) {
    this.#probes = probes;
    this.#recorder = recorder;
  }

  /** Not a second set of hooks: Node.js would call both from a function of its own, into which a debugger steps. */
  extendHooks(hooks: PromiseHooks): PromiseHooks {
    return {
      ...hooks,
      init: (promise, parent) => {
        this.#lastPromise = promise;
        hooks.init(promise, parent);
      },
      settled: (promise) => {
        if (promise === this.#lastPromise) this.#lastPromise = undefined;
        this.abort(this.#owners.get(promise) ?? 0);
        hooks.settled(promise);
      },
    };
  }

  /** Id of the innermost coroutine that runs; 0 if there is none. */
  get current(): number {
    return this.#running.at(-1) ?? 0;
  }

  /** O(coroutines that have not ended). */
  isAnotherCallWaiting(): boolean {
    const site = this.#tasks.get(this.current)?.site;
    return Array.from(this.#tasks).some(([id, task]) => task.site === site && !this.#running.includes(id));
  }

  /** @param ownsLastPromise - whether the newest promise is that of the coroutine */
  enter(site: number, ownsLastPromise: boolean): number {
    const id = this.#probes.e(site);
    if (ownsLastPromise && this.#lastPromise !== undefined) this.#owners.set(this.#lastPromise, id);
    this.start(id, site);
    return id;
  }

  start(id: number, site: number): void {
    this.#tasks.set(id, { site, openYields: 0 });
    this.#running.push(id);
  }

  resume(id: number): void {
    if (this.#tasks.has(id) && this.current !== id) this.#running.push(id);
  }

  suspend(id: number): void {
    if (this.current === id) this.#running.pop();
  }

  countYields(id: number, change: number): void {
    const task = this.#tasks.get(id);
    if (task !== undefined) task.openYields += change;
  }

  /** The coroutine returns `value` after the cleanup; immediately if that is 0. */
  returnAfter(id: number, cleanup: number, value: unknown): void {
    const task = this.#tasks.get(id);
    if (task === undefined) return;
    if (cleanup === 0) {
      this.#probes.t(id, value);
      this.#exit(id);
      return;
    }
    task.returns ??= new Map();
    task.returns.set(cleanup, value);
  }

  /** Forgets a `return` that the same cleanup has cancelled in an earlier iteration of a loop. */
  beginCleanup(id: number, cleanup: number): void {
    this.#tasks.get(id)?.returns?.delete(cleanup);
  }

  endCleanup(id: number, cleanup: number, outer: number): void {
    const returns = this.#tasks.get(id)?.returns;
    if (returns?.has(cleanup)) this.returnAfter(id, outer, returns.get(cleanup));
  }

  /** A generator awaits what it returns. No probe can see whether that throws, so a promise counts like an open `yield`. */
  returnFromGenerator(id: number, cleanup: number, value: unknown): void {
    if (util.types.isPromise(value)) this.countYields(id, 1);
    else this.returnAfter(id, cleanup, undefined);
  }

  /** Ends a coroutine unless it has returned. It has thrown, except that a generator may also have been closed at a `yield`. */
  abort(id: number): void {
    const task = this.#tasks.get(id);
    if (task === undefined) return;
    if (task.openYields === 0) this.#probes.c(id);
    // Promise id 0 makes the outcome unknown.
    else this.#recorder.begin().returnPromise(id, 0);
    this.#exit(id);
  }

  #exit(id: number): void {
    this.end(id);
    this.#probes.x(id);
  }

  end(id: number): void {
    this.suspend(id);
    this.#tasks.delete(id);
  }
}
