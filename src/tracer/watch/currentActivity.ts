// Knows at level `watch` for which request or test the running code works. Level `full` needs none of this: it records each task's creator.

import { createContext, currentAsyncId } from '../tasks/asyncResources.ts';

export class CurrentActivity {
  /** Undefined if the async context needs hooks, as in Node.js 22. Only the callback in which a request arrives is then known. */
  readonly #context = createContext();
  /** The last activity that has started, and its callback. */
  #lastId = 0;
  #asyncId = 0;

  get followsContext(): boolean {
    return this.#context !== undefined;
  }

  /** Node.js restores the earlier context when the running callback ends, so the next request of a connection does not inherit this one. */
  enter(id: number): void {
    this.#lastId = id;
    if (this.#context === undefined) this.#asyncId = currentAsyncId();
    else this.#context.enter(id);
  }

  /** The rest of the running callback works for no known activity. */
  leave(): void {
    if (this.id !== 0) this.#context?.enter(0);
  }

  /** 0 if there is none, or it is unknown. */
  get id(): number {
    if (this.#lastId === 0) return 0;
    if (this.#context !== undefined) return this.#context.read() ?? 0;
    // All microtasks have the id 0.
    return this.#asyncId !== 0 && this.#asyncId === currentAsyncId() ? this.#lastId : 0;
  }
}
