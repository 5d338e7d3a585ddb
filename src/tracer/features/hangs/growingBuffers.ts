// Records the line that keeps writing to a full stream. At once, because a process that runs out of memory has no end to report at.

import { performance } from 'node:perf_hooks';
import type { Frame } from '../../loading/stackCorrector.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { UserStacks } from '../../resources/userStacks.ts';

export interface Fill {
  readonly size: number;
  readonly mark: number;
  readonly isObjects: boolean;
  readonly isReadable: boolean;
}

/** Since the buffer was last near its mark. */
interface Growth {
  writes: number;
  size: number;
  /** The size at which to look again. */
  next: number;
  turn: number;
  turns: number;
}

/** A buffer is followed from this multiple of its mark on. */
export const minExcess = 8;
const reportedExcess = 32;
/** One large chunk is no flood. */
const minWrites = 50;
/** A burst within one turn of the event loop is common, and its data is usually in memory anyway. */
const minTurns = 3;
const maxRecords = 1000;
// Captured at startup, because the program may replace them.
const { apply } = Reflect;
const { get, set } = WeakMap.prototype;
const timing = performance.nodeTiming;

export class GrowingBuffers {
  readonly #recorder: Recorder;
  readonly #stacks: UserStacks;
  readonly #growths = new WeakMap<object, Growth>();
  #records = 0;

  constructor(recorder: Recorder, stacks: UserStacks) {
    this.#recorder = recorder;
    this.#stacks = stacks;
  }

  /** To be called after a write that leaves more than {@link minExcess} times the mark. Looks closer whenever the size has grown by half. */
  written(buffer: object, fill: Fill, origin: Frame | undefined): void {
    const { size, mark, isObjects } = fill;
    let growth: Growth | undefined = apply(get, this.#growths, [buffer]);
    if (growth === undefined || size < growth.size / 2) {
      growth = { writes: 0, size, next: 0, turn: -1, turns: 0 };
      apply(set, this.#growths, [buffer, growth]);
    }
    growth.writes++;
    growth.size = size;
    if (size < growth.next) return;
    growth.next = size * 1.5;
    const turn = timing.uvMetricsInfo.loopCount;
    if (turn !== growth.turn) growth.turns++;
    growth.turn = turn;
    const limit = growth.turns >= minTurns ? (isObjects ? 1000 : 8e6) : isObjects ? 1e5 : 32e6;
    if (size < limit || size < reportedExcess * mark || growth.writes < minWrites || this.#records++ >= maxRecords) return;
    const stacks = this.#stacks;
    const site = stacks.siteOf(stacks.places.callers(1)[0] ?? origin);
    this.#recorder.observe('bufferOverfilled', site, { ...fill, streamSource: stacks.siteOf(origin) });
    this.#recorder.flush();
  }
}
