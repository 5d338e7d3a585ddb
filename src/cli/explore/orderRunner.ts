// Runs the orders of `explore --all`, in a warm process as long as nothing speaks against it.

import type { ChoosingRunner } from '../../explore/orders/allOrders.ts';
import { findExtremeSeeds } from '../../explore/orders/extremeSeeds.ts';
import { listUnsplitInRaces } from '../../explore/orders/races.ts';
import { type ChoicePlan, planOfChoices } from '../../model/schedule/choices.ts';
import type { Obstacle } from '../../model/schedule/keptRunner.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import { areAlike, Confirmations } from './confirmations.ts';
import { requireEnded, runFirst, type Session } from './session.ts';

/** A run in a warm process has differed from its repetition, so no earlier result of the search can be trusted. */
export class WarmRunDiffers extends Error {}

/** The first order is repeated after the first warm run, after each such number of runs, and at the end. */
const runsBetweenChecks = 200;
/** A warm process pays off from about four runs on. So it starts when so many orders have run, or are known to follow. */
const minRuns = 3;

export class OrderRunner implements ChoosingRunner {
  readonly #session: Session;
  readonly #confirmations = new Confirmations();
  /** It has had a new process. */
  #first: ScheduledRun | undefined;
  /** The paths through the code on which a trace has shown no stuck call. */
  readonly #clearPaths = new Set<ScheduledRun['codePath']>();
  #runs = 0;
  #warmRuns = 0;
  #checkedRuns = 0;

  constructor(session: Session) {
    this.#session = session;
  }

  get obstacle(): Obstacle | undefined {
    return this.#confirmations.obstacle;
  }

  get isWarm(): boolean {
    return this.#session.command.keptKind === 'program' && this.obstacle === undefined;
  }

  isOutOfScope(): boolean {
    return this.#session.command.limits.has('unordered');
  }

  /** @throws WarmRunDiffers */
  async choose(plan: ChoicePlan, furtherOrders: number): Promise<ScheduledRun> {
    const isWorthIt = this.#warmRuns > 0 || Math.max(this.#runs, furtherOrders) >= minRuns;
    if (this.#runs++ > 0) return this.isWarm && isWorthIt ? this.#chooseWarm(plan) : this.#chooseFresh(plan);
    this.#first = await runFirst(() => this.#chooseFresh(plan), this.#session);
    return this.#first;
  }

  /** Repeats the first order, which shows a state that the warm process has kept without noticing. @throws WarmRunDiffers */
  async checkFirstOrder(): Promise<void> {
    const { command, request } = this.#session;
    if (!this.isWarm || this.#first === undefined || this.#warmRuns === this.#checkedRuns) return;
    this.#checkedRuns = this.#warmRuns;
    const again = requireEnded(await command.chooseKeepingProcess(request.seed, planOfChoices(this.#first.choices)), this.#session);
    this.#confirmations.note(again);
    if (!again.isWarm || areAlike(again, this.#first)) return;
    this.#confirmations.obstacle = ['otherResult', ''];
    throw new WarmRunDiffers();
  }

  /** If it is unknown whether random sleeps can reach the timeout of a test, yields runs in which they are long. */
  async *runWithExtremeSleeps(): AsyncGenerator<ScheduledRun> {
    if (this.#first === undefined || !this.#session.command.limits.has('varyingSleep') || this.isOutOfScope()) return;
    for (const seed of findExtremeSeeds(this.#first.schedule.threads[0]!.name)) yield this.#chooseFresh({ prefix: [], avoided: [] }, seed);
  }

  async #chooseWarm(plan: ChoicePlan): Promise<ScheduledRun> {
    const { command, request } = this.#session;
    const run = this.#check(await command.chooseKeepingProcess(request.seed, plan));
    this.#confirmations.note(run);
    if (++this.#warmRuns % runsBetweenChecks === 1) await this.checkFirstOrder();

    const isNewPath = run.ended === 0 && !this.#clearPaths.has(run.codePath);
    const mayBeStuck = isNewPath || (run.ended !== 'timeLimit' && run.waitingLines!.length > 0);
    const repeat = (): Promise<ScheduledRun> => this.#chooseFresh(planOfChoices(run.choices));
    if (!run.isWarm) return mayBeStuck ? repeat() : run;
    const confirmed = run.ended !== 0 || mayBeStuck ? await this.#confirmations.confirm(run, repeat) : run;
    if (confirmed === null) throw new WarmRunDiffers();
    return confirmed;
  }

  async #chooseFresh(plan: ChoicePlan, seed: number = this.#session.request.seed): Promise<ScheduledRun> {
    const { command, stuckCalls } = this.#session;
    const trace = command.newTracePath();
    const run = stuckCalls.judgeTraced(this.#check(await command.choose(seed, plan, trace)), trace);
    if (run.ended === 0 && (run.deadlock ?? run.neverSettled) === undefined) this.#clearPaths.add(run.codePath);
    return run;
  }

  /** Notes what the run shows about the limits of the search. @throws timeIsUp */
  #check<Run extends ScheduledRun>(run: Run): Run {
    requireEnded(run, this.#session);
    const { limits } = this.#session.command;
    const { threads } = run.schedule;
    limits.add(listUnsplitInRaces(run.choices ?? []).map((name) => ['unsplitFile', name]));
    if (threads.length > 0 && !threads.some(({ sleepsAnyTime }) => sleepsAnyTime)) limits.add([['unordered', 'a test runner']]);
    else if (threads.length > 1 && !limits.has('unordered')) limits.add([['unordered', 'another process']]);
    return run;
  }
}
