// Decides which changes of its condition a loop has waited for, and records them.
//
// A change is the loop's **own** if a round has started in the same callback, as when a consumer takes a job. The rounds after an own
// change are **idle** until the next one. A change by other code counts if it is followed at once by the end of the loop, or by its work.

import type { Recorder } from '../../recording/recorder.ts';
import type { ConditionValues } from './conditionValues.ts';

/** Of a countdown, only the last changes are kept. */
const maxChanges = 16;

export class WatchedLoop {
  readonly #recorder: Recorder;
  readonly #site: number;
  readonly #values: ConditionValues;
  readonly #isOpaque: boolean;
  readonly #startNs: number;
  #round = 0;
  #isRunning = false;
  /** The round of the last own change, and the start of the one after it. */
  #workRound = 0;
  #idleSinceNs: number;
  /** When the changes by other code were seen, since the last own one. */
  #changes: number[] = [];
  #changeRound = 0;
  /** Whether the last change was seen too late to know who has made it. */
  #hasLateChange = false;
  /** The record of a change that has led to work. Between callbacks, a record would belong to no task. */
  #recordWork: (() => void) | undefined;

  constructor(recorder: Recorder, site: number, values: ConditionValues, isOpaque: boolean) {
    this.#recorder = recorder;
    this.#site = site;
    this.#values = values;
    this.#isOpaque = isOpaque;
    this.#startNs = this.#idleSinceNs = recorder.now();
  }

  startRound(): void {
    this.#recordWork?.();
    this.#recordWork = undefined;
    if (this.#round++ === this.#workRound) this.#idleSinceNs = this.#recorder.clock.time;
    this.#isRunning = true;
  }

  /** To be called at the start of each callback and reaction. A change is that of the code before it, unless a call was missed. */
  read(isLate: boolean, isCallback: boolean): void {
    if (this.#values.update()) {
      if (this.#isRunning || isLate) this.#noteWork();
      // Short reactions share a reading of the clock, so only a new one tells them apart.
      else this.#noteChange(isCallback ? this.#recorder.clock.time : this.#recorder.now());
      this.#hasLateChange = isLate;
    }
    this.#isRunning = false;
  }

  /** The loop ends. For a timer, it ends unless the tick that starts now goes on. */
  recordEnd(): void {
    this.#recordWork?.();
    this.#recordWork = undefined;
    const hasWaited = this.#followsChange();
    const isHidden = this.#isOpaque || this.#hasLateChange || this.#values.hasUnreadable;
    if (hasWaited) this.#createRecord()();
    else if (isHidden) this.#recorder.observe('loopEndUnknown', this.#site, { startNs: this.#startNs });
  }

  /** A tick has seen the changes so far. */
  forgetChanges(): void {
    this.#changes = [];
  }

  #followsChange(): boolean {
    return this.#changes.length > 0 && this.#changeRound >= this.#round - 1;
  }

  #noteChange(seenNs: number): void {
    this.#changes = [...this.#changes.slice(1 - maxChanges), Math.floor(seenNs) - 1];
    this.#changeRound = this.#round;
  }

  #noteWork(): void {
    if (this.#followsChange() && this.#round > this.#workRound + 1) this.#recordWork = this.#createRecord();
    this.#workRound = this.#round;
    this.forgetChanges();
  }

  #createRecord(): () => void {
    const changes = this.#changes;
    const idleSinceNs = this.#changeRound > this.#workRound ? this.#idleSinceNs : 0;
    return () => {
      for (const changedNs of changes) this.#recorder.observe('conditionChanged', this.#site, { changedNs, idleSinceNs });
    };
  }
}
