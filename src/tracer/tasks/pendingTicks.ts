// Tracks the async ids of process.nextTick callbacks that have not run yet.

const capacity = 1024;

/**
 * A ring buffer, because Node.js runs the callbacks in the order in which they were queued, and all of them before the event
 * loop continues. Ids beyond its capacity are not tracked.
 */
export class PendingTicks {
  readonly #ids = new Float64Array(capacity);
  #first = 0;
  #count = 0;

  /** @returns whether `asyncId` is tracked; false if the buffer is full */
  add(asyncId: number): boolean {
    if (this.#count === capacity) return false;
    this.#ids[(this.#first + this.#count++) % capacity] = asyncId;
    return true;
  }

  clear(): void {
    this.#count = 0;
  }

  /** Removes `asyncId` if it is the next one to run. @returns whether it was */
  take(asyncId: number): boolean {
    if (this.#count === 0 || this.#ids[this.#first] !== asyncId) return false;
    this.#first = (this.#first + 1) % capacity;
    this.#count--;
    return true;
  }
}
