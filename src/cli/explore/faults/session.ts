// A cluster that is being simulated: runs its plans, records one with its story, and saves it.

import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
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
import { NotSimulatedError } from '../../../model/schedule/machine.ts';
import type { StorySentence } from '../../../model/schedule/report.ts';
import type { StuckFinding } from '../../../model/schedule/schedule.ts';
import type { ClusterScheduleFile } from '../../../model/schedule/scheduleFile.ts';
import { describeUnknownName } from '../../../model/trace/missedNames.ts';
import { makeTemporaryFolder, removeOwn } from '../../../ownFiles/ownFiles.ts';
import { translateText } from '../../../text/translate.ts';
import { unlessCanceled } from '../cancelation.ts';
import { type Checks, followingExpected, loadChecks } from './options.ts';
import { StuckNodes } from './stuckNodes.ts';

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
    this.#names.get(id) ?? (name === host.name ? this.#names.get(host.id) : undefined) ?? name;
  readonly #names: Map<string, string>;
  /** The names of all nodes of a whole run, including nodes that only annotations declare. Empty until {@link #learnNames}. */
  #allNames: readonly string[] = [];
  #stuckNodes: StuckNodes | undefined;

  /** @throws UsageError, HostError, NotSimulatedError */
  constructor(request: SessionRequest) {
    this.request = request;
    this.#names = new Map(Object.entries(request.names ?? {}));
    this.invariants = loadChecks(request.checks);
    this.cluster = new SimulatedCluster({ ...request, fields: request.checks.fields, included: request.checks.included });
  }

  /** For a search or for stepping: it knows the variables and the names that the invariants need. */
  static async following(request: SessionRequest, rules: RunRules): Promise<Session> {
    const session = await Session.#followingExpected(request, rules);
    if (request.checks.invariants === null) return session;
    await unlessCanceled(session.#learnNames(rules), request.signal).catch(async (error: unknown) => {
      await session.cluster.dispose();
      throw error;
    });
    return session;
  }

  /** Follows the variables of `--expect`. A short run shows which of them the program publishes itself. */
  static async #followingExpected(request: SessionRequest, rules: RunRules): Promise<Session> {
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

  /** Learns what the diagram calls the nodes, if the program has started some itself. A command has its name from the start. */
  async nameChildren({ nodes }: ClusterRun, rules: RunRules): Promise<void> {
    const { signal } = this.request;
    const hasUnnamed = nodes.some(({ id, parent }) => parent !== null && !this.#names.has(id));
    if (hasUnnamed && !signal.aborted) await unlessCanceled(this.#learnNames(rules), signal);
  }

  /** Only a trace has all that names a node, so this records a run without faults. */
  async #learnNames(rules: RunRules): Promise<void> {
    const folder = makeTemporaryFolder(tmpdir());
    try {
      const trace = join(folder, 'names.ctrace');
      const setup = { plan: { seed: 0, faults: [] }, rules, invariants: [] };
      await this.cluster.run({ trace }, (machine) => new Simulation(machine, setup).run());
      const nodes = nodesIn(trace);
      this.#addNames(nodes);
      this.#allNames = nodes.map(({ name }) => name);
    } finally {
      removeOwn(folder);
    }
  }

  /** @throws NotSimulatedError, also if an invariant reads a name that no node has */
  async run(plan: FaultPlan, rules: RunRules, options: MachineOptions & Pick<RunSetup, 'onOutput'> = {}): Promise<ClusterRun> {
    const setup = { plan, rules, invariants: this.invariants, nameOf: this.nameOf, onOutput: options.onOutput };
    const run = await this.cluster.run(options, (machine) => new Simulation(machine, setup).run());
    // A replay that ends early may not have reached the start of the node.
    const isWhole = run.failure === null && rules.untilMs === undefined;
    if (isWhole || this.#allNames.length > 0) this.requireKnownNames(run);
    return isWhole && this.#stuckNodes !== undefined ? this.#stuckNodes.judge(run, rules, options.trace) : run;
  }

  /** From now on, a run also fails if it leaves calls stuck. See {@link StuckNodes} for `isWanted`. */
  failStuckCalls(isWanted?: (warning: StuckFinding) => boolean): void {
    const record = (plan: FaultPlan, rules: RunRules, trace: string): Promise<ClusterRun> =>
      this.cluster.run({ trace }, (machine) => new Simulation(machine, { plan, rules, invariants: [] }).run());
    this.#stuckNodes = new StuckNodes(record, this.cluster.limits, isWanted);
  }

  /** @throws NotSimulatedError if an invariant has read a name that no node has */
  requireKnownNames({ nodes, stateNames, missedNames }: ClusterRun): void {
    const names = new Set([...this.#allNames, ...this.#names.values(), ...nodes.map(this.nameOf), ...stateNames]);
    for (const [name, invariant] of missedNames)
      if (!names.has(name)) throw new NotSimulatedError(translateText(describeUnknownName(invariant, name, [...names])));
  }

  /** `trace`: a file, or the folder of a run in progress. */
  readNames(trace: string): void {
    this.#addNames(nodesIn(trace));
  }

  /** A name that invariants may have used stays, because the trace of a shorter run can have less to tell the nodes apart. */
  #addNames(nodes: readonly NamedNode[]): void {
    const keepsNames = this.request.checks.invariants !== null;
    for (const { id, name } of nodes) if (id !== '' && !(keepsNames && this.#names.has(id))) this.#names.set(id, name);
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

interface NamedNode {
  /** Empty if it is not a node of the simulation. */
  readonly id: string;
  readonly name: string;
}

/** The rows of a trace's diagram. */
function nodesIn(file: string): readonly NamedNode[] {
  const graph = valueOrNull(() => graphOf(loadTrace(file).trace));
  return graph?.nodes.map(({ name }, node) => ({ id: graph.simulation?.nodes[node]?.id ?? '', name })) ?? [];
}
