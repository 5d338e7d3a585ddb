// Decides which requests, jobs and handlers of messages get records, and which of them cause a closer look or save a trace.

import type { Recorder } from '../../recording/recorder.ts';
import { type OmittedActivities, RequestBudget } from './requestBudget.ts';

/** An activity over the budget is recorded after all if it takes longer than this, or fails. */
const slowNs = 100e6;
/** An activity that took longer than this causes a closer look. */
const verySlowNs = 500e6;

export function isNotable(durationNs: number, hasFailed: boolean): boolean {
  return hasFailed || durationNs > slowNs;
}

/** The ids of the last activities in which an operation has failed, each at its remainder. */
const withFailedOperation = new Float64Array(256);

export function markFailed(activity: number): void {
  withFailedOperation[activity % withFailedOperation.length] = activity;
}

/** Such a request has failed whatever its status, so it needs a record under load too. */
export function isMarkedFailed(activity: number): boolean {
  return withFailedOperation[activity % withFailedOperation.length] === activity;
}

export class ServedActivities {
  readonly #recorder: Recorder;
  readonly #budget: RequestBudget;
  readonly #lateBudget: RequestBudget;
  readonly omitted: OmittedActivities;

  /** @param notes - say that the trace has only samples, and that it also lacks slow or failed ones */
  constructor(recorder: Recorder, omitted: OmittedActivities, notes: { readonly sampled: string; readonly missing: string }) {
    this.#recorder = recorder;
    this.omitted = omitted;
    this.#budget = new RequestBudget(() => recorder.note(notes.sampled));
    this.#lateBudget = new RequestBudget(() => recorder.note(notes.missing));
  }

  /** Whether one that starts now gets its record at once. */
  keepsAtStart(startNs: number): boolean {
    return this.#budget.take(startNs, !this.#recorder.hasFullDetail);
  }

  /** Whether one that is open and has no record gets one now, because it may never end. */
  keepsWhileOpen(ageNs: number): boolean {
    return ageNs > slowNs && this.#lateBudget.take(this.#recorder.clock.time);
  }

  /** Whether one that has ended at the clock's last reading gets records. If so, pass it to {@link reportEnd} after them. */
  keepsAtEnd(durationNs: number, hasFailed: boolean, hasRecord: boolean): boolean {
    const recorder = this.#recorder;
    const isTrigger = recorder.triggers.isSlowRequest(durationNs);
    if (hasFailed || durationNs > verySlowNs) recorder.lookCloser(hasFailed ? 'error' : 'slow request');
    return hasRecord || isTrigger || (isNotable(durationNs, hasFailed) && this.#lateBudget.take(recorder.clock.time));
  }

  reportEnd(durationNs: number, name: string): void {
    const { triggers } = this.#recorder;
    if (triggers.isSlowRequest(durationNs)) triggers.onSlowRequest(durationNs, name);
  }
}
