// Collects the locations that the running step reads and writes. watchAccesses.ts defines the terms of this folder.

import { type Footprint, type Location, type Uses, wholeOwner } from '../../model/schedule/choices.ts';
import { hashText } from '../../model/schedule/random.ts';

/** The parts of the world that steps share. `resolvers` stands for all functions that settle a promise that is not known. */
export type WorldPart = 'output' | 'files' | 'folders' | 'timers' | 'resolvers' | 'databases' | `descriptor ${number}` | `waking ${string}`;

/** A write that may have changed the value. `bornAt` is the step that created its owner, or 0. */
export interface Change {
  readonly location: Location;
  readonly bornAt: number;
}

class UseList {
  /** Both maps have the text of a location as their key. */
  readonly reads = new Map<string, Location>();
  readonly writes = new Map<string, Location>();
  isComplete = true;

  add(location: Location, isWrite: boolean): void {
    (isWrite ? this.writes : this.reads).set(location.join(), location);
  }
}

export class Footprints {
  /** The number of owners so far. */
  owners = 0;
  /** Counts the steps. The code before the first choice is step 0, and needs no footprint. */
  step = 0;
  /** Once code has run that is not understood, it can act in any later step without being seen. */
  isUnderstood = true;
  readonly #numbers = new WeakMap<object, number>();
  readonly #births = new WeakMap<object, number>();
  readonly #onNotUnderstood: () => void;
  #own = new UseList();
  /** The uses of the continuation of a join, while it runs. */
  #continuation: UseList | undefined;
  #changes = new Map<string, Change>();

  constructor(onNotUnderstood: () => void) {
    this.#onNotUnderstood = onNotUnderstood;
  }

  get changes(): readonly Change[] {
    return [...this.#changes.values()];
  }

  /** Call this for an owner that was just created. */
  addOwner(owner: object): void {
    if (this.#numbers.has(owner)) return;
    this.#numbers.set(owner, ++this.owners);
    this.#births.set(owner, this.step);
  }

  /**
   * Presumes that an object which was not seen before is new, as a result usually is. Only the comparison of the iterations of a loop
   * relies on that.
   */
  noteBirth(owner: object): void {
    if (!this.#numbers.has(owner)) this.#births.set(owner, this.step);
  }

  numberOf(owner: object): number {
    if (!this.#numbers.has(owner)) this.#numbers.set(owner, -++this.owners);
    return this.#numbers.get(owner)!;
  }

  findNumber(value: unknown): number | undefined {
    return this.#numbers.get(value as object);
  }

  birthOf(owner: object): number {
    return this.#births.get(owner) ?? 0;
  }

  /**
   * Records a read or a write. Without a key, it concerns the whole owner. `isChange` is false for a write that is known to keep the
   * value.
   */
  access(owner: object, key: PropertyKey | undefined, isWrite: boolean, isChange: boolean = isWrite): void {
    if (this.step === 0) return;
    const location: Location = [this.numberOf(owner), key === undefined ? wholeOwner : hashOf(key)];
    this.#current.add(location, isWrite);
    if (isChange) this.#changes.set(location.join(), { location, bornAt: this.birthOf(owner) });
  }

  /** Records a change of a field whose write was recorded before its new value was known. */
  noteChange(owner: object, key: PropertyKey | undefined): void {
    const location: Location = [this.numberOf(owner), key === undefined ? wholeOwner : hashOf(key)];
    this.#changes.set(location.join(), { location, bornAt: this.birthOf(owner) });
  }

  accessWorld(part: WorldPart, isWrite: boolean): void {
    this.#accessNamed([0, hashOf(part)], isWrite);
  }

  /** Records a read or a write of a folder. Without an entry, it concerns all entries. */
  accessFolder(folder: string, entry: string | undefined, isWrite: boolean): void {
    this.#accessNamed([hashOf(folder).toString(36), entry === undefined ? wholeOwner : hashOf(entry)], isWrite);
  }

  /** Adds to the step's own uses after its end. These writes don't count as changes. */
  addOwnUses(reads: readonly Location[], writes: readonly WorldPart[]): void {
    for (const location of reads) this.#own.add(location, false);
    for (const part of writes) this.#own.add([0, hashOf(part)], true);
  }

  /** Makes the running step conflict with every step. Unlike {@link giveUp}, this does not affect later steps. */
  accessAll(): void {
    this.#current.isComplete = false;
  }

  giveUp(): void {
    if (this.isUnderstood) this.#onNotUnderstood();
    this.isUnderstood = false;
    this.accessAll();
  }

  startStep(): void {
    this.step++;
    this.#own = new UseList();
    this.#own.isComplete = this.isUnderstood;
    this.#continuation = undefined;
    this.#changes = new Map();
  }

  startContinuation(): void {
    this.#continuation ??= new UseList();
  }

  /** Returns the step's own uses, and the uses of the continuation if the step ran one. */
  parts(): { readonly own: Uses; readonly continuation: Uses | undefined } {
    return { own: usesOf([this.#own]), continuation: this.#continuation && usesOf([this.#continuation]) };
  }

  current(): Footprint {
    return usesOf(this.#continuation === undefined ? [this.#own] : [this.#own, this.#continuation]);
  }

  get #current(): UseList {
    return this.#continuation ?? this.#own;
  }

  #accessNamed(location: Location, isWrite: boolean): void {
    if (this.step === 0) return;
    this.#current.add(location, isWrite);
    if (isWrite) this.#changes.set(location.join(), { location, bornAt: 0 });
  }
}

function usesOf(lists: readonly UseList[]): Uses {
  return {
    reads: lists.flatMap(({ reads }) => [...reads.values()]),
    writes: lists.flatMap(({ writes }) => [...writes.values()]),
    extent: lists.every(({ isComplete }) => isComplete) ? 'listed' : 'unknown',
  };
}

/** A key can be data of the program, which is not to be logged. Two keys with one hash only conflict more often. */
function hashOf(key: PropertyKey): number {
  return hashText(String(key)) || 1;
}
