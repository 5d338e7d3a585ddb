// Learns whether an origin refuses requests because too many are in flight, and how many it accepts.
// A lower rate would not prevent such refusals, and would waste most of the capacity.

const firstProbeMs = 250;
/** An estimate can be too high, because a request counts as in flight before it arrives and after it was answered. */
const maxMisses = { withPause: 3, withoutPause: 8 };

export class Ceiling {
  /** Of the requests that were in flight at the last refusal, those that were not refused. */
  #accepted = Infinity;
  /** The same for the refusal before. A real limit gives the same number each time. */
  #previous = Infinity;
  #refusedAtMs = -Infinity;
  #quietSinceMs = -Infinity;
  #probeMs = 0;
  /** Refusals in a row that came although the ceiling was kept, or gave another number. */
  #misses = 0;
  /** After too many misses, the rate is blamed until this time. */
  #idleUntilMs = 0;
  #idleMs = 15_000;

  get #isConfirmed(): boolean {
    return Math.abs(this.#accepted - this.#previous) <= 1 + this.#accepted / 10;
  }

  /** After a quiet time it climbs faster and faster, because the limit of the origin can change. */
  limitAt(nowMs: number): number {
    if (this.#accepted === Infinity) return Infinity;
    const probes = Math.max(0, nowMs - this.#quietSinceMs) / (this.#isConfirmed ? this.#probeMs : firstProbeMs);
    return this.#accepted + Math.floor(2 ** probes) - 1;
  }

  isExceededBy(inFlight: number): boolean {
    return inFlight > this.#accepted;
  }

  /** Takes a refusal, and the pause that the origin demands. Returns whether the number in flight can be its reason. */
  explains(inFlight: number, startMs: number, nowMs: number, pauseMs: number): boolean {
    if (nowMs < this.#idleUntilMs) return false;
    this.#quietSinceMs = nowMs + pauseMs;
    if (startMs < this.#refusedAtMs) this.#accepted--;
    else {
      const wasProbe = inFlight > this.#accepted && (this.#isConfirmed || this.#previous === Infinity);
      this.#misses = wasProbe || this.#accepted === Infinity ? 0 : this.#misses + 1;
      this.#previous = this.#accepted;
      this.#accepted = inFlight - 1;
      this.#refusedAtMs = nowMs;
      // A probe that is refused costs a pause, so probes become rare.
      this.#probeMs = Math.min(Math.max(1000, 20 * pauseMs), 8 * this.#probeMs || firstProbeMs);
    }
    if (this.#accepted > 0 && this.#misses < maxMisses[pauseMs > 0 ? 'withPause' : 'withoutPause']) return true;
    this.#idleMs *= 2;
    [this.#accepted, this.#probeMs, this.#idleUntilMs] = [Infinity, 0, this.#quietSinceMs + this.#idleMs];
    return false;
  }
}
