// Knows for which request, job or test the running code works. Level `watch` records that for each call. Level `full` records each task's
// creator instead, and asks here only to whom an error belongs.

import type { Recorder } from '../recording/recorder.ts';
import { createContext, currentAsyncId, isInOwnContext } from './asyncResources.ts';

export class CurrentActivity {
  /** Undefined if the async context needs hooks, as in Node.js 22. Only the callback in which a request arrives is then known. */
  readonly #context = createContext();
  /** The last activity that has started. */
  #lastId = 0;
  /** The callback in which it has, or a later one that is known to keep its context. */
  #ownCallback = 0;
  /** The last activity that has started without a record. */
  lastOmittedId = 0;

  get followsContext(): boolean {
    return this.#context !== undefined;
  }

  /** Node.js restores the earlier context when the running callback ends, so the next request of a connection does not inherit this one. */
  enter(id: number): void {
    this.#lastId = id;
    this.#ownCallback = currentAsyncId();
    this.#context?.enter(id);
  }

  /** A library has called a handler, and continues with its own work. `outerId`: the {@link contextId} before that call. */
  leave(outerId: number): void {
    this.#ownCallback = 0;
    this.#context?.enter(outerId);
  }

  /** As {@link idOfCall}, for the running code. */
  get ownId(): number {
    return this.idOfCall(currentAsyncId());
  }

  /** As {@link ownId}, but 0 in a callback that may serve others too, whose context stays as it is. */
  get certainId(): number {
    const callback = currentAsyncId();
    const isOwn = callback === 0 || callback === this.#ownCallback || isInOwnContext();
    return isOwn ? Math.max(0, this.contextId) : 0;
  }

  /** What the async context says. 0 or less if there is none, or it is unknown. */
  get contextId(): number {
    if (this.#lastId === 0) return 0;
    if (this.#context !== undefined) return this.#context.read() ?? 0;
    // All microtasks have the async id 0.
    return this.#ownCallback !== 0 && this.#ownCallback === currentAsyncId() ? this.#lastId : 0;
  }

  /**
   * For a call that starts. A socket or port has the context of the request that opened it, and so do its ticks, but it may serve other
   * requests too. The id is negative in such a callback, and in all that follows from the call.
   * @param callback - the current async id
   */
  idOfCall(callback: number): number {
    const id = this.contextId;
    if (id <= 0) return id;
    if (callback === 0 || callback === this.#ownCallback) return id;
    if (isInOwnContext()) {
      this.#ownCallback = callback;
      return id;
    }
    this.markShared();
    return -id;
  }

  /** The running callback may serve other requests too. Without this, a timer or promise that it starts would look like the opener's own. */
  markShared(): void {
    const id = this.contextId;
    if (id > 0) this.#context?.enter(-id);
  }
}

export const currentActivity: CurrentActivity = new CurrentActivity();

/** From here on, the running code works for the activity with this id. At level `full`, the record of its start says so, if it has one. */
export function claim(recorder: Recorder, id: number, hasStartRecord: boolean): void {
  currentActivity.enter(id);
  if (!hasStartRecord) currentActivity.lastOmittedId = id;
  if (recorder.hasFullDetail && !hasStartRecord) recorder.observe('claim', 0, { activity: id, claim: 'start' });
}
