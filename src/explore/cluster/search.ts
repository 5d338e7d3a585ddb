// Searches for faults that make a simulated cluster fail, and reduces them until each one is needed.

import { entryOf } from '../../model/entryOf.ts';
import { type FaultKind, failureKinds, messageFaults } from '../../model/kinds/faultKinds.ts';
import type { Fault, RunRules } from '../../model/schedule/faults.ts';
import { NotSimulatedError } from '../../model/schedule/machine.ts';
import type { ExplorationProgress } from '../../model/schedule/report.ts';
import { Outcomes } from '../outcomes.ts';
import { removeUnneeded } from '../removeUnneeded.ts';
import { checksumsOf, describeEntry, findDifference, signatureOf } from './compareRuns.ts';
import type { ContestPlan } from './contest.ts';
import { addNodes, type NodeEvidence } from './nodeEvidence.ts';
import { outcomeOfCluster } from './outcomeOfCluster.ts';
import { planContest } from './planContest.ts';
import { Knowledge, planFaults } from './planFaults.ts';
import type { ClusterRun } from './simulation.ts';
import { explainRefusal, explainUnusedKinds } from './unusedKinds.ts';

export interface SearchOptions {
  readonly seed: number;
  readonly kinds: readonly FaultKind[];
  /** Whether `lose` also hits the messages that the program delivers itself. */
  readonly losesInner?: boolean;
  readonly repeatsInner?: boolean;
  readonly rules: RunRules;
  readonly maxRuns: number | null;
  readonly jobs: number;
  readonly isTimeUp: () => boolean;
  readonly onProgress: (progress: ExplorationProgress) => void;
  /** Several calls may be pending. Rejects if the search is canceled. */
  readonly run: (plan: ContestPlan, rules: RunRules) => Promise<ClusterRun>;
  /** Throws if the run without faults shows that the search makes no sense. */
  readonly checkBaseline: (baseline: ClusterRun) => Promise<void>;
}

/** The plans of a round use only what earlier rounds have shown, so they don't depend on which runs end first. */
const roundSize = 24;
/** A run holds its nodes and its history, so only this many outcomes keep one for their schedule. */
const maxKeptRuns = 30;

/** Its fields have what is known so far, also if it is canceled. */
export class FaultSearch {
  rules: RunRules;
  baseline: ClusterRun | undefined;
  failing: ClusterRun | undefined;
  isShrunk = false;
  hasFailed = false;
  runs = 0;
  simulatedMs = 0;
  /** The kinds that this program can have. */
  kinds: readonly FaultKind[] = [];
  /** The other kinds that were asked for, with the reasons. */
  notApplied: readonly string[] = [];
  /** By kind: how often it has hit something. */
  readonly hits: Map<FaultKind, number> = new Map();
  /** Those of the states of all runs. */
  readonly values: ClusterRun['values'] = new Map();
  readonly fieldsRead: ClusterRun['fieldsRead'] = new Set();
  readonly violatedWithEnded: ClusterRun['violatedWithEnded'] = new Set();
  readonly unknownReads: ClusterRun['unknownReads'] = new Map();
  readonly nodes: Map<string, NodeEvidence> = new Map();
  readonly orders: Set<number> = new Set();
  readonly outcomes: Outcomes<ClusterRun> = new Outcomes(outcomeOfCluster, maxKeptRuns);
  /** Those that failed, but not again. */
  readonly unconfirmed: ClusterRun[] = [];
  knowledge: Knowledge | undefined;
  readonly #options: SearchOptions;

  constructor(options: SearchOptions) {
    this.#options = options;
    this.rules = options.rules;
  }

  /** @throws NotSimulatedError */
  async search(): Promise<void> {
    const { seed, kinds, maxRuns, isTimeUp } = this.#options;
    const baseline = await this.#runBaseline();
    const knowledge = new Knowledge(baseline, this.rules.durationMs, this.#options.losesInner ?? false, this.#options.repeatsInner);
    [this.knowledge, this.kinds] = [knowledge, kinds.filter((kind) => knowledge.allows(kind))];
    this.notApplied = explainUnusedKinds(
      kinds.filter((kind) => !this.kinds.includes(kind)),
      baseline,
    );
    if (baseline.failure !== null) [this.failing, this.isShrunk] = [baseline, true];
    else if (this.kinds.length === 0)
      throw new NotSimulatedError(`none of these faults can affect the program: ${explainRefusal(kinds, baseline)}`);
    for (let next = 1; this.failing === undefined && next < (maxRuns ?? Number.POSITIVE_INFINITY) && !isTimeUp(); next += roundSize) {
      const count = Math.min(roundSize, (maxRuns ?? Number.POSITIVE_INFINITY) - next);
      const seeds = Array.from({ length: count }, (_, at) => seed + next + at);
      const plans = seeds.map((each) => planContest(each, this.kinds, knowledge) ?? planFaults(each, this.kinds, knowledge));
      for (const run of await this.#runRound(plans)) knowledge.learn(run);
    }
    if (this.failing !== undefined && !this.isShrunk) await this.#shrink();
  }

  /** Twice, because a search in a program that doesn't repeat itself would find nothing that can be replayed. */
  async #runBaseline(): Promise<ClusterRun> {
    const { seed, run, jobs, checkBaseline } = this.#options;
    const start = (): Promise<ClusterRun> => run({ seed, faults: [] }, { ...this.rules, failOn: failureKinds });
    const [first, second] = jobs > 1 ? await Promise.all([start(), start()]) : [await start(), await start()];
    this.#count(first);
    this.baseline = first;
    await checkBaseline(first);
    const at = findDifference(checksumsOf(first), checksumsOf(second));
    if (at >= 0) {
      const [shared] = first.sharedFiles;
      const cause =
        shared === undefined ? 'a generated key, a temporary name, or the memory that is in use' : `${shared}, which all runs share`;
      const difference = `in one, ${describeEntry(first, at)}, and in the other, ${describeEntry(second, at)}`;
      throw new NotSimulatedError(
        `two runs without faults differ: ${difference}. The program depends on something that is not simulated, such as ${cause}`,
      );
    }
    this.rules = { ...this.rules, isEnding: first.ending !== undefined };
    return first;
  }

  /** Returns the runs in the order of their plans. Of several that fail, the first counts. */
  async #runRound(plans: readonly ContestPlan[]): Promise<readonly ClusterRun[]> {
    const { run, jobs, isTimeUp } = this.#options;
    const runs: ClusterRun[] = [];
    let [next, failingAt] = [0, Number.POSITIVE_INFINITY];
    const work = async (): Promise<void> => {
      while (next < Math.min(plans.length, failingAt) && !isTimeUp()) {
        const at = next++;
        const result = await run(plans[at]!, this.rules);
        runs[at] = result;
        this.#count(result);
        if (result.failure === null || at > failingAt) continue;
        const again = await run(result.plan, this.rules);
        if (signatureOf(again) !== signatureOf(result)) this.unconfirmed.push(result);
        else if (at < failingAt) [failingAt, this.failing] = [at, again];
      }
    };
    // After an error, the other jobs must start no further run.
    await Promise.all(Array.from({ length: jobs }, work)).finally(() => {
      next = plans.length;
    });
    return runs;
  }

  #count(run: ClusterRun): void {
    this.runs++;
    this.outcomes.add(run);
    this.hasFailed ||= run.failure !== null;
    for (const [field, values] of run.values) for (const value of values) entryOf(this.values, field, () => new Set<string>()).add(value);
    addNodes(this.nodes, run.nodes);
    for (const field of run.fieldsRead) this.fieldsRead.add(field);
    for (const name of run.violatedWithEnded) this.violatedWithEnded.add(name);
    for (const [name, fields] of run.unknownReads) this.unknownReads.set(name, fields);
    this.simulatedMs += run.endMs;
    this.orders.add(checksumsOf(run).reduce((sum, checksum) => sum ^ checksum, 0));
    for (const { kind } of run.plan.faults) this.hits.set(kind, (this.hits.get(kind) ?? 0) + 1);
    this.#options.onProgress({ phase: 'exploring', runs: this.runs, maxRuns: this.#options.maxRuns });
  }

  async #shrink(): Promise<void> {
    const { run, onProgress } = this.#options;
    const signature = signatureOf(this.failing!);
    const faults = (): readonly Fault[] => this.failing!.plan.faults;
    let runs = 0;
    const attempt = async (others: readonly Fault[]): Promise<boolean> => {
      onProgress({ phase: 'shrinking', runs: ++runs, maxRuns: null });
      const result = await run({ seed: this.failing!.plan.seed, faults: others }, this.rules);
      if (signatureOf(result) === signature) this.failing = result;
      return this.failing === result;
    };
    const removeAll = async (): Promise<void> => {
      // Removing one fault changes all that follows, so another one may become unneeded.
      for (let before = Number.POSITIVE_INFINITY; faults().length < before;) {
        before = faults().length;
        await removeUnneeded(faults, attempt);
      }
    };
    await removeAll();
    if (faults().length === 1) await attempt([]);
    let isChanged = false;
    for (let at = 0; at < faults().length; at++)
      for (const milder of milderThan(faults()[at]!))
        if (at < faults().length && (await attempt(faults().with(at, milder)))) isChanged = true;
    if (isChanged) await removeAll();
    this.isShrunk = true;
  }
}

/** A failure that needs no power cut, or no one-way link, should not be told with one. */
function milderThan(fault: Fault): readonly Fault[] {
  if (fault.kind === 'power') return [{ ...fault, kind: 'crash' }];
  return fault.isOneWay && !messageFaults.includes(fault.kind) ? [{ ...fault, isOneWay: false }] : [];
}
