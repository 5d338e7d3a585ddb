// Finds the time that a thread has lost to the operating system or to loading, and records the stops of its process.

import { isMainThread } from 'node:worker_threads';
import type { ThreadTimes } from '../recording/mapping.ts';
import type { Recorder } from '../recording/recorder.ts';
import { LoadingTime } from './loadingTime.ts';

// Captured at startup, because the program may replace it.
const { round } = Math;

/** Without the addon, only loading is known. */
export class LostTime {
  /** The loading of the program's modules in the current turn. */
  readonly modules: LoadingTime = new LoadingTime();
  readonly #recorder: Recorder;
  readonly #addon: ThreadTimes | undefined;
  readonly #buffer = new ArrayBuffer(16);
  readonly #times = new Float64Array(this.#buffer);
  #lastLoad = { endNs: 0, ns: 0 };

  constructor(recorder: Recorder, addon: ThreadTimes | undefined) {
    this.#recorder = recorder;
    this.#addon = addon;
    if (isMainThread) addon?.watchContinues();
    addon?.takeSleep();
  }

  startTurn(): void {
    this.modules.clear();
    this.#addon?.refreshTimes();
    this.#recordSleep(0, 0);
  }

  /** Node.js has loaded a part of itself from `startNs` until now. */
  recordLoading(startNs: number): void {
    const endNs = this.#recorder.now();
    this.#lastLoad = { endNs, ns: endNs - startNs };
    this.#recorder.observe('nodeLoading', 0, { startNs: round(startNs), endNs: round(endNs) }, true);
  }

  /** How long the thread has waited for a CPU, was stopped or has loaded Node.js in a turn. To be called once, at its end. */
  endTurn(startNs: number, turnNs: number): number {
    this.modules.clear();
    this.#addon?.takeTimes(this.#buffer);
    const loadedNs = this.#lastLoad.endNs > startNs ? this.#lastLoad.ns : 0;
    return this.#times[0]! + loadedNs + (this.#recordSleep(startNs, turnNs) || this.recordStop(startNs, this.#times[1]!));
  }

  /**
   * Only the length of a machine's sleep is known. It is presumed to be the end of the last turn if it fits there, and otherwise the end of
   * the idle time after that turn.
   * @returns the time that the turn has lost
   */
  #recordSleep(startNs: number, turnNs: number): number {
    const ns = this.#addon?.takeSleep();
    if (ns === undefined) return 0;
    const isInTurn = ns <= turnNs;
    const agoNs = isInTurn ? round(this.#recorder.clock.time - startNs - turnNs) : 0;
    this.#recorder.observe('processStopped', 0, { pid: 0, ns, agoNs }, true);
    return isInTurn ? ns : 0;
  }

  /**
   * Only the end of a stop is known. It is presumed to have taken all the time before it in which the thread should have run, but slept.
   * @param dueNs - from when the thread should have run
   * @returns the length of the stop; 0 if there was none
   */
  recordStop(dueNs: number, asleepNs: number = Number.POSITIVE_INFINITY): number {
    const agoNs = this.#addon?.sinceContinued();
    if (agoNs === undefined) return 0;
    const recorder = this.#recorder;
    const { clock } = recorder;
    const timeNs = clock.time;
    const readNs = clock.keepingReading(() => clock.read());
    const endNs = readNs - agoNs < timeNs ? readNs - agoNs : timeNs;
    const ns = endNs - dueNs < asleepNs ? endNs - dueNs : asleepNs;
    if (ns <= 0) return 0;
    recorder.observe('processStopped', 0, { pid: 0, ns: round(ns), agoNs: round(timeNs - endNs) }, true);
    return ns;
  }
}
