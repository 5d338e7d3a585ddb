// Decides whether a simulated run that has ended by itself has left calls stuck, by asking `check` about a trace of it.
//
// A trace costs a further run, so the search takes one for each kind of run: its faults, its events and its output.

import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ClusterRun } from '../../../explore/cluster/simulation.ts';
import { linesOf, withoutDetails } from '../../../explore/run.ts';
import type { SeenLimits } from '../../../host/explore/seenLimits.ts';
import { fatalFaults } from '../../../model/kinds/faultKinds.ts';
import type { FaultPlan, RunRules } from '../../../model/schedule/faults.ts';
import type { StuckFinding } from '../../../model/schedule/schedule.ts';
import { makeTemporaryFolder, removeOwn } from '../../../ownFiles/ownFiles.ts';
import { readStuckCalls } from '../stuckCalls.ts';

/** Simulates the plan again, and records that in the file `trace`. */
type RecordRun = (plan: FaultPlan, rules: RunRules, trace: string) => Promise<unknown>;

/** After so many kinds of runs without a stuck call, no further kind is traced. */
const maxClearKinds = 12;

export class StuckNodes {
  readonly #record: RecordRun;
  readonly #limits: SeenLimits;
  readonly #isWanted: ((warning: StuckFinding) => boolean) | undefined;
  readonly #clearKinds = new Set<string>();
  /** The warnings about the first run, which has no faults. */
  #usual: Promise<readonly StuckFinding[]> | undefined;
  #hasFound = false;

  /** @param isWanted - for a replay, says which warning has failed the saved run. A search fails for each one that its first run lacks. */
  constructor(record: RecordRun, limits: SeenLimits, isWanted?: (warning: StuckFinding) => boolean) {
    this.#record = record;
    this.#limits = limits;
    this.#isWanted = isWanted;
  }

  /** Returns the run with its failure, if it has stuck calls. `trace` is the file in which it was recorded, if it was. */
  async judge(run: ClusterRun, rules: RunRules, trace: string | undefined): Promise<ClusterRun> {
    // A call may wait for a node that a fault has ended.
    const hasEndedNode = run.plan.faults.some(({ kind }) => fatalFaults.includes(kind));
    if (run.failure !== null || run.ending === undefined || hasEndedNode || !rules.failOn.includes('hang')) return run;
    const isWanted = this.#isWanted ?? (await this.#compareWithFirstRun(run, rules));
    const kind = kindOf(run);
    const isWorthTrace = !this.#clearKinds.has(kind) && (this.#hasFound || this.#clearKinds.size < maxClearKinds);
    if (trace === undefined && !isWorthTrace) return run;

    const warning = (trace === undefined ? await this.#findWarnings(run.plan, rules) : readStuckCalls(trace)).find(isWanted);
    if (warning === undefined) {
      this.#clearKinds.add(kind);
      return run;
    }
    this.#hasFound = true;
    const detail = withoutDetails(warning.message);
    return { ...run, failure: { kind: 'hang', detail, node: null, atMs: run.endMs, place: null, neverSettled: warning } };
  }

  async #compareWithFirstRun(run: ClusterRun, rules: RunRules): Promise<(warning: StuckFinding) => boolean> {
    if (this.#usual === undefined) this.#clearKinds.add(kindOf(run));
    this.#usual ??= this.#findWarnings(run.plan, rules);
    const usual = await this.#usual;
    this.#limits.add(usual.map(({ place }) => ['neverSettled', place ?? 'an unknown line']));
    return ({ place }) => usual.every((each) => each.place !== place);
  }

  async #findWarnings(plan: FaultPlan, rules: RunRules): Promise<readonly StuckFinding[]> {
    const folder = makeTemporaryFolder(tmpdir());
    try {
      const trace = join(folder, 'stuck.ctrace');
      await this.#record(plan, rules, trace);
      return readStuckCalls(trace);
    } finally {
      removeOwn(folder);
    }
  }
}

function kindOf({ plan, events, outputs }: ClusterRun): string {
  const losses = plan.faults.filter(({ kind }) => kind !== 'delay').map(({ kind }) => kind);
  const lines = [...outputs.values()].flatMap(linesOf).map(withoutDetails);
  return JSON.stringify([[...new Set(losses)].sort(), [...events.keys()].sort(), lines.sort()]);
}
