// Finds the members of a `Promise.all` that has no probe. The causes of its settle lead only to the last one.
//
// V8 creates the promises of a combinator in one run: its own, and then a reaction for each member. A member that is no promise gets a
// wrapper first.
//
//     all   reaction(a)   reaction(b)   wrapper   reaction(wrapper)   reaction(all)

import type { ThreadTasks } from './threadTasks.ts';

export class Joins {
  /** By the reaction of the last member: those of the others that have run. */
  readonly byTask: Map<number, readonly number[]> = new Map();
  readonly #thread: ThreadTasks;

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
  }

  /** To be called after a promise has settled in the reaction of the promise `reaction`. */
  onSettle(promise: number, reaction: number): void {
    const { parent, creator, owner } = this.#thread.promises;
    if (promise <= 0 || reaction <= promise || parent[promise] !== 0 || creator[reaction] !== creator[promise]) return;
    const end = this.#endOfRun(promise);
    if (end <= reaction || end - promise <= 2) return;

    const others: number[] = [];
    for (let row = promise + 1; row < end; row++) if (row !== reaction && parent[row] !== 0 && owner[row] >= 0) others.push(owner[row]);
    if (others.length > 0) this.byTask.set(owner[reaction], others);
  }

  #endOfRun(promise: number): number {
    const { parent, creator, length } = this.#thread.promises;
    let row = promise + 1;
    for (; row < length && creator[row] === creator[promise] && parent[row] !== promise; row++) {
      const isReaction = parent[row] !== 0 && (parent[row] < promise || parent[parent[row]] === 0);
      const isWrapper = parent[row] === 0 && parent[row + 1] === row;
      if (!isReaction && !isWrapper) break;
    }
    return row;
  }
}
