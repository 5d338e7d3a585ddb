// Changes the level of a running thread, at moments when none of the program's async functions is running.

import { attempt } from '../../../model/attempt.ts';
import { type LookReason, lookFileName, lookReasons } from '../../../model/contract/levels.ts';
import { preserveStatValues } from '../../base/fstatUnobserved.ts';
import { join } from '../../base/joinPath.ts';
import { statSync } from '../../base/originalFs.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Detail, LevelPolicy } from './levelPolicy.ts';
import type { Sampler } from './sampler.ts';
import type { Turns } from './turns.ts';

// Captured at startup, because the program may replace it.
const wallClockMs = Date.now;

/** Minimum interval between two checks for a request of the user. Only an active thread checks: idle programs are not woken. */
const checkIntervalNs = 25e6;

interface Dependencies {
  readonly recorder: Recorder;
  readonly policy: LevelPolicy;
  readonly sampler: Sampler;
  readonly turns: Turns;
  readonly folder: string;
  /** Enables or disables the hooks and frequent wrappers of level `full`. */
  setHooks(isEnabled: boolean): void;
  hasProgramHooks(): boolean;
}

export class LevelSwitch {
  readonly #parts: Dependencies;
  readonly #lookFile: string;
  /** Undefined until the first {@link update}. */
  #detail: Detail | undefined;
  #nextCheckNs = 0;

  constructor(parts: Dependencies) {
    this.#parts = parts;
    this.#lookFile = join(parts.folder, lookFileName);
  }

  /** Takes effect with the next {@link update}. */
  lookCloser(reason: LookReason): void {
    const { recorder, policy } = this.#parts;
    if (!policy.lookCloser(reason, recorder.clock.time)) return;
    this.#nextCheckNs = 0;
    recorder.requestFlush(true);
  }

  /** To be called when a request arrives, after a reading of the clock. A look that is due starts now, and so includes this request. */
  startRequest(): void {
    const { recorder, turns } = this.#parts;
    if (recorder.hasFullDetail) return;
    turns.startCallback();
    if (recorder.clock.time >= this.#nextCheckNs && this.#detailNow() !== this.#detail) this.update();
  }

  /** Follows the policy. To be called outside of the program's callbacks; at level `watch`, also at the start of one. */
  update(): void {
    const { recorder, sampler } = this.#parts;
    if (recorder.hasEnded) return;
    if (this.#detail === 'watch') sampler.writeAll();
    const detail = recorder.clock.keepingReading(() => this.#detailNow());
    if (detail !== this.#detail) this.#change(detail);
    else if (detail === 'watch') this.#continueWatch();
  }

  #detailNow(): Detail {
    const { recorder, policy } = this.#parts;
    const time = recorder.now();
    if (!policy.isFull && time >= this.#nextCheckNs) this.#readDemand(time);
    return policy.detailAt(time, recorder.records, recorder.runsTests);
  }

  #continueWatch(): void {
    const { recorder, turns } = this.#parts;
    turns.endIdleTurn();
    // Without callbacks in the records, nothing else applies the limits of the run.
    recorder.startTurn(recorder.now());
  }

  #readDemand(time: number): void {
    this.#nextCheckNs = time + checkIntervalNs;
    attempt(() =>
      preserveStatValues(() => {
        const untilMs = statSync(this.#lookFile, { throwIfNoEntry: false })?.mtimeMs ?? 0;
        this.#parts.policy.demandedUntilNs = time + (untilMs - wallClockMs()) * 1e6;
      }),
    );
  }

  #change(detail: Detail): void {
    const { recorder, sampler, turns, setHooks, hasProgramHooks } = this.#parts;
    const hadHooks = this.#detail !== undefined && this.#detail !== 'watch';
    this.#detail = detail;
    recorder.now();
    if (detail === 'watch') {
      setHooks(false);
      recorder.begin().samplingStart(recorder.now());
      turns.start(hasProgramHooks());
      sampler.start();
      recorder.sampler = sampler;
      return;
    }
    if (detail !== 'full') recorder.begin().lookStart(recorder.now(), lookReasons.indexOf(detail));
    if (hadHooks) return;
    recorder.sampler = undefined;
    turns.stop();
    setHooks(true);
  }
}
