// Runs a program in every order of its callbacks that can give another result.

import { type ChoiceName, type ChoicePlan, planOfChoices } from '../../model/schedule/choices.ts';
import { type ScheduledRun, userSteps } from '../../model/schedule/schedule.ts';
import { canBeChosen, isFileEffect } from '../../model/schedule/stepKinds.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SearchOptions } from '../exploration.ts';
import { outcomeOfRun } from '../outcomeOfRun.ts';
import { Outcomes } from '../outcomes.ts';
import { classifyRun, errorLine, findUsualErrors, type Run, withoutDetails } from '../run.ts';
import { timeIsUp } from '../timeLimit.ts';
import { explainOrder } from './explainOrder.ts';
import { type Attempt, OrderTree, type TreeState } from './orderTree.ts';

export interface ChoosingRunner {
  /**
   * Adds its stuck calls to the run. Several calls may be pending. Rejects if the search is canceled, and with `timeIsUp` if the run was
   * stopped. `furtherOrders`: those known to follow.
   */
  choose(plan: ChoicePlan, furtherOrders: number): Promise<ScheduledRun>;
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

type Options = Pick<SearchOptions, 'maxRuns' | 'jobs' | 'isTimeUp' | 'onProgress'>;

/** What a search needs in order to continue. It has nothing that the program has printed, because each outcome is run again. */
export interface OrdersState {
  readonly tree: TreeState;
  readonly outcomes: readonly { readonly order: readonly ChoiceName[]; readonly runs: number }[];
}

/** Only so many outcomes get a schedule, and only so many passing runs are compared with a failure. */
const maxKeptRuns = 1000;

/** Its results are valid at all times, also after the runner has rejected a call. Its memory grows only with the outcomes. */
export class AllOrders {
  /** With those of the search that this one continues. */
  runs = 0;
  readonly outcomes: Outcomes<Run> = new Outcomes(
    (run) => ({ ...outcomeOfRun(run), order: planOfChoices(run.choices).prefix }),
    maxKeptRuns,
  );
  /** The first passing runs, and after a failure the one that is nearest to it. */
  passing: Run[] = [];
  usualErrors: readonly string[] = [];
  #tree = new OrderTree();
  readonly #runner: ChoosingRunner;
  readonly #options: Options;
  readonly #pending = new Set<Promise<void>>();
  /** The errors whose order has been repeated, and the signatures whose messages vary. */
  readonly #compared = new Set<string>();
  #earlierRuns = 0;
  #notUnderstoodAt: string | undefined;
  #hasEndlessRun = false;
  #isRestoring = false;

  constructor(runner: ChoosingRunner, options: Options) {
    this.#runner = runner;
    this.#options = options;
  }

  /** Why not all orders were tried, apart from what the runner knows. */
  get doubts(): readonly TranslatableText[] {
    if (this.#runner.isOutOfScope()) return [];
    if (this.#hasEndlessRun) return [endless];
    const diverged = this.#tree.hasDiverged ? [divergence] : [];
    return this.runs > 0 && this.#tree.isExhausted ? diverged : [...diverged, ...this.#describeRest()];
  }

  /** Undefined unless further runs could complete the search. */
  get state(): OrdersState | undefined {
    if (this.runs === 0 || this.#isRestoring || this.#tree.isExhausted || this.#hasEndlessRun || this.#runner.isOutOfScope())
      return undefined;
    return { tree: this.#tree.state, outcomes: this.outcomes.list().map(({ order, runs }) => ({ order: order!, runs })) };
  }

  /** Call it before {@link explore}, with the state of a search of the same program. */
  async restore({ tree, outcomes }: OrdersState): Promise<void> {
    const restored = new OrderTree(tree);
    this.#isRestoring = true;
    for (const { order, runs } of outcomes) {
      const run = await this.#run({ prefix: order, avoided: [] });
      restored.hasDiverged ||= planOfChoices(run.choices).prefix.join() !== order.join();
      await this.#compareMessage(run);
      this.#count(run, runs);
      this.#earlierRuns += runs;
      this.#showProgress(restored.openBranches);
    }
    this.#tree = restored;
    this.#isRestoring = false;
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
    const problems = errors.filter((error) => error !== timeIsUp);
    if (problems.length > 0) throw problems[0];
  }

  /** Whether all orders have run, and none has failed. */
  get hasPassed(): boolean {
    return this.#tree.isExhausted && this.outcomes.list().every(({ error }) => error === null);
  }

  /** Takes a run with other random numbers. It is an outcome only if it has failed, because its other orders are not tried. */
  addIfFailing(scheduled: ScheduledRun): void {
    const run = classifyRun(scheduled, this.usualErrors);
    if (run.failure !== null) this.#count(run, 1);
  }

  #mayStart(): boolean {
    const started = this.runs - this.#earlierRuns + this.#pending.size;
    const isStopped = this.#hasEndlessRun || this.#runner.isOutOfScope() || (started > 0 && this.#options.isTimeUp());
    return !isStopped && started < (this.#options.maxRuns ?? Infinity);
  }

  async #try(attempt: Attempt): Promise<void> {
    const run = await this.#run(attempt.plan);
    this.#count(run, 1);
    // What would have followed is unknown.
    if (run.ended === 'timeLimit' && run.livelockAt === undefined) this.#hasEndlessRun = true;
    else this.#tree.add(attempt, run.choices ?? []);
    await this.#compareMessage(run);
    this.#showProgress(this.#tree.openBranches + this.#pending.size - 1);
  }

  #showProgress(openOrders: number): void {
    this.#options.onProgress({
      phase: 'exploring',
      runs: this.runs,
      maxRuns: this.#options.maxRuns,
      outcomes: this.outcomes.size,
      openOrders,
    });
  }

  async #run(plan: ChoicePlan): Promise<Run> {
    const scheduled = await this.#runner.choose(plan, this.#tree.openBranches);
    if (this.runs === 0 && scheduled.ended === 0) this.usualErrors = findUsualErrors(scheduled.output);
    return classifyRun(scheduled, this.usualErrors);
  }

  #count(run: Run, runs: number): void {
    this.runs += runs;
    this.outcomes.add(run, runs);
    this.#notUnderstoodAt ??= run.notUnderstoodAt;
    if (run.failure !== null) return;
    this.passing.push(run);
    if (this.passing.length < maxKeptRuns) return;
    const failing = this.outcomes.list().find(({ error }) => error !== null)?.run;
    this.passing = [(failing && explainOrder(failing, this.passing).passing) || run];
  }

  /** Repeats the order of a new error with a number or a quotation, to see whether that belongs to the order. */
  async #compareMessage(run: Run): Promise<void> {
    const { message, signature } = outcomeOfRun(run);
    if (message === undefined || !errorLine.test(message) || message === withoutDetails(message) || this.#runner.isOutOfScope()) return;
    if (this.#compared.has(message) || this.#compared.has(signature!)) return;
    this.#compared.add(message);
    const again = outcomeOfRun(await this.#run(planOfChoices(run.choices)));
    if (again.signature !== signature || again.message === message) return;
    this.#compared.add(signature!);
    this.outcomes.markVarying(signature);
  }

  #describeRest(): readonly TranslatableText[] {
    const open = { count: Math.max(1, this.#tree.openBranches) };
    const rest = [translatableText('The search stopped early. Orders that were known but not tried: {0}.', open)];
    if (this.#notUnderstoodAt !== undefined)
      rest.push(
        translatableText(
          'It is unknown which data the code at {0} reads and writes, so every order of the later callbacks must be tried.',
          this.#notUnderstoodAt,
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
