// Long computations that their caller can pause, for example to answer other requests.

/** Yields wherever it can be paused. */
export type Pausable<Result> = Generator<void, Result, void>;

export class Computation<Result> {
  readonly #start: () => Pausable<Result>;
  #paused: Pausable<Result> | undefined;
  #last: IteratorResult<void, Result> | undefined;

  constructor(start: () => Pausable<Result>) {
    this.#start = start;
  }

  /** Runs until the next pause, and returns whether there is more to do. After an error, it starts again. */
  advance(): boolean {
    if (this.#last?.done) return false;
    const running = this.#paused ?? this.#start();
    this.#paused = undefined;
    this.#last = running.next();
    this.#paused = running;
    return !this.#last.done;
  }

  finish(): Result {
    while (!this.#last?.done) this.advance();
    return this.#last.value;
  }
}

export function withoutPauses<Result>(work: Pausable<Result>): Result {
  return new Computation(() => work).finish();
}
