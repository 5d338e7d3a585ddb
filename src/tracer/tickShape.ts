// Keeps V8 from forgetting the shape of the objects that `process.nextTick` creates, several times for each HTTP request.
//
// The tracer's memory makes V8 shrink the heap of a small server when it is idle. If no such object exists then, their shape is
// collected, and V8 creates all later ones on a slow path, because their literal has computed keys. That adds 20% to a request.

// Captured at startup, because the program may replace it.
const { ownKeys } = Reflect;

export class TickShape {
  /** Refers to nothing of the program. */
  #copy: object | undefined;

  /** `tick`: a resource of type `TickObject`. Only the first call has an effect. */
  keep(tick: object): void {
    this.#copy ??= copyShape(tick);
  }
}

/** The same literal as in Node.js, which therefore has the same shape. */
function copyShape(tick: object): object {
  const keys = ownKeys(tick);
  return { [keys[2]!]: 1, [keys[3]!]: 1, [keys[4]!]: undefined, callback: () => {}, args: undefined };
}
