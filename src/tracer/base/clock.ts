// The clock: nanoseconds since the start of the run. Reuses its last reading where no time can have passed.

import { performance } from 'node:perf_hooks';

/**
 * Captured at startup, because the program may replace it, for example by fake timers. Uses the getter of `nodeTiming.duration`,
 * because `performance.now` also validates its receiver, which takes a tenth of its time.
 */
const fastElapsedMs: () => number =
  Object.getOwnPropertyDescriptor(performance.nodeTiming, 'duration')?.get ?? performance.now.bind(performance);

const { uptime } = process;

/** The same clock without JavaScript of Node.js, into which a debugger would step from every probe. Slower. */
export const nativeElapsedMs = (): number => uptime() * 1000;

/** Number of attempts to measure the offset between the two clocks. The most precise one is used. */
const alignmentRounds = 16;

/** The code that can have run since the last reading of the clock. */
export const ranSinceReading = {
  /** Code of the program. */
  program: 0,
  /** None: a coroutine or a reaction has just ended, and its promise is about to settle. */
  settling: 1,
  /** Only V8's switch from one microtask to the next, or the event loop waiting. */
  microtasks: 2,
  /** Only code that, according to the transformer, takes no measurable time before the next probe. */
  instant: 3,
  /** A coroutine has suspended or ended, and control returns to its caller or to V8. */
  returning: 4,
} as const;
type RanSinceReading = (typeof ranSinceReading)[keyof typeof ranSinceReading];

/** Maximum number of times that one reading is reused. Each reuse adds an error of less than 1 µs, rarely a few. */
const maxReuses = 16;

/**
 * `performance.now` costs half of `process.hrtime`, and both read the same monotonic clock, so a constant turns one
 * into the other. Reading the clock is the most expensive part of a record, so {@link now} reuses the last reading
 * ({@link time}) if {@link ran} shows that no time can have passed since.
 */
export class Clock {
  /** The last reading, in nanoseconds since the start of the run. */
  time = 0;
  ran: RanSinceReading = ranSinceReading.program;
  /** Changes with each reading, except those of {@link readForValue}. So it changes at the same places with and without `--variables`. */
  readings = 0;
  /** Maximum difference between {@link read} and `process.hrtime`. */
  readonly alignmentErrorNs: number;
  readonly #elapsedMs: () => number;
  #offset = 0;
  private reuses = 0;

  /** @param origin - `process.hrtime` at the start of the run, in nanoseconds; null if `elapsedMs` already counts from there */
  constructor(origin: bigint | null, elapsedMs: () => number = fastElapsedMs) {
    this.#elapsedMs = elapsedMs;
    let smallestSpread = origin === null ? 0 : Number.POSITIVE_INFINITY;
    for (let round = 0; origin !== null && round < alignmentRounds; round++) {
      const before = process.hrtime.bigint();
      const elapsed = elapsedMs();
      const spread = Number(process.hrtime.bigint() - before);
      if (spread >= smallestSpread) continue;
      smallestSpread = spread;
      this.#offset = Number(before - origin) + spread / 2 - elapsed * 1e6;
    }
    this.alignmentErrorNs = Math.ceil(smallestSpread / 2);
    this.read();
  }

  /** Reads the clock. Code of the program may run afterwards. */
  read(): number {
    this.ran = ranSinceReading.program;
    this.reuses = 0;
    this.readings++;
    this.time = this.#elapsedMs() * 1e6 + this.#offset;
    return this.time;
  }

  /** As {@link read}, for the record of a value. */
  readForValue(): void {
    this.read();
    this.readings--;
  }

  /** Runs work of the tracer between the program's callbacks, and restores the last reading: the program did not run. */
  keepingReading<T>(work: () => T): T {
    const { time, ran, readings } = this;
    const result = work();
    this.time = time;
    this.ran = ran;
    this.readings = readings;
    return result;
  }

  /** Converts a time of `performance.now`. */
  timeOf(elapsedMs: number): number {
    return elapsedMs * 1e6 + this.#offset;
  }

  /** Returns the current time. Reuses the last reading if only `harmless` code has run since. */
  now(harmless: RanSinceReading): number {
    if (this.ran !== harmless || ++this.reuses > maxReuses) this.read();
    return this.time;
  }
}
