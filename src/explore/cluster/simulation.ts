// One simulated run: advances its clock from event to event, and decides when it is over.

import type { Fault, FaultPlan } from '../../model/schedule/faults.ts';
import type { Address } from '../../model/schedule/lockstep.ts';
import type { Machine, RealEnding } from '../../model/schedule/machine.ts';
import { Coordinator, type RunSetup } from './coordinator.ts';
import { findHeldUp, type HeldUp } from './heldUp.ts';
import type { AppliedFault, EventCount, Injector } from './injector.ts';
import type { ClusterFailure, Judge } from './judge.ts';
import type { Overtaking } from './overtakings.ts';
import type { SimulatedNode, Stage } from './stage.ts';

export interface ClusterRun {
  /** Only with the faults that have hit something. */
  readonly plan: FaultPlan;
  readonly applied: readonly AppliedFault[];
  /** The faults that were planned, and have hit nothing. */
  readonly missed: readonly Fault[];
  readonly failure: ClusterFailure | null;
  /** Empty unless it has failed. */
  readonly heldUp: readonly HeldUp[];
  /** Empty unless it has failed without a fault. */
  readonly overtakings: readonly Overtaking[];
  /** Undefined if the program was still running. */
  readonly ending: RealEnding | undefined;
  readonly endMs: number;
  readonly traceMs: number;
  readonly history: Stage['history'];
  readonly nodes: readonly SimulatedNode[];
  readonly outputs: ReadonlyMap<SimulatedNode, string>;
  readonly events: ReadonlyMap<string, EventCount>;
  readonly occurrences: Injector['occurrences'];
  readonly timersMs: readonly number[];
  readonly values: Judge['values'];
  readonly fieldsRead: Judge['fieldsRead'];
  readonly missedNames: Judge['missedNames'];
  readonly stateNames: Judge['stateNames'];
  readonly violatedWithEnded: Judge['violatedWithEnded'];
  readonly unknownReads: Judge['unknownReads'];
  readonly isEndJudged: boolean;
  readonly sharedFiles: ReadonlySet<string>;
  /** The connections to addresses at which no node has ever listened. */
  readonly strangers: readonly { readonly address: Address; readonly node: SimulatedNode }[];
}

/** How often the invariants of the end are checked while a cluster settles. */
const settleStepMs = 100;
/** After its faults, a program has this many times its duration to finish, or to reach the invariants of the end. */
const patience = 2;

export class Simulation {
  readonly coordinator: Coordinator;
  readonly #setup: RunSetup;

  constructor(machine: Machine, setup: RunSetup) {
    this.coordinator = new Coordinator(machine, setup);
    this.#setup = setup;
  }

  /** Its processes are killed afterwards. @throws NotSimulatedError */
  async run(): Promise<ClusterRun> {
    try {
      this.coordinator.lives.startAll();
      await this.finish();
      await this.recordVerdict();
      return this.result;
    } finally {
      this.coordinator.lives.killAll();
    }
  }

  /** In the trace, if a thread is left to do so. */
  async recordVerdict(): Promise<void> {
    const { stage, judge, isStuck } = this.coordinator;
    const witness = [judge.failure?.node, ...stage.nodes].find((node) => node?.host.thread);
    if (judge.failure === null || isStuck || !witness) return;
    const { kind: failure, node, detail } = judge.failure;
    await stage.notify(witness, ['verdict', { failure, node: node?.id ?? '', detail }]);
  }

  get isOver(): boolean {
    return this.#hasFailed || this.coordinator.ending !== undefined;
  }

  /** Runs until the program ends, fails or has had its time. */
  async finish(): Promise<void> {
    const { stage, injector, judge } = this.coordinator;
    const { durationMs, isEnding, untilMs } = this.#setup.rules;
    if (untilMs !== undefined) {
      await this.runUntil(untilMs, () => this.isOver);
      return this.judgeIfEnded();
    }
    const limitMs = (): number =>
      isEnding ? injector.endMs + patience * durationMs : Math.max(durationMs, injector.endMs + durationMs / 2);
    // A fault moves the limit.
    for (let goesOn = true; goesOn && !this.isOver && stage.nowMs < limitMs();) goesOn = await this.runUntil(limitMs(), () => this.isOver);
    if (isEnding && !this.isOver) judge.fail('hang', '', stage.nodes.find(({ launch }) => launch?.kind === 'main') ?? null);
    if (this.#hasFailed || !judge.hasFinalInvariants) return;
    // What a main program has started ends with it.
    const canSettle = this.coordinator.ending === undefined || stage.machine.names.starts.length > 0;
    const endMs = stage.nowMs + patience * durationMs;
    for (
      let goesOn = canSettle;
      goesOn && !this.#hasFailed && stage.nowMs < endMs && (stage.nowMs < injector.endMs || !judge.holdsInTheEnd);
    )
      goesOn = await this.runUntil(stage.nowMs + settleStepMs, () => this.#hasFailed);
    judge.checkEnd();
  }

  /** For a run that is stopped at a time. The invariants of the end are checked only if no node can still change. */
  judgeIfEnded(): void {
    const { stage, judge, ending } = this.coordinator;
    if (ending !== undefined && (stage.machine.names.starts.length === 0 || stage.nodes.every(({ thread }) => !thread))) judge.checkEnd();
  }

  /** Runs what is due before `untilMs`. Returns false if nothing can happen any more, and then lets no time pass. */
  async runUntil(untilMs: number, isDone: () => boolean): Promise<boolean> {
    const { coordinator } = this;
    const { stage, injector, judge } = coordinator;
    const { agenda } = stage;
    while (!isDone()) {
      const lane = agenda.next();
      const laneMs = lane?.items[0]?.dueMs ?? Number.POSITIVE_INFINITY;
      const { node, atMs, secondMs } = findNextThread(stage);
      const nextMs = Math.min(laneMs, atMs);
      if (!Number.isFinite(nextMs)) return false;
      agenda.nowMs = Math.max(agenda.nowMs, Math.min(nextMs, untilMs));
      if (nextMs >= untilMs) break;
      if (laneMs <= Math.max(atMs, agenda.nowMs)) await lane!.items.shift()!.run();
      else await coordinator.giveTurn(node!, Math.min(laneMs, secondMs, untilMs));
      judge.checkChanges();
      while (injector.hasWork && !coordinator.isStuck && judge.failure === null) await injector.applyDue();
    }
    return true;
  }

  get result(): ClusterRun {
    const { stage, injector, judge, connections, addresses, ending, outputs, overtakings, timersMs, sharedFiles } = this.coordinator;
    const { applied, events } = injector;
    const happened = new Set(applied.map(({ planned }) => planned));
    return {
      plan: { seed: stage.seed, faults: applied.map(({ fault }) => fault) },
      applied,
      missed: this.#setup.plan.faults.filter((fault) => !happened.has(fault)),
      failure: judge.failure,
      heldUp: judge.failure === null ? [] : findHeldUp(applied, stage),
      overtakings: judge.failure !== null && applied.length === 0 ? overtakings.latest : [],
      ending,
      endMs: stage.nowMs,
      traceMs: stage.nextTraceMs,
      history: stage.history,
      nodes: stage.nodes,
      outputs,
      events,
      occurrences: injector.occurrences,
      timersMs,
      values: judge.values,
      fieldsRead: judge.fieldsRead,
      missedNames: judge.missedNames,
      stateNames: judge.stateNames,
      violatedWithEnded: judge.violatedWithEnded,
      unknownReads: judge.unknownReads,
      isEndJudged: judge.isEndJudged,
      sharedFiles,
      strangers: connections.refused.filter(({ protocol, address }) => addresses.ownerOf(protocol, address) === undefined),
    };
  }

  get #hasFailed(): boolean {
    return this.coordinator.judge.failure !== null || this.coordinator.isStuck;
  }
}

/** The first that has something to do, and the times of that one and of the next. */
function findNextThread({ nodes, nowMs }: Stage): {
  readonly node: SimulatedNode | undefined;
  readonly atMs: number;
  readonly secondMs: number;
} {
  const next = { node: undefined as SimulatedNode | undefined, atMs: Number.POSITIVE_INFINITY, secondMs: Number.POSITIVE_INFINITY };
  for (const node of nodes) {
    const { thread, inbox } = node;
    if (thread === null || node.pauses + node.process.pauses > 0) continue;
    const atMs = Math.max(nowMs, thread.nowMs, inbox.length > 0 ? 0 : thread.dueMs);
    next.secondMs = Math.min(next.secondMs, Math.max(atMs, next.atMs));
    if (atMs < next.atMs) Object.assign(next, { node, atMs });
  }
  return next;
}
