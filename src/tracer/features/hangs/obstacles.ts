// Records obstacles: states of streams, requests and child processes that cause a hang if they last.
//
// The states are read shortly after each turn of the event loop, so those that pass quickly cost no record.

import type { ObstacleKind } from '../../../model/facts/observations.ts';
import { Budget } from '../../base/budget.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { Connection } from '../requests/connection.ts';
import type { Duties } from './duties.ts';

/** `none`: there may be an obstacle later. `abandoned`: its victim gave up. */
export type ObstacleState = ObstacleKind | 'none' | 'done' | 'abandoned';
/** `progressed` restarts the time of an obstacle. */
type ReadState = (subject: object, progressed: () => void) => ObstacleState;
/** A function, if it is expensive to find. */
type Site = number | (() => number);

interface Watch {
  readonly id: number;
  readonly subject: WeakRef<object>;
  readonly read: ReadState;
  /** The last reading of the clock when the subject was first seen. */
  readonly seenNs: number;
  site: Site;
  state: ObstacleState;
  hasProgressed: boolean;
  /** The subject, while it is blocked. */
  held: object | undefined;
}

/** Further subjects are ignored until others are done. */
const maxWatches = 100;
/** A weak reference makes its subject survive minor garbage collections. So after a burst, only one per interval is watched. */
const burst = 300;
const intervalNs = 50e6;
// Captured at startup, because the program may replace them.
const Weak = WeakRef;
const { apply } = Reflect;
const { get, set } = WeakMap.prototype;

let lastId = 0;

export class Obstacles {
  /** Undefined if stacks can't be read. */
  duties: Duties | undefined;
  readonly #groups: Obstacles[] = [];
  /** How many more blocked subjects may be kept alive. */
  #spareHolds: number;
  readonly #recorder: Recorder;
  readonly #watches: Watch[] = [];
  readonly #bySubject = new WeakMap<object, Watch>();
  readonly #budget = new Budget(burst, intervalNs);

  constructor(recorder: Recorder, maxHeld = 0) {
    this.#recorder = recorder;
    this.#spareHolds = maxHeld;
  }

  /** Has its own limits. A blocked stream is garbage, and its obstacle would vanish with it: so up to `maxHeld` are kept alive. */
  createGroup(maxHeld: number): Obstacles {
    const group = new Obstacles(this.#recorder, maxHeld);
    this.#groups[this.#groups.length] = group;
    return group;
  }

  /** Restarts the time of the subject's obstacle. */
  progress(subject: object): void {
    const known: Watch | undefined = apply(get, this.#bySubject, [subject]);
    if (known !== undefined) known.hasProgressed = true;
  }

  /** Another call for the same subject counts as progress. Site 0 suspends the watch. `read` must not keep the subject alive. */
  watch(subject: object, site: Site, read: ReadState): void {
    const known: Watch | undefined = apply(get, this.#bySubject, [subject]);
    if (known !== undefined && !hasEnded(known.state)) {
      known.site = site;
      known.hasProgressed = true;
    } else if (this.#watches.length < maxWatches && this.#budget.take(this.#recorder.clock.time)) {
      const watch: Watch = {
        id: ++lastId,
        subject: new Weak(subject),
        read,
        seenNs: this.#recorder.clock.time,
        site,
        state: 'none',
        hasProgressed: false,
        held: undefined,
      };
      this.#watches[this.#watches.length] = watch;
      apply(set, this.#bySubject, [subject, watch]);
    }
  }

  /** That of the last call of {@link watch} for a subject; 0 if there was none. */
  siteOf(subject: object): number {
    const known: Watch | undefined = apply(get, this.#bySubject, [subject]);
    return typeof known?.site === 'number' ? known.site : 0;
  }

  /** O(watches). */
  recordChanges(): void {
    const watches = this.#watches;
    let kept = 0;
    for (let index = 0; index < watches.length; index++) {
      const watch = watches[index]!;
      this.#update(watch);
      if (!hasEnded(watch.state)) watches[kept++] = watch;
    }
    watches.length = kept;
    for (let index = 0; index < this.#groups.length; index++) this.#groups[index]!.recordChanges();
  }

  /** For the exit of the thread. An obstacle that is new by then has held up nothing. O(watches). */
  recordCleared(): void {
    for (let index = 0; index < this.#watches.length; index++) {
      const watch = this.#watches[index]!;
      if (watch.state !== 'none' && !hasEnded(watch.state) && readState(watch) === 'done') this.#update(watch);
    }
    for (let index = 0; index < this.#groups.length; index++) this.#groups[index]!.recordCleared();
  }

  #update(watch: Watch): void {
    const state = readState(watch);
    if (state === watch.state && !watch.hasProgressed) return;
    if (watch.state !== 'none')
      this.#recorder.observe('obstacleCleared', 0, { obstacle: watch.id, isAbandoned: state === 'abandoned' }, true);
    watch.state = state;
    watch.hasProgressed = false;
    if (watch.held !== undefined) this.#spareHolds++;
    watch.held = undefined;
    if (state === 'none' || hasEnded(state)) return;
    if (this.#spareHolds > 0) {
      this.#spareHolds--;
      watch.held = watch.subject.deref();
    }
    if (typeof watch.site !== 'number') watch.site = watch.site();
    const requestNs = state === 'unansweredRequest' ? Connection.arrivalOf(watch.subject.deref()!) : 0;
    this.#recorder.observe(state, watch.site, { obstacle: watch.id, receivedNs: watch.seenNs, requestNs }, true);
  }
}

function readState(watch: Watch): ObstacleState {
  const { subject, site, read } = watch;
  try {
    const alive = subject.deref();
    return alive === undefined || site === 0 ? 'done' : read(alive, () => (watch.hasProgressed = true));
  } catch {
    // The subject only resembles an object of Node.js.
    return 'done';
  }
}

function hasEnded(state: ObstacleState): state is 'done' | 'abandoned' {
  return state === 'done' || state === 'abandoned';
}
