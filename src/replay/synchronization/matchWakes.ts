// Matches sleeps in `Atomics.wait` with the `Atomics.notify` calls that ended them, if only one assignment is possible.
//
//   sleep    s1 ├────────────┤            A sleep that was woken has exactly one notify, which overlaps it in time. A notify that
//            s2     ├─────────────────┤   woke n threads has exactly n sleeps.
//   notify           n1 ├┤      n2 ├┤     Here, only n1 can have ended s1. Since n1 woke one thread, n2 ended s2.

import { countBefore } from '../../model/binarySearch.ts';

export interface SleepWindow {
  readonly startNs: number;
  readonly endNs: number;
  /** Whether it certainly ended because of a notify, and not because of a timeout. */
  readonly isWoken: boolean;
}

export interface NotifyWindow {
  readonly startNs: number;
  readonly endNs: number;
  readonly woken: number;
}

/** Maximum number of notifies per sleep. A sleep with more candidates is not matched. */
const maxCandidates = 64;
/** Maximum number of pairs of sleeps and notifies that are compared. Sleeps after that are not matched. Takes less than a second. */
const maxCompared = 10_000_000;

export interface WakeMatches {
  /** By sleep: the notify that ended it; −1 if it is unknown. */
  readonly notifyOf: Int32Array;
  /** By sleep: whether several notifies are possible. */
  readonly isAmbiguous: readonly boolean[];
  /** By notify: number of threads that it woke and whose sleeps are unknown. */
  readonly missing: Int32Array;
}

/** `mayMatch`: returns false if the sleep and the notify are known to use different memory. O(sleeps × candidates). */
export function matchWakes(
  sleeps: readonly SleepWindow[],
  notifies: readonly NotifyWindow[],
  mayMatch: (sleep: number, notify: number) => boolean,
): WakeMatches {
  const matching = new WakeMatching(sleeps, notifies, mayMatch);
  matching.run();
  return matching.result();
}

class WakeMatching {
  readonly #sleeps: readonly SleepWindow[];
  readonly #notifies: readonly NotifyWindow[];
  readonly #notifyOf: Int32Array;
  readonly #missing: Int32Array;
  /** By sleep: the possible notifies; undefined if there are more than {@link maxCandidates}. */
  readonly #candidates: (Set<number> | undefined)[] = [];
  /** By notify: the possible sleeps. */
  readonly #sleepers: Set<number>[];
  /** By notify: whether {@link #sleepers} may be incomplete, because a sleep has too many candidates. */
  readonly #isCrowded: boolean[];
  /** Sleeps and notifies whose candidates have changed. */
  readonly #changedSleeps: number[] = [];
  readonly #changedNotifies: number[] = [];

  constructor(sleeps: readonly SleepWindow[], notifies: readonly NotifyWindow[], mayMatch: (sleep: number, notify: number) => boolean) {
    this.#sleeps = sleeps;
    this.#notifies = notifies;
    this.#notifyOf = new Int32Array(sleeps.length).fill(-1);
    this.#missing = Int32Array.from(notifies, ({ woken }) => woken);
    this.#sleepers = notifies.map(() => new Set());
    this.#isCrowded = notifies.map(() => false);
    this.#listCandidates(mayMatch);
  }

  #listCandidates(mayMatch: (sleep: number, notify: number) => boolean): void {
    const order = this.#notifies.map((_, index) => index).sort((a, b) => this.#notifies[a].startNs - this.#notifies[b].startNs);
    const longest = this.#notifies.reduce((most, { startNs, endNs }) => Math.max(most, endNs - startNs), 0);
    /** Position in `order` of the first notify whose list of sleeps is incomplete. */
    let crowdedFrom = Number.POSITIVE_INFINITY;
    let compared = 0;
    this.#sleeps.forEach(({ startNs, endNs }, sleep) => {
      const possible: number[] = [];
      const first = this.#firstFrom(order, startNs - longest);
      for (let at = first; at < order.length && possible.length <= maxCandidates && compared <= maxCompared; at++, compared++) {
        const notify = order[at];
        if (this.#notifies[notify].startNs > endNs) break;
        if (this.#notifies[notify].endNs >= startNs && mayMatch(sleep, notify)) possible.push(notify);
      }
      if (possible.length > maxCandidates || compared > maxCompared) {
        crowdedFrom = Math.min(crowdedFrom, first);
        this.#candidates.push(undefined);
        return;
      }
      this.#candidates.push(new Set(possible));
      for (const notify of possible) this.#sleepers[notify].add(sleep);
    });
    for (let at = crowdedFrom; at < order.length; at++) this.#isCrowded[order[at]] = true;
  }

  /** Returns the position in `order` of the first notify that starts at `timeNs` or later. O(log notifies). */
  #firstFrom(order: readonly number[], timeNs: number): number {
    return countBefore(order.length, (position) => this.#notifies[order[position]].startNs < timeNs);
  }

  run(): void {
    for (let sleep = 0; sleep < this.#sleeps.length; sleep++) this.#changedSleeps.push(sleep);
    for (let notify = 0; notify < this.#notifies.length; notify++) this.#changedNotifies.push(notify);
    while (this.#changedNotifies.length + this.#changedSleeps.length > 0) {
      if (this.#changedNotifies.length > 0) this.#tryNotify(this.#changedNotifies.pop()!);
      else this.#trySleep(this.#changedSleeps.pop()!);
    }
  }

  /** Matches a sleep that has only one possible notify. */
  #trySleep(sleep: number): void {
    const candidates = this.#candidates[sleep];
    if (candidates?.size !== 1 || this.#notifyOf[sleep] >= 0 || !this.#sleeps[sleep].isWoken) return;
    for (const notify of candidates) this.#assign(sleep, notify);
  }

  /** Matches a notify that woke as many threads as it has possible sleeps. */
  #tryNotify(notify: number): void {
    const sleepers = this.#sleepers[notify];
    if (this.#missing[notify] === 0 || this.#isCrowded[notify] || sleepers.size !== this.#missing[notify]) return;
    for (const sleep of [...sleepers]) this.#assign(sleep, notify);
  }

  #assign(sleep: number, notify: number): void {
    if (this.#missing[notify] === 0 || this.#notifyOf[sleep] >= 0) return;
    this.#notifyOf[sleep] = notify;
    this.#missing[notify]--;
    this.#sleepers[notify].delete(sleep);
    for (const other of this.#candidates[sleep] ?? []) {
      if (other === notify) continue;
      this.#sleepers[other].delete(sleep);
      this.#changedNotifies.push(other);
    }
    this.#candidates[sleep] = new Set([notify]);
    if (this.#missing[notify] > 0) {
      this.#changedNotifies.push(notify);
      return;
    }
    for (const other of this.#sleepers[notify]) {
      this.#candidates[other]?.delete(notify);
      this.#changedSleeps.push(other);
    }
    this.#sleepers[notify].clear();
  }

  result(): WakeMatches {
    return {
      notifyOf: this.#notifyOf,
      isAmbiguous: this.#candidates.map((candidates, sleep) => this.#notifyOf[sleep] < 0 && candidates?.size !== 0),
      missing: this.#missing,
    };
  }
}
