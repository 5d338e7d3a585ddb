// Runs a command under many schedules until one changes its outcome, then shrinks that schedule and explains it.

import type { Plan } from '../model/schedule/contract.ts';
import { hashText } from '../model/schedule/random.ts';
import type { ExplorationProgress, FailureStory } from '../model/schedule/report.ts';
import { ownSteps, type ScheduledRun } from '../model/schedule/schedule.ts';
import { findUsualErrors, haveSameOutcome, judge, type Run, type Runner } from './run.ts';
import { delaysOf, planOf, Shrinker } from './shrink.ts';
import { dependsOnRandom, explainFailure, unknownOrder } from './story.ts';
import { planFor } from './strategies.ts';

export interface SearchOptions {
  /** The seed of the calm run. The others follow it. */
  readonly seed: number;
  readonly maxRuns: number | null;
  readonly jobs: number;
  readonly isTimeUp: () => boolean;
  readonly onProgress: (progress: ExplorationProgress) => void;
}

export interface ExplainedFailure {
  /** The seed that has found it. */
  readonly seed: number;
  readonly failing: Run;
  readonly passing: Run;
  readonly story: FailureStory;
}

/** A command that fails in the calm run and in this many others is not flaky. */
const maxRunsWithoutPass = 24;
/** After this many failures that only a replay repeats, the search for one that can be shrunk ends. */
const maxUnshrinkable = 3;

/** Its results are valid at all times, also after the runner has rejected a call. */
export class Exploration {
  runs = 0;
  calm: Run | undefined;
  usualErrors: readonly string[] = [];
  /** Failures that neither their delays nor a replay could repeat. */
  readonly unconfirmed: Run[] = [];
  readonly #runner: Runner;
  readonly #options: SearchOptions;
  readonly #orders = new Set<number>();
  #jobs: number;
  #unshrinkable = 0;
  #explain: (() => ExplainedFailure) | undefined;

  constructor(runner: Runner, options: SearchOptions) {
    this.#runner = runner;
    this.#options = options;
    this.#jobs = options.jobs;
  }

  /** The number of different orders among the runs. */
  get orders(): number {
    return this.#orders.size;
  }

  get failure(): ExplainedFailure | undefined {
    return this.#explain?.();
  }

  async explore(): Promise<void> {
    const calm = this.#count(await this.#run({ seed: this.#options.seed, delays: {} }));
    this.calm = calm;
    if (calm.failure === null) this.usualErrors = findUsualErrors(calm.output);
    while (this.#mayContinue(this.runs)) {
      for (const { seed, run } of await this.#search(calm)) {
        if (await this.#investigate(seed, run, calm)) return;
      }
    }
  }

  #mayContinue(started: number): boolean {
    const maxRuns = Math.min(
      this.#options.maxRuns ?? Number.POSITIVE_INFINITY,
      this.calm!.failure ? maxRunsWithoutPass : Number.POSITIVE_INFINITY,
    );
    return started < maxRuns && this.#unshrinkable < maxUnshrinkable && !this.#options.isTimeUp();
  }

  /** Returns the runs that differ from the calm run in passing or failing, by seed. No run is pending then. */
  async #search(calm: Run): Promise<readonly { readonly seed: number; readonly run: Run }[]> {
    const changed: { readonly seed: number; readonly run: Run }[] = [];
    let started = this.runs;
    const work = async (): Promise<void> => {
      while (changed.length === 0 && this.#mayContinue(started)) {
        const seed = this.#options.seed + started++;
        const run = this.#count(await this.#run(planFor(seed, calm.schedule), false));
        if ((run.failure === null) !== (calm.failure === null)) changed.push({ seed, run });
      }
    };
    await Promise.all(Array.from({ length: this.#jobs }, work));
    return changed.sort((a, b) => a.seed - b.seed);
  }

  /** Returns whether the failure is explained. It must happen again while no other run could disturb it. */
  async #investigate(seed: number, found: Run, calm: Run): Promise<boolean> {
    const { schedule } = found;
    const again = await this.#run(planOf(schedule.seed, delaysOf(schedule)));
    if (!haveSameOutcome(again, found)) return this.#keepIfReplayable(seed, found, calm);
    const undelayed = await this.#run({ seed: schedule.seed, delays: {} });
    if ((undelayed.failure === null) !== (calm.failure === null)) {
      if (!(await this.#isDecidedBySeed(undelayed, calm))) return this.#keepIfReplayable(seed, undelayed, calm);
      this.#explain = () => ({ seed, ...byOutcome(undelayed, calm), story: dependsOnRandom });
      return true;
    }
    await this.#shrink(seed, again, undelayed);
    return true;
  }

  /** Otherwise something outside the scheduler has changed the outcome. */
  async #isDecidedBySeed(...runs: readonly [Run, Run]): Promise<boolean> {
    for (const run of [...runs, ...runs, ...runs]) {
      if (!haveSameOutcome(await this.#run({ seed: run.schedule.seed, delays: {} }), run)) return false;
    }
    return true;
  }

  async #shrink(seed: number, changed: Run, undelayed: Run): Promise<void> {
    let runs = 0;
    const shrinker = new Shrinker(changed, undelayed, (plan) => {
      this.#options.onProgress({ phase: 'shrinking', runs: runs++, maxRuns: null });
      return this.#run(plan);
    });
    this.#explain = () => {
      const { failing, passing } = byOutcome(shrinker.changed, shrinker.unchanged);
      return { seed, failing, passing, story: explainFailure(failing, passing, shrinker.samples) };
    };
    await shrinker.shrink();
  }

  async #keepIfReplayable(seed: number, found: Run, calm: Run): Promise<false> {
    const { failing, passing } = byOutcome(found, calm);
    const replayed = this.#judge(await this.#runner.replay(failing.schedule));
    if (haveSameOutcome(replayed, failing)) {
      this.#unshrinkable++;
      this.#explain ??= () => ({ seed, failing: replayed, passing, story: unknownOrder });
    } else {
      this.unconfirmed.push(failing);
      // The runs may have shared a port or a database.
      this.#jobs = 1;
    }
    return false;
  }

  async #run(plan: Plan, usesSourceMaps = true): Promise<Run> {
    return this.#judge(await this.#runner.run(plan, usesSourceMaps));
  }

  #judge(run: ScheduledRun): Run {
    return judge(run, this.usualErrors);
  }

  #count(run: Run): Run {
    this.#orders.add(hashText(run.schedule.threads.flatMap((thread) => ownSteps(thread).map(({ id }) => id)).join()));
    this.#options.onProgress({ phase: 'exploring', runs: ++this.runs, maxRuns: this.#options.maxRuns });
    return run;
  }
}

/** One of the two runs has failed. */
function byOutcome(a: Run, b: Run): { readonly failing: Run; readonly passing: Run } {
  return a.failure === null ? { failing: b, passing: a } : { failing: a, passing: b };
}
