// Learns whether an origin refuses requests because too many are in flight, and how many it accepts.
// A lower rate would not prevent such refusals, and would waste most of the capacity.

const firstProbeMs = 250;
const forgetAfterMs = 60_000;

export class Ceiling {
  /** Of the requests that were in flight at the last refusal, those that were not refused. */
  #accepted = Infinity;
  #refusedAtMs = -Infinity;
  #quietSinceMs = -Infinity;
  #probeMs = 0;
  /** Refusals in a row that came although the ceiling was kept. */
  #misses = 0;

  /** After a quiet time it climbs faster and faster, because the limit of the origin can change. */
  limitAt(nowMs: number): number {
    if (this.#accepted === Infinity) return Infinity;
    return this.#accepted + Math.floor(2 ** (Math.max(0, nowMs - this.#quietSinceMs) / this.#probeMs)) - 1;
  }

  /** Takes a refusal, and the pause that the origin demands. Returns whether the number in flight can be its reason. */
  explains(inFlight: number, startMs: number, nowMs: number, pauseMs: number): boolean {
    if (nowMs - this.#quietSinceMs > forgetAfterMs + 2 * this.#probeMs) this.#misses = this.#probeMs = 0;
    this.#quietSinceMs = nowMs + pauseMs;
    if (this.#misses >= 2) return false;
    if (startMs < this.#refusedAtMs) this.#accepted--;
    else {
      this.#misses = inFlight > this.#accepted || this.#accepted === Infinity ? 0 : this.#misses + 1;
      this.#accepted = inFlight - 1;
      this.#refusedAtMs = nowMs;
      // A probe that is refused costs a pause, so probes become rare.
      this.#probeMs = Math.min(Math.max(1000, 20 * pauseMs), 8 * this.#probeMs || firstProbeMs);
    }
    if (this.#accepted > 0 && this.#misses < 2) return true;
    [this.#accepted, this.#misses] = [Infinity, 2];
    return false;
  }
}
