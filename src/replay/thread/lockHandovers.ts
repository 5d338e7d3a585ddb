// Finds the generator that has released a lock for another one. With `await`, the promise of the request says that.

import type { Observation } from '../../model/facts/observations.ts';

interface Release {
  /** The end of the turn in which the lock was released; −1 while that turn lasts. */
  event: number;
  timeNs: number;
}

/** Generators are given by their ids, which stay the same when rows are removed. */
export class LockHandovers {
  /** By generator: the lock that it has asked for and not yet got. */
  readonly #wanted = new Map<number, number>();
  /** By generator and site. */
  readonly #held = new Map<string, number>();
  readonly #lastByLock = new Map<number, Release>();
  #ofTurn: Release | undefined;

  observe(id: number, observation: Observation): void {
    const key = `${id} ${observation.source}`;
    if (observation.kind === 'lockRequested' && observation.lock !== 0) {
      this.#wanted.set(id, observation.lock);
      this.#held.set(key, observation.lock);
    }
    if (observation.kind === 'lockGranted' || observation.kind === 'lockGrantedToCallback') this.#wanted.delete(id);
    if (observation.kind !== 'lockReleased' || !this.#held.has(key)) return;
    this.#ofTurn ??= { event: -1, timeNs: -1 };
    this.#lastByLock.set(this.#held.get(key)!, this.#ofTurn);
    this.#held.delete(key);
  }

  endTurn(event: number, timeNs: number): void {
    if (this.#ofTurn !== undefined) Object.assign(this.#ofTurn, { event, timeNs });
    this.#ofTurn = undefined;
  }

  /** The last release of the lock that a generator waits for. */
  releaseFor(id: number): Readonly<Release> | undefined {
    return this.#wanted.size === 0 ? undefined : this.#lastByLock.get(this.#wanted.get(id) ?? 0);
  }
}
