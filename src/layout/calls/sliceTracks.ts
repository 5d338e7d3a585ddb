// Tracks of a thread that the rows of functions need: its nested slices, and those of Node.js and libraries.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { LaneIndex, SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { GrowingTrack } from '../tracks/growingTrack.ts';
import type { Track } from '../tracks/track.ts';
import { resizeColumn } from '../tracks/trackBuilder.ts';
import type { TaskIntervals } from './taskGroup.ts';

type Source = TaskIntervals & { readonly isUserLane: Uint8Array };

interface ThreadTracks {
  readonly runtime: GrowingTrack;
  /** The nested slices that are not on {@link byDepth} yet. A track for each depth of each thread would need much memory. */
  readonly nested: IntegerColumn;
  readonly byDepth: GrowingTrack[];
}

/** Each method first adds the slices that are new in `source`. */
export class SliceTracks {
  /** By the lane of the thread, which keeps its index while the trace grows. */
  readonly #threads: ThreadTracks[] = [];
  #runningNs: Float64Array = new Float64Array(0);
  #longestWaitNs: Float64Array = new Float64Array(0);
  #count = 0;

  runtimeOf(source: Source, thread: ThreadIndex): Track | undefined {
    this.#catchUp(source);
    return this.#threads[source.trace.threads[thread].lane]?.runtime.build(source.slices);
  }

  /** @param depth - at least 1 */
  atDepth(source: Source, thread: ThreadIndex, depth: number): Track | undefined {
    this.#catchUp(source);
    const { threads, slices } = source.trace;
    const own = this.#threads[threads[thread].lane];
    if (own === undefined) return undefined;
    for (const slice of own.nested.drain()) {
      own.byDepth[slices.depth[slice]] ??= new GrowingTrack();
      own.byDepth[slices.depth[slice]].add(slice);
    }
    return own.byDepth[depth]?.build(source.slices);
  }

  /** The running time and longest finished wait of each user function. Only for ranking: a slice counts as far as it was known when it was added. */
  timesByLane(source: Source): { readonly runningNs: Float64Array; readonly longestWaitNs: Float64Array } {
    this.#catchUp(source);
    return { runningNs: this.#runningNs, longestWaitNs: this.#longestWaitNs };
  }

  #catchUp({ trace, isUserLane }: Source): void {
    const { tasks, slices, threads, lanes } = trace;
    if (this.#runningNs.length < lanes.length) {
      this.#runningNs = resizeColumn(this.#runningNs, lanes.length);
      this.#longestWaitNs = resizeColumn(this.#longestWaitNs, lanes.length);
    }
    for (let slice = this.#count; slice < slices.count; slice++) {
      const task = slices.task[slice];
      const { lane } = threads[tasks.thread[task]];
      this.#threads[lane] ??= { runtime: new GrowingTrack(), nested: new IntegerColumn(), byDepth: [] };
      const { runtime, nested } = this.#threads[lane];
      if (isUserLane[tasks.lane[task]] === 0) runtime.add(slice);
      else this.#addTimes(trace, tasks.lane[task], slice);
      if (slices.depth[slice] > 0) nested.push(slice);
    }
    this.#count = slices.count;
  }

  #addTimes({ slices: { startNs, endNs, previous } }: Source['trace'], lane: LaneIndex, slice: SliceIndex): void {
    this.#runningNs[lane] += endNs.at(slice) - startNs.at(slice) || 0;
    const waitNs = previous[slice] < 0 ? 0 : startNs.at(slice) - endNs.at(previous[slice]);
    if (waitNs > this.#longestWaitNs[lane]) this.#longestWaitNs[lane] = waitNs;
  }
}
