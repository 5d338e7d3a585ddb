// Replays the times in which a debugger holds a thread.

import { spanCode } from '../../model/codes.ts';
import { TraceFormatError } from '../../model/errors.ts';
import type { ReplayedSpan } from './replayedSpan.ts';
import { createSpan } from './replayedSpan.ts';
import type { ThreadTasks } from './threadTasks.ts';

/** A pause takes two bytes in a file, and hundreds in memory. */
const maxPauses = 100_000;

export class Pauses {
  readonly #thread: ThreadTasks;
  readonly #spans: ReplayedSpan[];
  #open: ReplayedSpan | null = null;

  /** @param spans - the list to add pauses to when they end */
  constructor(thread: ThreadTasks, spans: ReplayedSpan[]) {
    this.#thread = thread;
    this.#spans = spans;
  }

  get isOpen(): boolean {
    return this.#open !== null;
  }

  /** The pause that has not ended, if any. */
  openUntil(endNs: number): readonly ReplayedSpan[] {
    return this.#open === null ? [] : [{ ...this.#open, endNs }];
  }

  /** @throws TraceFormatError if there are implausibly many */
  start(timeNs: number): void {
    this.end(timeNs);
    if (++this.#thread.waits.pauseCount > maxPauses)
      throw new TraceFormatError('TRACE_DAMAGED', `expected at most ${maxPauses} pauses in a debugger, found more`);
    this.#open = createSpan(spanCode.paused, timeNs, Number.NaN, 0, this.#thread.stack.task);
    this.#thread.beginPause();
  }

  end(timeNs: number): void {
    this.#thread.nowNs = timeNs;
    if (this.#open === null) return;
    this.#open.endNs = timeNs;
    this.#spans.push(this.#open);
    this.#open = null;
    this.#thread.endPause();
  }
}
