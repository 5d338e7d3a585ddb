// Follows the callbacks of `process.nextTick`: which have not run yet, and the shape of their objects.

import { guarded } from '../base/guard.ts';

const capacity = 1024;

// Captured at startup, because the program may replace it.
const { ownKeys } = Reflect;
/** A program without ticks pays for the hook that waits for one only this many times. */
const maxResourcesBeforeTick = 10_000;

/** Refers to nothing of the program. */
let copy: object | undefined;

/**
 * A ring buffer, because Node.js runs the callbacks in the order in which they were queued, and all of them before the event
 * loop continues. Ids beyond its capacity are not tracked.
 */
export class PendingTicks {
  readonly #ids = new Float64Array(capacity);
  private first = 0;
  private count = 0;

  /** @returns whether `asyncId` is tracked; false if the buffer is full */
  add(asyncId: number): boolean {
    if (this.count === capacity) return false;
    this.#ids[(this.first + this.count++) % capacity] = asyncId;
    return true;
  }

  clear(): void {
    this.count = 0;
  }

  /** Removes `asyncId` if it is the next one to run. @returns whether it was */
  take(asyncId: number): boolean {
    if (this.count === 0 || this.#ids[this.first] !== asyncId) return false;
    this.first = (this.first + 1) % capacity;
    this.count--;
    return true;
  }
}

/**
 * Keeps V8 from forgetting the shape of the objects that `process.nextTick` creates, several times for each HTTP request.
 *
 * The tracer's memory makes V8 shrink the heap of a small server when it is idle. If no such object exists then, their shape is
 * collected, and V8 creates all later ones on a slow path, because their literal has computed keys. That adds 20% to a request.
 * `tick`: a resource of type `TickObject`. Only the first call has an effect.
 */
export function keepTickShape(tick: object): void {
  if (copy !== undefined) return;
  const keys = ownKeys(tick);
  // The same literal as in Node.js, which therefore has the same shape.
  copy = { [keys[2]!]: 1, [keys[3]!]: 1, [keys[4]!]: undefined, callback: () => {}, args: undefined };
}

/** The `init` callback of an async hook that only waits for the first tick. `stop` disables that hook. */
export function createTickWaiter(stop: () => void): (asyncId: number, type: string, trigger: number, resource: object) => void {
  let remaining = maxResourcesBeforeTick;
  return (_asyncId, type, _trigger, resource) =>
    guarded('callbacks', () => {
      if (type === 'TickObject') keepTickShape(resource);
      if (copy !== undefined || --remaining === 0) stop();
    });
}
