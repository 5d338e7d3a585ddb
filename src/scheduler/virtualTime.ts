// Virtual time: it passes only between steps, and skips waiting as long as nothing outside the thread depends on real time.

const { uptime } = process;
const { wait } = Atomics;

export function realMs(): number {
  return uptime() * 1000;
}

/** A step that reads the clock this often is waiting for it. */
const busyReadings = 100;
const busyReadingMs = 0.002;
const readingMs = 0.000002;
/** Virtual time may be this much ahead of real time, because the event loop can't wait for less. */
const toleranceMs = 1;

export class VirtualTime {
  /** Milliseconds since user code started. */
  nowMs = 0;
  /** If so, the coordinator of a cluster decides when time passes, and waiting is always skipped. */
  readonly isInLockstep: boolean;
  #readings = 0;
  #isReal = false;
  #readAtRealMs = 0;
  /** The virtual time up to which real time has passed too, and the real time at which that was known. */
  #waited = { untilMs: 0, atRealMs: 0, targetMs: 0 };

  constructor(isInLockstep = false) {
    this.isInLockstep = isInLockstep;
  }

  /** For the next run of a warm process, in which waiting has always been skipped. */
  restart(): void {
    this.nowMs = 0;
    this.#readings = 0;
  }

  /** The time for the program's clocks. Each reading is later than the previous one. */
  read(): number {
    if (this.#readings < busyReadings) this.#readings++;
    else this.nowMs += this.#isReal ? Math.min(toleranceMs, this.#takeElapsedMs()) : busyReadingMs;
    return this.nowMs + this.#readings * readingMs;
  }

  /** The thread does nothing for this time. */
  pause(ms: number): void {
    if (ms === 0) return;
    if (this.#isReal) wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
    this.advanceTo(this.nowMs + ms);
  }

  /** Never goes back, and always advances a little. In lockstep it doesn't, because the steps of a tracer would then change the run. */
  advanceTo(timeMs: number): void {
    if (this.isInLockstep) {
      if (timeMs > this.nowMs + busyReadings * readingMs) this.#readings = 0;
      this.nowMs = Math.max(this.nowMs, timeMs);
      return;
    }
    this.nowMs = Math.max(this.nowMs + 2 * busyReadings * readingMs, timeMs);
    this.#readings = 0;
    this.#waited.targetMs = this.nowMs;
  }

  /** From now on, waiting takes real time. Otherwise a timeout would expire before another process could answer. */
  stopSkipping(): void {
    if (this.#isReal || this.isInLockstep) return;
    this.#isReal = true;
    this.#waited = { untilMs: this.nowMs, atRealMs: realMs(), targetMs: this.nowMs };
  }

  /** Takes {@link stopSkipping} back, if only the loader of modules had to wait for another thread. */
  resumeSkipping(): void {
    this.#isReal = false;
  }

  get isSkipping(): boolean {
    return !this.#isReal;
  }

  /** Something has arrived from outside, so the time that the thread has waited for it has passed. */
  endWait(): void {
    if (this.#isReal) this.nowMs = Math.max(this.nowMs, this.#countWaiting());
  }

  /** An operation starts at `nowMs`, so the time that the thread has waited before does not count for it. */
  restartWait(): void {
    if (!this.#isReal) return;
    this.#waited.targetMs = this.nowMs;
    this.#countWaiting();
  }

  /** Returns how many real milliseconds must pass before virtual time may advance to `targetMs`. */
  waitFor(targetMs: number): number {
    if (!this.#isReal) return 0;
    const missingMs = targetMs - this.#countWaiting();
    this.#waited.targetMs = targetMs;
    return missingMs < toleranceMs ? 0 : missingMs;
  }

  #takeElapsedMs(): number {
    const previousMs = this.#readAtRealMs;
    this.#readAtRealMs = realMs();
    return this.#readAtRealMs - previousMs;
  }

  #countWaiting(): number {
    const waited = this.#waited;
    const atRealMs = realMs();
    waited.untilMs = Math.min(waited.untilMs + atRealMs - waited.atRealMs, Math.max(this.nowMs, waited.targetMs));
    waited.atRealMs = atRealMs;
    return waited.untilMs;
  }
}
