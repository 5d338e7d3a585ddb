// Finds the resource of each object, and reads the states of all watched resources shortly after each turn of the event loop.
//
// So a state that passes quickly costs no record, and the trace is up to date when a signal ends the process.

import type { Budget } from '../base/budget.ts';
import { guarded } from '../base/guard.ts';
import { SafeWeakMap, SafeWeakRef } from '../base/intrinsics.ts';
import { refuse } from '../base/refusals.ts';
import { requireStack } from '../base/stackOverflow.ts';
import { type Moment, nextId, Resource, type Watch } from './resource.ts';

/** Resources that have ended make room. */
const maxWatched = 12_000;
/** Reading so many takes about 0.1 ms. New and touched resources are always read, and the others take turns. */
const maxReadsPerTurn = 400;
const minSweepInterval = 256;
/** At most so many subjects are held for a use between two readings. This limits the memory that a long callback can tie up. */
const maxHolds = 20;

/** An object that is only told apart from others, such as a lock, has its id in place of a resource. */
const bySubject = new SafeWeakMap<object, Resource | number>();

export function idOf(subject: object): number {
  if (!bySubject.has(subject)) bySubject.set(subject, nextId());
  const entry = bySubject.get(subject)!;
  return typeof entry === 'number' ? entry : entry.id;
}

export class Registry {
  readonly #clock: { readonly time: number };
  readonly #watched: Resource[] = [];
  #untilSweep = minSweepInterval;
  #holds = 0;
  /** A pass reads each resource once, and can take several calls of {@link readStates}. */
  #pass = 1;
  #callbacksAtPass: number | undefined;

  constructor(clock: { readonly time: number }) {
    this.#clock = clock;
  }

  of(subject: unknown): Resource | undefined {
    const entry = bySubject.get(subject as object);
    return typeof entry === 'object' ? entry : undefined;
  }

  /** As {@link of}, but adds the subject if it is new. */
  add(subject: object): Resource {
    const known = bySubject.get(subject);
    if (typeof known === 'object') return known;
    const resource = new Resource(known);
    bySubject.set(subject, resource);
    return resource;
  }

  /** As {@link add}, within a budget. Use it only where no finding depends on the subject. */
  admit(subject: object, admission: Budget): Resource | undefined {
    return this.of(subject) ?? (admission.take(this.#clock.time) ? this.add(subject) : refuse('details'));
  }

  /** @returns whether there was room. Amortized O(1). */
  watch(resource: Resource, subject: object, watch: Watch): boolean {
    if (--this.#untilSweep < 0) this.#sweep();
    if (resource.watches.length === 0) {
      if (this.#watched.length === maxWatched) {
        resource.held = undefined;
        return refuse('objects') ?? false;
      }
      // A new weak reference keeps its target until the running callback ends, whereas a held subject can be let go before.
      if (resource.held === undefined) resource.subject ??= new SafeWeakRef(subject);
      this.#watched[this.#watched.length] = resource;
    }
    resource.watches[resource.watches.length] = watch;
    resource.pass = 0;
    return true;
  }

  /** Keeps a watched subject from the collector until its state is read after this turn, if there is room. */
  holdUntilRead(resource: Resource, subject: object): void {
    if (resource.held !== undefined || this.#holds === maxHolds) return;
    this.#holds++;
    resource.held = subject;
    resource.pass = 0;
  }

  /**
   * Records at the clock's last reading. O(watched resources).
   * @param callbacks - how many callbacks of the program have run so far; without it, all resources are read at once
   * @returns whether some resources have not been read since the last callback
   */
  readStates(moment: Moment, callbacks?: number): boolean {
    let room = maxReadsPerTurn;
    this.#holds = 0;
    const started = this.#callbacksAtPass ?? callbacks;
    retain(this.#watched, (resource) => {
      const isDue = callbacks === undefined || resource.pass === 0 || (resource.pass < this.#pass && room-- > 0);
      if (!isDue) return true;
      resource.pass = this.#pass;
      const subject = resource.held ?? resource.subject?.deref();
      const isWatched = retain(resource.watches, (watch) => guarded(watch.part, update, watch, subject, moment) === true);
      resource.held = undefined;
      if (isWatched && subject !== undefined) resource.subject ??= new SafeWeakRef(subject);
      return isWatched;
    });
    if (room >= 0) this.#pass++;
    this.#callbacksAtPass = room >= 0 ? undefined : started;
    return room < 0 || (callbacks !== undefined && started !== callbacks);
  }

  #sweep(): void {
    // A sweep that the stack interrupts would leave resources in the list twice.
    requireStack();
    retain(this.#watched, ({ watches, subject }) => retain(watches, (watch) => watch.canDrop?.(subject?.deref()) !== true));
    this.#untilSweep = minSweepInterval + this.#watched.length / 2;
  }
}

function update(watch: Watch, subject: object | undefined, moment: Moment): boolean {
  return watch.update(subject, moment);
}

/** Filters in place, without the methods of arrays, which the program may have replaced. @returns whether any item is left */
export function retain<Item>(items: Item[], isKept: (item: Item) => boolean): boolean {
  let kept = 0;
  for (let at = 0; at < items.length; at++) if (isKept(items[at]!)) items[kept++] = items[at]!;
  if (kept !== items.length) items.length = kept;
  return kept > 0;
}
