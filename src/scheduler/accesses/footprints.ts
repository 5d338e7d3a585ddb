// Collects the locations that the running step reads and writes. See model/schedule/choices.ts.

import { type Footprint, type Location, wholeOwner } from '../../model/schedule/choices.ts';
import { hashText } from '../../model/schedule/random.ts';

/** The parts of the world that steps share. `resolvers` stands for all functions that settle a promise that is not known. */
export type WorldPart = 'output' | 'files' | 'timers' | 'resolvers' | `descriptor ${number}`;

export class Footprints {
  /** The number of owners so far. */
  owners = 0;
  /** Counts the steps. The code before the first choice is step 0, and needs no footprint. */
  step = 0;
  /** Once code has run that is not understood, it can act in any later step without being seen. */
  isUnderstood = true;
  readonly #numbers = new WeakMap<object, number>();
  /** By the text of a location. */
  readonly #reads = new Map<string, Location>();
  readonly #writes = new Map<string, Location>();
  readonly #onNotUnderstood: () => void;
  #isComplete = true;

  constructor(onNotUnderstood: () => void) {
    this.#onNotUnderstood = onNotUnderstood;
  }

  /** For an owner that has just been created. */
  addOwner(owner: object): void {
    if (!this.#numbers.has(owner)) this.#numbers.set(owner, ++this.owners);
  }

  numberOf(owner: object): number {
    if (!this.#numbers.has(owner)) this.#numbers.set(owner, -++this.owners);
    return this.#numbers.get(owner)!;
  }

  /** Without a key, it concerns the whole owner. */
  access(owner: object, key: PropertyKey | undefined, isWrite: boolean): void {
    if (this.step > 0) this.#add([this.numberOf(owner), key === undefined ? wholeOwner : hashOf(key)], isWrite);
  }

  accessWorld(part: WorldPart, isWrite: boolean): void {
    if (this.step > 0) this.#add([0, hashOf(part)], isWrite);
  }

  /** The running step may use anything, but leaves nothing behind that could. */
  accessAll(): void {
    this.#isComplete = false;
  }

  giveUp(): void {
    if (this.isUnderstood) this.#onNotUnderstood();
    this.isUnderstood = false;
  }

  startStep(): void {
    this.step++;
    this.#reads.clear();
    this.#writes.clear();
    this.#isComplete = true;
  }

  current(): Footprint {
    const extent = this.#isComplete && this.isUnderstood ? 'listed' : 'unknown';
    return { reads: [...this.#reads.values()], writes: [...this.#writes.values()], extent };
  }

  #add(location: Location, isWrite: boolean): void {
    (isWrite ? this.#writes : this.#reads).set(`${location[0]} ${location[1]}`, location);
  }
}

/** A key can be data of the program, which is not to be logged. Two keys with one hash only conflict more often. */
function hashOf(key: PropertyKey): number {
  return hashText(String(key)) || 1;
}
