// Records the turns of the event loop whose callbacks had to wait for other code. A turn lasts from one poll for I/O to the next.
//
//     poll [a][b]      poll [c][   d   ] poll [e][f]
//             idle ────┘ The results of c and d came with this poll. Those of e and f came during c and d, or could not be taken up earlier.
//
// A timer has a time at which it is due. It gets a record of that, if the turn would tell a time that is off by more than a tick.

import { performance } from 'node:perf_hooks';
import { tickNs } from '../../model/contract/levels.ts';
import { dataProperty } from '../base/properties.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { LostTime } from './lostTime.ts';

// Captured at startup, because the program may replace them.
const getterOf = (name: string): (() => unknown) | undefined => Object.getOwnPropertyDescriptor(performance.nodeTiming, name)?.get;
const readMetrics = (getterOf('uvMetricsInfo') ?? (() => ({ loopCount: 0 }))) as () => { readonly loopCount: number };
const readIdleMs = (getterOf('idleTime') ?? (() => 0)) as () => number;

/** A shorter delay gets no record, which limits them to 2,000 a second. */
const minDelayNs = 500_000;

export class BusyTurns {
  readonly #recorder: Recorder;
  readonly #lostTime: LostTime;
  /** −1 while the turn is unknown. */
  #polls: number = readMetrics().loopCount;
  #idleMs: number = readIdleMs();
  #startNs: number;
  #unpolledNs: number;
  /** Whether the running callback is the first after a wait of the event loop, and since when that had nothing to do. */
  private hasWaited = false;
  #idleSinceNs = 0;
  /** The end of the last turn that has a record. */
  #busyUntilNs = 0;
  /** The time from which Node.js counts the start of a timer, in whole milliseconds. */
  readonly #timerOriginNs: number;

  /** @param newTimer - has just been started */
  constructor(recorder: Recorder, lostTime: LostTime, newTimer: NodeJS.Timeout) {
    this.#lostTime = lostTime;
    this.#recorder = recorder;
    const readOriginNs = (): number => -timerNs(newTimer.refresh(), '_idleStart') + recorder.clock.read();
    // If the system pauses the thread during a reading, that one is too late, and overdue timers would seem to be on time.
    this.#timerOriginNs = Math.min(readOriginNs(), readOriginNs());
    this.#startNs = this.#unpolledNs = recorder.clock.time;
  }

  /** To be called before each callback of the event loop, right after reading the clock. */
  onCallback(lastActiveNs: number): void {
    const polls = readMetrics().loopCount;
    this.hasWaited = false;
    if (polls === this.#polls) return;
    const idleMs = readIdleMs();
    this.hasWaited = idleMs !== this.#idleMs;
    this.#idleSinceNs = lastActiveNs;
    const isWithoutBreak = this.#polls >= 0 && polls === this.#polls + 1 && idleMs === this.#idleMs;
    this.endTurn(lastActiveNs);
    const nowNs = this.#recorder.clock.time;
    this.#unpolledNs = isWithoutBreak ? this.#startNs : nowNs;
    this.#startNs = nowNs;
    this.#polls = polls;
    this.#idleMs = idleMs;
  }

  /** To be called after the record of the start of a callback, with its async resource. */
  onStarted(resource: object): void {
    const startNs = timerNs(resource, '_idleStart');
    if (!(startNs >= 0)) return;
    const dueNs = this.#timerOriginNs + startNs + timerNs(resource, '_idleTimeout');
    const lateNs = dueNs + minDelayNs;
    const isLate = dueNs + tickNs <= this.#recorder.clock.time;
    const isAfterPoll = this.#unpolledNs + tickNs <= dueNs;
    // Node.js can let the loop idle for a millisecond although a timer is overdue, so its turn may not show a shorter delay.
    const isBeforePoll = lateNs <= this.#busyUntilNs && lateNs <= this.#unpolledNs;
    if (isLate || isAfterPoll || isBeforePoll) this.#recorder.observe('timerOverdue', 0, { dueNs }, true);
    if (isLate && this.hasWaited) this.#lostTime.recordStop(dueNs > this.#idleSinceNs ? dueNs : this.#idleSinceNs);
  }

  /** Also to be called when callbacks are no longer reported. */
  endTurn(lastActiveNs: number): void {
    if (this.#polls >= 0 && lastActiveNs - this.#unpolledNs >= minDelayNs) {
      this.#recorder.observe('busyTurn', 0, { startNs: this.#startNs, unpolledNs: this.#unpolledNs }, true);
      this.#busyUntilNs = lastActiveNs;
    }
    this.#polls = -1;
  }
}

/** NaN for a resource that is not a timer. */
function timerNs(timer: object, field: '_idleStart' | '_idleTimeout'): number {
  const ms = dataProperty(timer, field);
  return typeof ms === 'number' ? (ms - (ms % 1)) * 1e6 : Number.NaN;
}
