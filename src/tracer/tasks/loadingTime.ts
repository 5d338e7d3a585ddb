// Sums the time in which a thread has loaded modules. Loads are nested, so each moment counts only once.

// Captured at startup, because the program may replace them.
const { min, max } = Math;

interface Range {
  readonly startNs: number;
  readonly endNs: number;
}

export class LoadingTime {
  /** In order of time, and without overlaps. */
  #ranges: Range[] = [];

  /** A range is added when it ends, so it can only overlap the last ones. */
  add(startNs: number, endNs: number): void {
    const ranges = this.#ranges;
    let joined: Range = { startNs, endNs };
    while (ranges.length > 0 && ranges.at(-1)!.endNs >= joined.startNs) {
      const last = ranges.pop()!;
      joined = { startNs: min(joined.startNs, last.startNs), endNs: max(joined.endNs, last.endNs) };
    }
    ranges.push(joined);
  }

  since(fromNs: number): number {
    return this.#ranges.reduce((sum, { startNs, endNs }) => sum + max(0, endNs - max(startNs, fromNs)), 0);
  }

  clear(): void {
    if (this.#ranges.length > 0) this.#ranges = [];
  }
}
