// A cluster that is being simulated: runs its plans, records one with its story, and saves it.

import { relative, resolve } from 'node:path';
import { graphOf } from '../../../analysis/nodes/graphOf.ts';
import { checksumsOf, signatureOf } from '../../../explore/cluster/compareRuns.ts';
import type { RunSetup } from '../../../explore/cluster/coordinator.ts';
import type { CheckedInvariant } from '../../../explore/cluster/judge.ts';
import { type ClusterRun, Simulation } from '../../../explore/cluster/simulation.ts';
import { distinctNames, headlineOf, type NameOf, tellFailure, tellFaults } from '../../../explore/cluster/tellFailure.ts';
import { checksumOf, withoutMessage } from '../../../explore/savedErrors.ts';
import { saveFailure } from '../../../host/explore/savedFailure.ts';
import { type ClusterRequest, type MachineOptions, SimulatedCluster } from '../../../host/explore/simulatedCluster.ts';
import { loadTrace } from '../../../host/traces/loadTrace.ts';
import { valueOrNull } from '../../../host/valueOrNull.ts';
import type { Fault, FaultPlan, RunRules } from '../../../model/schedule/faults.ts';
import type { StorySentence } from '../../../model/schedule/report.ts';
import type { ClusterScheduleFile } from '../../../model/schedule/scheduleFile.ts';
import { translateText } from '../../../text/translate.ts';
import { unlessCanceled } from '../cancelation.ts';
import { type Checks, followingExpected, loadChecks } from './options.ts';

export type SessionRequest = Omit<ClusterRequest, 'fields' | 'included'> & {
  readonly checks: Checks;
  readonly names?: ClusterScheduleFile['names'];
};

/** For each start and each turn, in real time. */
export const defaultLimitMs = 60_000;

/** A program publishes its states when it starts. */
const firstStatesMs = 2000;

export class Session {
  readonly request: SessionRequest;
  readonly cluster: SimulatedCluster;
  readonly invariants: readonly CheckedInvariant[];
  /** The name that a node has in the picture, once a trace or a schedule has told it. */
  readonly nameOf: NameOf = ({ id, name, host }) =>
    this.#names.get(id) ??
    (name === host.name ? this.#names.get(host.id) : undefined) ??
    ((name === host.givenName && host.shownName) || name);
  readonly #names: Map<string, string>;

  /** @throws UsageError, HostError, NotSimulatedError */
  constructor(request: SessionRequest) {
    this.request = request;
    this.#names = new Map(Object.entries(request.names ?? {}));
    this.invariants = loadChecks(request.checks);
    this.cluster = new SimulatedCluster({ ...request, fields: request.checks.fields, included: request.checks.included });
  }

  /** Follows the variables of `--expect`. A short run shows which of them the program publishes itself. */
  static async following(request: SessionRequest, rules: RunRules): Promise<Session> {
    const { checks, signal } = request;
    if (checks.expectations.length === 0) return new Session(request);
    const first = new Session({ ...request, checks: { invariants: null, expectations: [], fields: {} } });
    const running = first.run({ seed: 0, faults: [] }, { ...rules, untilMs: firstStatesMs });
    const run = await unlessCanceled(running, signal).finally(() => first.cluster.dispose());
    const { realFiles } = first.cluster.limits;
    const session = new Session({ ...request, checks: followingExpected(checks, new Set(run?.values.keys())) });
    // A later run may not change them again, as after a deletion.
    session.cluster.limits.add(realFiles.map((path) => ['realFile', path]));
    return session;
  }

  run(plan: FaultPlan, rules: RunRules, options: MachineOptions & Pick<RunSetup, 'onOutput'> = {}): Promise<ClusterRun> {
    const setup = { plan, rules, invariants: this.invariants, onOutput: options.onOutput };
    return this.cluster.run(options, (machine) => new Simulation(machine, setup).run());
  }

  /** `trace`: a file, or the folder of a run in progress. */
  readNames(trace: string): void {
    for (const [id, name] of namesIn(trace)) this.#names.set(id, name);
  }

  /** With absolute paths, and with the names that the nodes have in the trace, if there is one. */
  tell(run: ClusterRun, trace?: string): readonly StorySentence[] {
    if (trace !== undefined) this.readNames(trace);
    const nameOf = distinctNames(run.nodes, this.nameOf);
    return [...tellFaults(run, nameOf), ...(run.failure === null ? [] : [tellFailure(run, nameOf)])].map((sentence) => ({
      ...sentence,
      places: sentence.places.map((place) => ({ ...place, file: resolve(this.request.cwd, place.file) })),
    }));
  }

  /** `missed`: faults that stay in the plan although they did not happen, so that each replay says so. @throws HostError OUTPUT_UNWRITABLE */
  save(path: string, run: ClusterRun, rules: RunRules, story: readonly StorySentence[], missed: readonly Fault[] = []): void {
    const { cwd, command, kind, checks } = this.request;
    const { failure, plan, applied, nodes } = run;
    const debugged = failure?.node ?? applied[0]?.nodes[0] ?? nodes[0]!;
    const error = failure?.kind === 'error' ? `Uncaught ${withoutMessage(failure.detail) ?? 'error'}` : failure && headlineOf(failure);
    const sentences = story.map(({ text }) => translateText(text));
    const quotesProgram = failure?.kind === 'error' || failure?.kind === 'exit';
    saveFailure(path, {
      summary: (quotesProgram ? [...sentences.slice(0, -1), error] : sentences).join(' '),
      cwd,
      command,
      isProgram: kind === 'program',
      failure: error === null ? null : { error, signature: checksumOf(signatureOf(run)) },
      seed: plan.seed,
      faults: [...plan.faults, ...missed],
      rules,
      ...checks,
      invariants: checks.invariants && relative(cwd, resolve(checks.invariants)),
      node: debugged.process.id,
      names: Object.fromEntries(this.#names),
      checksums: checksumsOf(run),
    });
  }
}

/** The names of the rows of a trace, by the ids of their nodes. */
function namesIn(file: string): readonly (readonly [id: string, name: string])[] {
  const graph = valueOrNull(() => graphOf(loadTrace(file).trace));
  return graph?.simulation?.nodes.flatMap(({ id }, node) => (id === '' ? [] : [[id, graph.nodes[node]!.name] as const])) ?? [];
}
