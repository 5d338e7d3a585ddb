// Records which thread holds a lock that is built on `Atomics`.
//
//     while (Atomics.compareExchange(cell, 0, 0, 1) !== 0)      an exchange that replaces 0 takes the cell; any other one is refused
//       Atomics.wait(cell, 0, 1);                               a wait after a refusal shows that the cell is a lock
//     Atomics.store(cell, 0, 0);                                the thread gives it back
//
// A lock can be taken millions of times. Beyond the budget for stacks, it is recorded only if its thread waits or ends while holding it.

import { startsWithWord } from '../../model/words.ts';
import { createObject, SafeWeakMap } from '../base/intrinsics.ts';
import { observe } from '../base/patch.ts';
import { refuse } from '../base/refusals.ts';
import { Share } from '../resources/stackBudget.ts';
import { cellAwaited, findSharedLocation } from './atomics.ts';
import type { Feature, Tracer } from './feature.ts';
import { sharedBuffersOf } from './sharedMemory.ts';

const name = 'locks on Atomics';
/** This bounds the memory of a thread that uses a large array of cells. The report says when further cells were refused. */
const maxCells = 1000;
const maxFrames = 4;

interface Cell {
  readonly buffer: number;
  readonly offset: number;
  /** `signal`: another thread has reset it, so it is no longer followed. */
  state: 'free' | 'taken' | 'recorded' | 'signal';
}

const isZero = (value: unknown): boolean => value === 0 || value === 0n;

export const lockCells: Feature = {
  name,
  level: 'full',
  start(tracer) {
    if (sharedBuffersOf(tracer) === undefined) return;
    const cells = new LockCells(tracer);
    observeCalls('exchange', (_, args, old) => cells.exchange(args, old, args[2]));
    observeCalls('compareExchange', (_, args, old) => cells.exchange(args, old, old === args[2] ? args[3] : old));
    cellAwaited.listen(name, (buffer, offset, promise) => cells.wait(buffer, offset, promise));
    return { statesRead: () => cells.recordTaken() };
  },
};

function observeCalls(method: string, after: (self: object, args: readonly unknown[], result: unknown) => void): void {
  observe(name, Atomics, method, { after, needsFullDetail: true });
}

class LockCells {
  readonly #tracer: Tracer;
  readonly #cells: Cell[] = [];
  readonly #byPlace: Record<string, Cell | undefined> = createObject(null);
  readonly #byView = new SafeWeakMap<object, Record<number, Cell | undefined>>();
  readonly #takes = new Share();
  readonly #waits = new Share();
  #refused: Cell | undefined;
  #held = 0;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  exchange(args: readonly unknown[], old: unknown, value: unknown): void {
    const cell = this.#cellAt(args, true);
    this.#refused = isZero(old) || isZero(value) ? undefined : cell;
    if (cell === undefined || cell.state === 'signal' || cell === this.#refused) return;
    if (isZero(value)) return this.#free(cell);
    if (cell.state !== 'free') return this.#free(cell, true);
    const site = this.#siteOfRequest(this.#takes);
    this.#held++;
    cell.state = site === undefined ? 'taken' : 'recorded';
    if (site !== undefined) this.#tracer.recorder.observe('cellTaken', site, { ...cell, isLate: false });
  }

  wait(buffer: number, offset: number, promise: number): void {
    const { recorder } = this.#tracer;
    const wasRefused = this.#refused?.buffer === buffer && this.#refused.offset === offset;
    this.#refused = undefined;
    this.recordTaken();
    if (!recorder.hasFullDetail || (!wasRefused && promise === 0)) return;
    const site = (wasRefused && this.#siteOfRequest(this.#waits)) || recorder.creationSite;
    recorder.observe('cellAwaited', site, { buffer, offset, promise, wasRefused });
  }

  recordTaken(): void {
    for (let at = 0; this.#held > 0 && at < this.#cells.length; at++) {
      const cell = this.#cells[at]!;
      if (cell.state !== 'taken') continue;
      cell.state = 'recorded';
      this.#tracer.recorder.observe('cellTaken', 0, { ...cell, isLate: true }, true);
    }
  }

  #free(cell: Cell | undefined, isSignal = false): void {
    if (cell?.state !== 'taken' && cell?.state !== 'recorded') return;
    if (cell.state === 'recorded' || isSignal) this.#tracer.recorder.observe('cellFreed', 0, { ...cell, isSignal });
    cell.state = isSignal ? 'signal' : 'free';
    this.#held--;
  }

  /** Not before the first exchange, so that programs without one pay nothing. */
  #observeReleases(): void {
    const free = (args: readonly unknown[]): unknown => this.#held > 0 && this.#free(this.#cellAt(args, false));
    observeCalls('store', (_, args, value) => isZero(value) && free(args));
    observeCalls('sub', (_, args) => free(args));
    observeCalls('notify', (_, args) => free(args));
  }

  #cellAt({ 0: view, 1: index }: readonly unknown[], mayAdd: boolean): Cell | undefined {
    if (typeof index !== 'number') return undefined;
    const known = this.#byView.get(view as object)?.[index];
    if (known !== undefined) return known;
    const location = findSharedLocation(view, index, sharedBuffersOf(this.#tracer)!);
    if (location === undefined) return undefined;
    const { buffer, offset, array } = location;
    const place = `${buffer} ${offset}`;
    if (this.#byPlace[place] === undefined) {
      if (!mayAdd) return undefined;
      if (this.#cells.length === maxCells) return refuse('details');
      if (this.#cells.length === 0) this.#observeReleases();
      this.#byPlace[place] = this.#cells[this.#cells.length] = { buffer, offset, state: 'free' };
    }
    if (!this.#byView.has(array)) this.#byView.set(array, createObject(null));
    this.#byView.get(array)![index] = this.#byPlace[place];
    return this.#byPlace[place];
  }

  /** The innermost line of user code outside of the methods of the lock. Undefined beyond the budget. */
  #siteOfRequest(share: Share): number | undefined {
    const { stacks } = this.#tracer;
    const frames = stacks.capture(share, maxFrames);
    if (frames === undefined) return undefined;
    let at = 0;
    while (at < frames.length - 1 && startsWithWord(frames[at]!.name, 'acquire')) at++;
    return stacks.siteOf(frames[at], at === 0 ? 'Atomics' : `${frames[at - 1]!.name}()`);
  }
}
