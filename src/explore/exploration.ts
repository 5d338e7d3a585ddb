// Runs a command under many schedules until one changes its outcome, then shrinks that schedule and explains it. Long because all these phases share one count of runs and one result.

import type { Plan } from '../model/schedule/contract.ts';
import type { DecidingEvent, ExplorationProgress, FailureExplanation } from '../model/schedule/report.ts';
import type { ScheduledRun } from '../model/schedule/schedule.ts';
import { type TranslatableText, translatableText } from '../model/texts/translatableText.ts';
import { type CommandAim, planOfAim } from './commands/aimCommands.ts';
import { findDecidingCommands } from './commands/decidingCommands.ts';
import { findDelayedCommands } from './commands/delayedCommands.ts';
import { confirmFailure, type Repeater, verifications } from './confirmation.ts';
import { dependsOnRandom, explainFailure, unknownOrder } from './explainFailure.ts';
import { withNewSecond } from './newSecond.ts';
import { outcomeOfRun } from './outcomeOfRun.ts';
import { Outcomes } from './outcomes.ts';
import { Planner } from './planner.ts';
import { byOutcome, classifyRun, findUsualErrors, haveSameOutcome, orderOf, type Run, type Runner } from './run.ts';
import { delaysOf, planOf, Shrinker, singleDelaysFor } from './shrink.ts';
import { aimDelays } from './strategies.ts';
import { timeIsUp, undone, withTimeLimit } from './timeLimit.ts';

export interface SearchOptions {
  /** The seed of the baseline run. The others follow it. */
  readonly seed: number;
  readonly maxRuns: number | null;
  /** How many runs may be pending at a time. What the runs do can lower it. */
  readonly jobs: () => number;
  /** From then on, no run starts, except for the first one. */
  readonly isTimeUp: () => boolean;
  /** Returns whether the time for shrinking is up, which starts with this call. */
  readonly startShrinking: () => () => boolean;
  readonly onProgress: (progress: ExplorationProgress) => void;
  /** Called when a failure has happened twice, and when its two events are known. Further runs can still refute both. */
  readonly onFailure?: (failure: ExplainedFailure) => void;
}

export interface ExplainedFailure {
  /** The seed that has found it. */
  readonly seed: number;
  readonly failing: Run;
  readonly passing: Run;
  readonly story: FailureExplanation;
  /** The two events in the passing run, if they are other steps there. */
  readonly passingOrder?: readonly DecidingEvent[];
  /** Set once its confirmation is complete. */
  readonly isConfirmed?: true;
  readonly hasDivergedReplay?: boolean;
}

/** A run that differs from the baseline in passing or failing. */
interface ChangedRun {
  readonly seed: number;
  readonly run: Run;
  readonly commandAim: CommandAim | undefined;
}

/** Variables are recorded after this many runs have passed, if as many are left. That costs more than an early failure should. */
const runsBeforeVariables = 6;
/** After this many failures that their delays don't repeat, the search for one that they do ends. */
const maxUnshrinkable = 3;
/** How often both runs are repeated from their plans before the report names the seed, or the delays. Chance passes once in 4ⁿ times. */
const repeats = { ofSeed: 5, ofDelays: 2 };

export const canceledAfterFailure: TranslatableText = translatableText(
  'A run failed, but the search was canceled before it could repeat the failure.',
);

const inexactReplays = {
  realDate: translatableText(
    'A replay is not exact: the program uses a real server, so it gets the real date and that server’s current data. A failure that depends on them may not repeat.',
  ),
  diverged: translatableText('A replay did not follow this schedule, so it was not counted. The same delays caused the failure again.'),
};

/** Its results are valid at all times, also after the runner has rejected a call. */
export class Exploration {
  runs = 0;
  /** Of each of those runs that has passed. */
  readonly waitingLines: ScheduledRun['waitingLines'][] = [];
  readonly outcomes: Outcomes<Run> = new Outcomes(outcomeOfRun);
  failure: ExplainedFailure | undefined;
  /** The run without delays. */
  baseline: Run | undefined;
  hasPassed = false;
  /** Whether the baseline run has passed, and has failed when it was repeated on the data that other runs had used. */
  hasFailedOnUsedData = false;
  usualErrors: readonly string[] = [];
  /** Failures that neither their delays nor a replay could repeat. */
  readonly unconfirmed: Run[] = [];
  readonly #runner: Runner;
  readonly #options: SearchOptions;
  readonly #orders = new Set<number>();
  #runsAlone = false;
  #planner: Planner | undefined;
  #unshrinkable = 0;
  #hasFailed = false;
  /** What the time of the search was too short for. */
  #undone: TranslatableText | undefined;

  constructor(runner: Runner, options: SearchOptions) {
    this.#runner = withTimeLimit(runner, () => this.baseline !== undefined && options.isTimeUp());
    this.#options = options;
  }

  /** The number of different orders among the runs. */
  get orders(): number {
    return this.#orders.size;
  }

  /** Why its result means less than it seems to. */
  get doubts(): readonly TranslatableText[] {
    if (this.failure !== undefined) return this.#doubtsAbout(this.failure);
    if (!this.hasPassed || this.unconfirmed.length > 0) return [];
    if (this.#hasFailed) return [canceledAfterFailure];
    if (this.orders > 1) return [];
    return [
      this.runs === 1
        ? translatableText('Only the run without delays was tried, so no other order was checked.')
        : translatableText('None of the delays changed the order of callbacks, so only one order was checked.'),
    ];
  }

  #doubtsAbout({ failing, hasDivergedReplay }: ExplainedFailure): readonly TranslatableText[] {
    return [
      ...(this.#undone ? [this.#undone] : []),
      ...(failing.schedule.usesRealServer ? [inexactReplays.realDate] : []),
      ...(hasDivergedReplay ? [inexactReplays.diverged] : []),
    ];
  }

  async explore(): Promise<void> {
    this.#setBaseline(this.#count(await this.#run({ seed: this.#options.seed, delays: {} })));
    this.#planner = new Planner(this.baseline!, this.#options.seed);
    while (this.#mayContinue(this.runs)) {
      const found = await this.#search(this.baseline!);
      if (found !== undefined && (await this.#followUp(found, this.baseline!))) return;
    }
    if (this.failure !== undefined && this.#options.isTimeUp()) this.#undone = undone.explaining;
  }

  /** Returns whether the search ends. */
  async #followUp(found: ChangedRun, baseline: Run): Promise<boolean> {
    try {
      if (await this.#isDataSpoiled(baseline)) return true;
      return (await this.#explainByCommands(found)) || (await this.#investigate(found.seed, found.run, baseline));
    } catch (error) {
      if (error !== timeIsUp) throw error;
      this.#keepUnfinished(found, baseline);
      return true;
    }
  }

  /** A run has failed, so the lack of time must not turn that into "No failure". */
  #keepUnfinished({ seed, run }: ChangedRun, baseline: Run): void {
    if (this.failure === undefined) {
      this.failure = { seed, ...byOutcome(run, baseline), story: unknownOrder };
      this.#undone = undone.repeating;
    } else if (this.failure.story.order === null) this.#undone = undone.explaining;
    else if (!this.failure.isConfirmed) this.#undone = undone.confirming;
  }

  get #jobs(): number {
    return this.#runsAlone ? 1 : this.#options.jobs();
  }

  /** Whether the order that has passed at first now fails every time. No later run could then say anything about orders. */
  async #isDataSpoiled(baseline: Run): Promise<boolean> {
    if (baseline.failure !== null || !this.#runner.sharesData?.()) return false;
    const failed: Run[] = [];
    while (failed.length < verifications) {
      const repeated = await this.#run({ seed: baseline.schedule.seed, delays: {} });
      if (repeated.failure === null) return false;
      this.hasFailedOnUsedData = true;
      failed.push(repeated);
    }
    this.unconfirmed.push(failed[0]!);
    return true;
  }

  #setBaseline(run: Run): void {
    this.baseline = run;
    if (run.failure === null) this.usualErrors = findUsualErrors(run.output);
  }

  #mayContinue(started: number): boolean {
    const maxRuns = Math.min(
      this.#options.maxRuns ?? Number.POSITIVE_INFINITY,
      this.hasPassed ? Number.POSITIVE_INFINITY : this.#planner!.maxRunsWithoutPass,
    );
    return started < maxRuns && this.#unshrinkable < maxUnshrinkable && !this.#options.isTimeUp();
  }

  /** Returns the first run that differs from the baseline in passing or failing. No run is pending afterwards. */
  async #search(baseline: Run): Promise<ChangedRun | undefined> {
    const changed: ChangedRun[] = [];
    const errors: unknown[] = [];
    let started = this.runs;
    const work = async (job: number): Promise<void> => {
      while (job < this.#jobs && changed.length + errors.length === 0 && this.#mayContinue(started)) {
        const { seed, plan, commandAim } = this.#planner!.next(started++, baseline);
        const run = this.#count(await this.#run(plan, { usesSourceMaps: false }));
        if (commandAim) this.#planner!.commandAims.noteRun(commandAim, run);
        if (differInPassing(run, baseline)) changed.push({ seed, run, commandAim });
        if (this.runs === runsBeforeVariables) await this.#aimAtVariables(baseline);
        if (changed.length === 0 && this.#mayContinue(started)) await this.#planner!.commandAims.sortByRows(this.#runner);
      }
    };
    await Promise.all(Array.from({ length: this.#jobs }, (_, job) => work(job).catch((error: unknown) => errors.push(error))));
    const problems = errors.filter((error) => error !== timeIsUp);
    if (problems.length > 0) throw problems[0];
    return changed.sort((a, b) => a.seed - b.seed)[0];
  }

  async #aimAtVariables(baseline: Run): Promise<void> {
    if (this.#hasFailed || !this.#mayContinue(2 * runsBeforeVariables - 1)) return;
    const recorded = await this.#runner.findVariables?.(baseline);
    if (recorded) this.#planner!.aims.unshift(...aimDelays(recorded).filter(({ shared }) => shared?.kind === 'variable'));
  }

  /** Returns whether the order of two commands explains the failure. Aimed runs repeat a failure that its own aim does not explain. */
  async #explainByCommands({ run: found, commandAim }: ChangedRun): Promise<boolean> {
    const run = this.#createShrinkingRun();
    const explains = async (aim: CommandAim, aimed: Run): Promise<boolean> =>
      this.#keepCommands(await findDecidingCommands(aim, aimed, run));
    if (commandAim !== undefined && (await explains(commandAim, found))) return true;
    if (commandAim === undefined && found.failure === null && (await this.#keepCommands(await findDelayedCommands(found, run))))
      return true;
    const suspects = await this.#planner!.commandAims.suspectsFor(found, this.#runner);
    for (const aim of new Set(commandAim === undefined ? suspects : [commandAim, ...suspects])) {
      const repeated = await run(planOfAim(this.#options.seed, aim));
      if (haveSameOutcome(repeated, found) && (await explains(aim, repeated))) return true;
    }
    return false;
  }

  #createShrinkingRun(): (plan: Plan) => Promise<Run> {
    let runs = 0;
    return (plan) => {
      this.#options.onProgress({ phase: 'shrinking', runs: runs++, maxRuns: null });
      return this.#run(plan);
    };
  }

  async #keepCommands(explained: Omit<ExplainedFailure, 'seed'> | null): Promise<boolean> {
    const earlier = this.failure;
    const isKept = explained !== null && (await this.#keepIfRepeatable({ seed: this.#options.seed, ...explained }));
    if (!isKept) this.failure = earlier;
    return isKept;
  }

  /** Returns whether the failure is explained. It must happen again while no other run could disturb it. */
  async #investigate(seed: number, found: Run, baseline: Run): Promise<boolean> {
    const { schedule } = found;
    const [single] = baseline.failure === null ? singleDelaysFor(schedule, baseline.schedule) : [];
    const shortcut = single && (await this.#run(planOf(baseline.schedule.seed, [single])));
    const isEnough = shortcut !== undefined && haveSameOutcome(shortcut, found);
    const again = isEnough ? shortcut : await this.#run(planOf(schedule.seed, delaysOf(schedule)));
    const undelayed = isEnough ? baseline : await this.#run({ seed: schedule.seed, delays: {} });
    const isRepeated = haveSameOutcome(again, found);
    if (isRepeated && !differInPassing(undelayed, baseline) && (await this.#shrink(seed, again, undelayed))) return true;
    const isBySeed = differInPassing(undelayed, baseline) && schedule.seed !== baseline.schedule.seed;
    const bySeed = { seed, ...byOutcome(undelayed, baseline), story: dependsOnRandom };
    if (isBySeed && (await this.#doPlansDecide([undelayed, baseline], repeats.ofSeed)) && (await this.#keepIfRepeatable(bySeed)))
      return true;

    this.#unshrinkable++;
    const runs = byOutcome(found, baseline);
    if (this.failure === undefined && !(await this.#keepIfRepeatable({ seed, ...runs, story: unknownOrder })))
      this.unconfirmed.push(runs.failing);
    // The runs may have shared a port or a database, or the first one may have failed for a reason of its own.
    this.#runsAlone = true;
    if (undelayed.failure === null) this.#setBaseline(undelayed);
    return false;
  }

  async #shrink(seed: number, changed: Run, undelayed: Run): Promise<boolean> {
    const earlier = this.failure;
    // In case it is canceled.
    this.failure = { seed, ...byOutcome(changed, undelayed), story: unknownOrder };
    this.#options.onFailure?.(this.failure);
    const shrinker = new Shrinker(changed, undelayed, this.#createShrinkingRun(), this.#options.startShrinking());
    await shrinker.shrink();
    const { failing, passing } = byOutcome(shrinker.changed, shrinker.unchanged);
    const story = explainFailure(failing, passing, shrinker.samples, shrinker.readings);
    const isKept = await this.#keepIfRepeatable({ seed, failing, passing, story: { ...story, delays: [] } });
    if (!isKept) this.failure = earlier;
    else this.failure = { ...this.failure, story: { ...story, delays: await this.#confirmDelays(story, shrinker, undelayed) } };
    return isKept;
  }

  /** Returns what is enough to change the outcome. A tick may only be enough if it starts a new second. */
  async #confirmDelays(
    { delays, order }: FailureExplanation,
    { changed, readings }: Shrinker,
    undelayed: Run,
  ): Promise<FailureExplanation['delays']> {
    if (delays.length === 0 || (await this.#doPlansDecide([changed, undelayed], repeats.ofDelays))) return delays;
    if (readings === undefined || order === null || !(await this.#doPlansDecide([changed, undelayed], repeats.ofDelays, true))) return [];
    return [{ ...order[1], text: translatableText('The clock moves to the next second between these two reads.') }];
  }

  /** Whether their seeds and delays alone repeat their outcomes. A replay can't show that, because it also forces the order of a database's answers. */
  async #doPlansDecide(runs: readonly Run[], times: number, startsSecond = false): Promise<boolean> {
    for (let count = 0; count < times; count++)
      // The order changes, so that an outcome that merely alternates does not pass.
      for (const run of count % 2 === 0 ? runs : runs.toReversed()) {
        const plan = planOf(run.schedule.seed, delaysOf(run.schedule));
        if (!haveSameOutcome(await this.#run(plan, { startsSecond, usesSourceMaps: false }), run)) return false;
      }
    return true;
  }

  async #keepIfRepeatable(failure: ExplainedFailure): Promise<boolean> {
    const repeater: Repeater = {
      run: (plan, usesSourceMaps) => this.#run(plan, { usesSourceMaps }),
      replay: async (schedule, usesSourceMaps) => this.#classify(await this.#runner.replay(schedule, usesSourceMaps)),
    };
    const confirmed = await confirmFailure(failure.failing, failure.passing, repeater, () => {
      if (failure.story.order === null) return;
      this.failure = failure;
      this.#options.onFailure?.(failure);
    });
    if (confirmed === null) return false;

    const { hasDivergedReplay } = confirmed;
    const failing = failure.story === unknownOrder ? confirmed.repeated : confirmed.failing;
    this.failure = { ...failure, failing, hasDivergedReplay, isConfirmed: true };
    return true;
  }

  async #run(plan: Plan, { usesSourceMaps = true, startsSecond = true } = {}): Promise<Run> {
    const timed = startsSecond && this.baseline ? withNewSecond(plan, this.baseline.schedule) : plan;
    return this.#classify(await this.#runner.run(timed, usesSourceMaps));
  }

  #classify(run: ScheduledRun): Run {
    const classified = classifyRun(run, this.usualErrors);
    this.outcomes.compareWithSameOrder(classified, `${classified.schedule.seed} ${orderOf(classified)}`);
    return classified;
  }

  #count(run: Run): Run {
    this.hasPassed ||= run.failure === null;
    this.#hasFailed ||= run.failure !== null;
    this.#orders.add(orderOf(run));
    this.outcomes.add(run);
    if (run.failure === null) this.waitingLines.push(run.waitingLines);
    this.#options.onProgress({ phase: 'exploring', runs: ++this.runs, maxRuns: this.#options.maxRuns });
    return run;
  }
}

function differInPassing(a: Run, b: Run): boolean {
  return (a.failure === null) !== (b.failure === null);
}
