// Runs a program in every order of its callbacks that can give another result.

import type { ChoicePlan } from '../../model/schedule/choices.ts';
import { type ScheduledRun, userSteps } from '../../model/schedule/schedule.ts';
import { canBeChosen, isFileEffect } from '../../model/schedule/stepKinds.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SearchOptions } from '../exploration.ts';
import { outcomeOfRun } from '../outcomeOfRun.ts';
import { Outcomes } from '../outcomes.ts';
import { classifyRun, findUsualErrors, type Run } from '../run.ts';
import { type Attempt, OrderTree } from './orderTree.ts';

export interface ChoosingRunner {
  /** Adds its deadlock to the run. Several calls may be pending. Rejects if the search is canceled. */
  choose(plan: ChoicePlan): Promise<ScheduledRun>;
  /** Whether a run has used something whose order can't be chosen, so that further runs would prove nothing. */
  isOutOfScope(): boolean;
}

/** A program with more callbacks than this seldom has few enough orders. */
const maxCallbacksOfSmallProgram = 60;

/** Whether the search of all orders is worth offering for the program of this run. */
export function fitsAllOrders({ schedule: { threads } }: ScheduledRun): boolean {
  if (threads.length !== 1) return false;
  const kinds = userSteps(threads[0]!).map(({ kind }) => kind);
  const callbacks = kinds.filter((kind) => !isFileEffect(kind)).length;
  return kinds.every(canBeChosen) && callbacks > 1 && callbacks <= maxCallbacksOfSmallProgram;
}

/** Its results are valid at all times, also after the runner has rejected a call. */
export class AllOrders {
  readonly runs: Run[] = [];
  readonly outcomes: Outcomes<Run> = new Outcomes(outcomeOfRun);
  usualErrors: readonly string[] = [];
  readonly #tree = new OrderTree();
  readonly #runner: ChoosingRunner;
  readonly #options: Pick<SearchOptions, 'maxRuns' | 'jobs' | 'isTimeUp' | 'onProgress'>;
  readonly #pending = new Set<Promise<void>>();
  #isExhausted = false;
  #hasEndlessRun = false;

  constructor(runner: ChoosingRunner, options: Pick<SearchOptions, 'maxRuns' | 'jobs' | 'isTimeUp' | 'onProgress'>) {
    this.#runner = runner;
    this.#options = options;
  }

  /** Why not all orders were tried, apart from what the runner knows. */
  get doubts(): readonly TranslatableText[] {
    if (this.#runner.isOutOfScope()) return [];
    if (this.#hasEndlessRun) return [endless];
    const diverged = this.#tree.hasDiverged ? [divergence] : [];
    return this.#isExhausted ? diverged : [...diverged, ...this.#describeRest()];
  }

  async explore(): Promise<void> {
    const errors: unknown[] = [];
    for (;;) {
      const hasRoom = this.#pending.size < this.#options.jobs();
      const attempt = hasRoom && errors.length === 0 && this.#mayStart() ? this.#tree.next() : undefined;
      if (attempt !== undefined) {
        const run: Promise<void> = this.#try(attempt)
          .catch((error: unknown) => void errors.push(error))
          .finally(() => this.#pending.delete(run));
        this.#pending.add(run);
      } else if (this.#pending.size > 0) await Promise.race(this.#pending);
      else break;
    }
    if (errors.length > 0) throw errors[0];
    this.#isExhausted = this.runs.length > 0 && this.#tree.openBranches === 0;
  }

  #mayStart(): boolean {
    const started = this.runs.length + this.#pending.size;
    const isStopped = this.#hasEndlessRun || this.#runner.isOutOfScope() || (started > 0 && this.#options.isTimeUp());
    return !isStopped && started < (this.#options.maxRuns ?? Infinity);
  }

  async #try(attempt: Attempt): Promise<void> {
    const scheduled = await this.#runner.choose(attempt.plan);
    if (this.runs.length === 0 && scheduled.ended === 0) this.usualErrors = findUsualErrors(scheduled.output);
    const run = classifyRun(scheduled, this.usualErrors);
    this.runs.push(run);
    this.outcomes.add(run);
    // What would have followed is unknown.
    if (run.ended === 'timeLimit') this.#hasEndlessRun = true;
    else this.#tree.add(attempt, run.choices ?? []);
    this.#options.onProgress({
      phase: 'exploring',
      runs: this.runs.length,
      maxRuns: this.#options.maxRuns,
      outcomes: this.outcomes.size,
      openOrders: this.#tree.openBranches + this.#pending.size - 1,
    });
  }

  #describeRest(): readonly TranslatableText[] {
    const open = { count: Math.max(1, this.#tree.openBranches) };
    const rest = [translatableText('The search stopped early. Orders that were known but not tried: {0}.', open)];
    const line = this.runs.find(({ notUnderstoodAt }) => notUnderstoodAt !== undefined)?.notUnderstoodAt;
    if (line !== undefined)
      rest.push(
        translatableText(
          'It is unknown which data the code at {0} reads and writes, so every order of the later callbacks must be tried.',
          line,
        ),
      );
    return rest;
  }
}

const endless = translatableText(
  'The search stopped because a run did not end. An interval or an endless loop has infinitely many orders.',
);
const divergence = translatableText(
  'Two runs with the same order ran different callbacks, so the program also depends on something other than the order.',
);
