// Changes the level of a running thread, at moments when none of the program's async functions is running.

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { type LookReason, lookFileName, lookReasons } from '../../model/contract/levels.ts';
import { preserveStatValues } from '../patching/fstatUnobserved.ts';
import { guarded } from '../patching/patchMethod.ts';
import type { Recorder } from '../recorder.ts';
import type { Journal } from './journal.ts';
import type { Detail, LevelPolicy } from './levelPolicy.ts';
import type { Turns } from './turns.ts';

// Captured at startup, because the program may replace them.
const stat = statSync;
const wallClockMs = Date.now;

/** Minimum interval between two checks for a request of the user. Only an active thread checks: idle programs are not woken. */
const checkIntervalNs = 25e6;

interface Dependencies {
  readonly recorder: Recorder;
  readonly policy: LevelPolicy;
  readonly journal: Journal;
  readonly turns: Turns;
  readonly folder: string;
  /** Enables or disables the hooks of level `full`. */
  setHooks(isEnabled: boolean): void;
  hasProgramHooks(): boolean;
}

const second = 1e9;
const maxCallsPerSecond = 10_000;
const maxRequestsPerSecond = 2000;
/** A throttled thread can't know how many calls it would record, so it tries again after this time. */
const retryNs = 10 * second;

/** Totals since the start of the thread. */
export interface Load {
  readonly timeNs: number;
  readonly requests: number;
  /** The calls that were recorded at level `watch`. */
  readonly recordedCalls: number;
}

export class LevelSwitch {
  readonly #parts: Dependencies;
  readonly #lookFile: string;
  readonly #throttle: Throttle;
  /** Undefined until the first {@link update}. */
  #detail: Detail | undefined;
  #nextCheckNs = 0;
  #requests = 0;

  constructor(parts: Dependencies) {
    this.#parts = parts;
    this.#lookFile = join(parts.folder, lookFileName);
    this.#throttle = new Throttle(parts.recorder.clock.time);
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
    this.#requests++;
    if (recorder.journal === undefined) return;
    turns.startCallback();
    if (recorder.clock.time >= this.#nextCheckNs) this.update();
  }

  /** Follows the policy. To be called outside of the program's callbacks; at level `watch`, also at the start of one. */
  update(): void {
    const { recorder, journal } = this.#parts;
    if (recorder.hasEnded) return;
    if (this.#detail === 'watch') journal.writeAll();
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
    const { recorder, journal, turns } = this.#parts;
    turns.endIdleTurn();
    const time = recorder.now();
    // Without callbacks in the records, nothing else applies the limits of the run.
    recorder.startTurn(time);
    const load = { timeNs: time, requests: this.#requests, recordedCalls: journal.recordedCalls };
    if (this.#throttle.isOnAt(load) === journal.isThrottled) return;
    journal.isThrottled = !journal.isThrottled;
    this.#recordWatch();
  }

  #recordWatch(): void {
    const { recorder, journal } = this.#parts;
    if (journal.isThrottled) recorder.begin().throttleStart(recorder.now());
    else recorder.begin().watchStart(recorder.now());
  }

  #readDemand(time: number): void {
    this.#nextCheckNs = time + checkIntervalNs;
    guarded(() =>
      preserveStatValues(() => {
        const untilMs = stat(this.#lookFile, { throwIfNoEntry: false })?.mtimeMs ?? 0;
        this.#parts.policy.demandedUntilNs = time + (untilMs - wallClockMs()) * 1e6;
      }),
    );
  }

  #change(detail: Detail): void {
    const { recorder, journal, turns, setHooks, hasProgramHooks } = this.#parts;
    const hadHooks = this.#detail !== undefined && this.#detail !== 'watch';
    this.#detail = detail;
    recorder.now();
    if (detail === 'watch') {
      setHooks(false);
      this.#recordWatch();
      turns.start(hasProgramHooks());
      journal.start();
      recorder.journal = journal;
      return;
    }
    if (detail !== 'full') recorder.begin().lookStart(recorder.now(), lookReasons.indexOf(detail));
    if (hadHooks) return;
    recorder.journal = undefined;
    turns.stop();
    setHooks(true);
  }
}

/** Decides when a thread at level `watch` is throttled, so that its records take less time and space. */
export class Throttle {
  #isOn = false;
  #manyCallsUntilNs = 0;
  #before: Load;

  constructor(startNs: number) {
    this.#before = { timeNs: startNs, requests: 0, recordedCalls: 0 };
  }

  isOnAt(load: Load): boolean {
    const { timeNs, requests, recordedCalls } = load;
    const before = this.#before;
    const seconds = (timeNs - before.timeNs) / second;
    if (seconds < 1) return this.#isOn;
    this.#before = load;
    if (recordedCalls - before.recordedCalls > maxCallsPerSecond * seconds) this.#manyCallsUntilNs = timeNs + retryNs;
    const maxRequests = (this.#isOn ? maxRequestsPerSecond / 2 : maxRequestsPerSecond) * seconds;
    this.#isOn = timeNs < this.#manyCallsUntilNs || requests - before.requests > maxRequests;
    return this.#isOn;
  }
}
