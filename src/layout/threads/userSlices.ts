// The outermost slices of user code on a thread, and the time in which the thread loaded its modules.

import type { SliceIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { GrowingTrack } from '../tracks/growingTrack.ts';

export class UserSlices {
  readonly track: GrowingTrack = new GrowingTrack();
  /** The first two slices of user code, at any depth. */
  readonly #first: SliceIndex[] = [];
  /** The depth of the outermost user code on the stack. */
  #depth = Infinity;

  /** Call it for every slice of the thread, in order. */
  add(slice: SliceIndex, depth: number, isUserCode: boolean): void {
    if (isUserCode && this.#first.length < 2) this.#first.push(slice);
    if (depth > this.#depth) return;
    this.#depth = isUserCode ? depth : Infinity;
    if (isUserCode) this.track.add(slice);
  }

  /** A thread loads modules from its start until its top-level code ends or calls an async function. −∞ if that was not recorded. */
  loadedNs({ slices, tasks, threads }: Trace): Nanoseconds {
    const [first, second] = this.#first;
    if (first === undefined || slices.startNs.at(first) > threads[tasks.thread[slices.task[first]]].startNs) return -Infinity;
    return Math.min(slices.endNs.at(first), second === undefined ? Infinity : slices.startNs.at(second));
  }
}
