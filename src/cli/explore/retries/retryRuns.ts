// Runs the command of `explore --retry` with one plan after another, within its limits, and reads the trace of each run.

import { existsSync } from 'node:fs';
import { type ChosenJob, chosenJobsOf } from '../../../analysis/attempts/injections.ts';
import { HostError } from '../../../host/errors.ts';
import type { ScheduledCommand } from '../../../host/explore/scheduledCommand.ts';
import { startWorkOn } from '../../../host/system/shortWork.ts';
import { replayRun } from '../../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../host/traces/readRecordedRun.ts';
import type { RetryPlan } from '../../../model/schedule/retries.ts';
import type { ScheduledRun } from '../../../model/schedule/schedule.ts';
import { endOfRun, maxLoadedRecords } from '../../../model/trace/excerpt.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { unlessCanceled } from '../cancelation.ts';
import type { GuardedRequest } from '../guardedRuns.ts';

export interface RetryRequest extends GuardedRequest {
  readonly maxRuns: number;
  /** Of each run. Null to derive it from the first one. */
  readonly limitMs: number | null;
  /** Gets a line that says what the next run does. */
  readonly onRun: (text: string) => void;
}

export interface RetryRun extends Pick<ScheduledRun, 'ended' | 'output'> {
  /** It is deleted with the copies. */
  readonly path: string;
  readonly trace: Trace;
  readonly jobs: readonly ChosenJob[];
}

/** A sweep calls the first job of each test several times. */
const slowdown = 5;
/** By default, BullMQ and Bull deliver a stalled job again within a minute. A longer back-off needs `--timeout`. */
const libraryDelayMs = 90_000;

export class RetryRuns {
  count = 0;
  readonly #command: ScheduledCommand;
  readonly #request: RetryRequest;
  #firstMs: number | undefined;

  constructor(command: ScheduledCommand, request: RetryRequest) {
    this.#command = command;
    this.#request = request;
  }

  /** Resolves to null if no run is left, or the search is canceled. @throws HostError */
  async run(plan: RetryPlan): Promise<RetryRun | null> {
    const { maxRuns, limitMs, signal, onRun } = this.#request;
    if (this.count === maxRuns || signal.aborted) return null;
    onRun(`Run ${++this.count}: ${describePlan(plan)}`);
    this.#command.limitMs = limitMs ?? this.#defaultLimitMs(plan);
    const path = this.#command.newTracePath();
    const startMs = performance.now();
    const run = await unlessCanceled(this.#command.retry(plan, path), signal);
    this.#firstMs ??= performance.now() - startMs;
    if (run === null) return null;

    if (!existsSync(path)) throw new HostError('OUTPUT_UNWRITABLE', `${path}: expected the trace of the run, but it could not be written`);
    const trace = replayRun(path, startWorkOn(endOfRun(readRecordedRun(path), maxLoadedRecords)));
    return { ended: run.ended, output: run.output, path, trace, jobs: chosenJobsOf(trace) };
  }

  #defaultLimitMs({ kind }: RetryPlan): number | null {
    if (this.#firstMs === undefined) return null;
    return slowdown * this.#firstMs + (kind === 'confirm' ? libraryDelayMs : 0);
  }
}

function describePlan(plan: RetryPlan): string {
  if (plan.kind === 'undisturbed') return 'no injection';
  if (plan.kind === 'sweep') return `all injections into ${plan.job ?? 'all jobs'}`;
  return plan.kind === 'single' ? `one injection into ${plan.job}` : 'the same injection, with the retry of the library';
}
