// Detects callbacks that block the event loop, and records them as stalls.

import { performance } from 'node:perf_hooks';
import { maxGapAfterStallNs } from '../../model/contract/stallGap.ts';
import { codeOf, spanKinds } from '../../model/vocabulary.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { LostTime } from './lostTime.ts';

/** Captured at startup, because the program may replace it. Time that the event loop has waited for events, in milliseconds. */
const idleMs: () => number = Object.getOwnPropertyDescriptor(performance.nodeTiming, 'idleTime')?.get ?? (() => 0);

/** A longer stall causes a closer look. */
const noticeableNs = 200e6;
/** Minimum interval between two readings of the idle time, which keeps their cost negligible. */
const idleIntervalNs = 1e6;
const stall: number = codeOf(spanKinds, 'stall');

export interface StallListener {
  /** Called at most once per millisecond. `idleNs`: how long the event loop has waited in total. */
  onTurn(idleNs: number): void;
  onStall(startNs: number, endNs: number): void;
}

export class StallDetector {
  listener: StallListener | undefined;
  readonly stallNs: number;
  readonly lostTime: LostTime;
  readonly #recorder: Recorder;
  /** Start of the current turn; 0 while the main script runs, which is not a turn of the event loop. */
  private start = 0;
  /** The last reading of the idle time, and when it was taken: at most {@link idleIntervalNs} before the start of the current turn. */
  #idleNs = 0;
  #idleReadAt = 0;
  /** The last long turn that {@link endIdleTurn} has seen. Its due time is computed once, because the tracer also reads the clock. */
  #longTurn = { startNs: 0, dueNs: 0 };

  constructor(recorder: Recorder, stallNs: number, lostTime: LostTime) {
    this.lostTime = lostTime;
    this.stallNs = stallNs;
    this.#recorder = recorder;
  }

  /**
   * Excludes a time in which a debugger held the thread: the parts of the turn before and after it count separately.
   * @param endsStep - the part before it is then no stall, because stepping slows code down
   */
  skip(from: number, to: number, endsStep: boolean): void {
    if (this.start === 0) return;
    if (endsStep) this.restart(to);
    else this.startTurn(from, to, 0);
  }

  /**
   * Starts a turn at `time`. `lastActive`: time of the last event in the previous turn. The event loop may have waited before that
   * event, because Node.js creates some resources, such as accepted sockets, before it calls back. That time is not part of a stall.
   */
  startTurn(lastActive: number, time: number, idleSinceNs: number = time - lastActive): void {
    const start = this.start;
    this.start = time;
    const idleBefore = this.#idleNs;
    if (!this.readIdleTime(time)) return;
    const waitedNs = this.#idleNs - idleBefore - idleSinceNs;
    const blockedNs = lastActive - start - (waitedNs > 0 ? waitedNs : 0);
    if (start !== 0 && blockedNs > this.stallNs) this.record(time, start, blockedNs);
    else this.lostTime.startTurn();
  }

  /** Shortens the current turn by a time in which the tracer has done work of its own. */
  exclude(ns: number): void {
    if (this.start !== 0) this.start += ns;
  }

  endTurn(): void {
    const time = this.#recorder.clock.read();
    this.startTurn(time, time);
  }

  /**
   * To be called between callbacks. A stall is recorded when the next turn starts, and an idle program may have no next turn. This
   * records it as soon as no callback can count as delayed by it.
   * @returns whether it must be called again
   */
  endIdleTurn(): boolean {
    const { clock } = this.#recorder;
    const lastActive = clock.time;
    if (this.start === 0 || lastActive - this.start <= this.stallNs) return false;
    if (this.#longTurn.startNs !== this.start)
      this.#longTurn = { startNs: this.start, dueNs: lastActive + maxGapAfterStallNs(lastActive - this.start) };
    return clock.keepingReading(() => {
      const isEarly = clock.read() <= this.#longTurn.dueNs;
      if (!isEarly) this.startTurn(lastActive, clock.time);
      return isEarly;
    });
  }

  /** Starts a turn after a time in which the turns were not reported. The listener is left out, because its records would extend the run. */
  restart(time: number): void {
    const { listener } = this;
    this.listener = undefined;
    this.start = 0;
    this.startTurn(time, time);
    this.listener = listener;
  }

  /** Also notifies the listener. @returns false if the last reading is recent enough */
  readIdleTime(time: number): boolean {
    if (time - this.#idleReadAt < idleIntervalNs) return false;
    this.#idleNs = idleMs() * 1e6;
    this.#idleReadAt = time;
    this.listener?.onTurn(this.#idleNs);
    return true;
  }

  /**
   * Only the time that the thread has spent itself starts a closer look or saves a trace. A look waits for a stall to come again, which
   * the loading of modules does not.
   */
  record(time: number, start: number, blockedNs: number): void {
    const isMostlyLoading = this.lostTime.modules.since(start) > blockedNs / 2;
    const ownNs = blockedNs - this.lostTime.endTurn(start, blockedNs);
    this.#recorder.begin().span(time, stall, time - start, blockedNs, '');
    this.listener?.onStall(start, start + blockedNs);
    this.#recorder.triggers.onStall(start, blockedNs, ownNs);
    if (ownNs > noticeableNs && !isMostlyLoading) this.#recorder.lookCloser('stall');
  }
}
