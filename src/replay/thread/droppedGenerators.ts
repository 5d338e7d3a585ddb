// Ends the generators that a library has presumably dropped, as Effect does after a failure or an interruption.
//
//   handle   [yield* find(id).pipe(orElse(…))]·················[resumes]
//   find                                      [yield* fail()]··×            its caller has gone on without it
//
// The same holds when the promise of `runPromise(handle)` settles. The outcome is unknown, and a task goes on if it is resumed after all.

import { outcomeCode, reasonCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import type { ThreadTasks } from './threadTasks.ts';

export class DroppedGenerators {
  readonly #thread: ThreadTasks;
  /** By the id of a generator: those that its current `yield*` has started. */
  readonly #callees = new Map<number, number[]>();
  /** By pending promise: the generator that it stands for. */
  byPromise: Map<number, number> = new Map();

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
  }

  replaceRows({ task, promise, parent }: RowReplacer): void {
    for (const [id, callees] of this.#callees)
      this.#callees.set(
        id,
        callees.map(parent).filter((callee) => callee >= 0),
      );
    this.byPromise = new Map(Array.from(this.byPromise, ([result, own]) => [promise(result), task(own)]));
  }

  addCallee(caller: number, callee: number): void {
    entryOf(this.#callees, this.#thread.tasks.id[caller], () => []).push(callee);
  }

  /** To be called before the task wakes. */
  resume(task: number): void {
    const { tasks, waits } = this.#thread;
    if (this.#thread.reopen(task) >= 0) {
      const wait = tasks.openWait[task];
      waits.reason[wait] = reasonCode.await;
      waits.source[wait] = waits.source[waits.previous[wait]] ?? 0;
    }
    if (this.#callees.size > 0) this.#drop(this.#takeCallees(task));
  }

  settle(promise: number): void {
    const task = this.byPromise.size === 0 ? undefined : this.byPromise.get(promise);
    if (task !== undefined && this.byPromise.delete(promise)) this.#drop([task]);
  }

  #takeCallees(task: number): number[] {
    const id = this.#thread.tasks.id[task];
    const callees = this.#callees.get(id) ?? [];
    this.#callees.delete(id);
    return callees;
  }

  #drop(queue: number[]): void {
    for (const task of queue) {
      if (this.#thread.tasks.openWait[task] < 0) continue;
      this.#thread.finish(task, outcomeCode.unknown);
      for (const callee of this.#takeCallees(task)) queue.push(callee);
    }
  }
}
