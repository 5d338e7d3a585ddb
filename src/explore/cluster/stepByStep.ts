// A simulated run in which the user delivers each message, lets time pass, and breaks nodes. What was done is a plan like any other.

import { type Fault, foreverMs } from '../../model/schedule/faults.ts';
import type { StepAction, StepState } from '../../model/schedule/steps.ts';
import { shorten } from './injector.ts';
import type { ClusterRun, Simulation } from './simulation.ts';
import type { Copy, Message } from './stage.ts';
import { distinctNames, type NameOf } from './tellFailure.ts';

interface Held {
  readonly message: Message;
  readonly copy: Copy;
  /** When it would have arrived. */
  readonly dueMs: number;
}

/** After an action, the run continues for this time, so that its receiver can save its state and answer. */
const reactionMs = 10;
/** The nodes have this time to start. */
const startMs = 200;

export class StepByStep {
  readonly #simulation: Simulation;
  readonly #nameOf: NameOf | undefined;
  /** By the number that the user sees. */
  readonly #held = new Map<number, Held>();
  #count = 0;

  constructor(simulation: Simulation, nameOf?: NameOf) {
    this.#nameOf = nameOf;
    this.#simulation = simulation;
    const { stage } = simulation.coordinator;
    const { onOccurrence } = stage;
    stage.onOccurrence = (occurrence) => {
      onOccurrence(occurrence);
      const { message, isReceipt } = occurrence;
      if (message === undefined || isReceipt || message.transport === 'channel' || message.transport === 'port') return;
      for (const copy of message.copies) {
        this.#held.set(++this.#count, { message, copy, dueMs: copy.item.dueMs });
        copy.item.dueMs = Number.POSITIVE_INFINITY;
      }
    };
  }

  get state(): StepState {
    const { stage, judge } = this.#simulation.coordinator;
    const pending = [...this.#pending()].map(([id, { message, copy }]) => {
      const { name, from, nth, transport } = message;
      return {
        id,
        name,
        from: from.id,
        to: copy.to.id,
        nth,
        isDatagram: transport === 'datagram',
        ...((transport === 'inner' || transport === 'awaited') && { canLose: transport === 'inner' }),
      };
    });
    const nameOf = distinctNames(stage.nodes, this.#nameOf);
    const nodes = stage.nodes.map((node) => ({
      id: node.id,
      name: nameOf(node),
      status: node.pauses > 0 ? ('paused' as const) : node.status,
      isCutOff: [...stage.cuts].some((cut) => cut.nodes.includes(node)),
      canBreak: node.isServer && node.launch?.kind !== 'main',
      state: judge.stateOf(node),
    }));
    return { nowMs: stage.nowMs, isOver: this.#simulation.isOver, pending, nodes };
  }

  /** Without that, the user had no choice, and the run has tested nothing. */
  get hasHeldMessage(): boolean {
    return this.#count > 0;
  }

  /** The present, in the time of the trace. */
  get traceMs(): number {
    return this.#simulation.coordinator.stage.nextTraceMs;
  }

  /** With a delay that never ends for each message that is still held. */
  async finish(): Promise<ClusterRun> {
    this.#simulation.judgeIfEnded();
    await this.#simulation.recordVerdict();
    const { injector, lives } = this.#simulation.coordinator;
    for (const { message, copy } of this.#held.values()) injector.noteDelay(message, copy.to, foreverMs);
    this.#held.clear();
    lives.killAll();
    return this.#simulation.result;
  }

  async start(): Promise<void> {
    this.#simulation.coordinator.lives.startAll();
    await this.#pass(startMs);
  }

  /** Returns why it can't be done; null if it was done. */
  async act(action: StepAction): Promise<string | null> {
    if (this.#simulation.isOver) return 'the run is over';
    if (action.kind === 'wait') await this.#pass(action.ms);
    else if (action.kind === 'next') await this.#passUntilMessage();
    else {
      const problem = 'message' in action ? this.#actOnMessages(action) : this.#actOnNode(action);
      if (problem !== null) return problem;
      await this.#pass(reactionMs);
    }
    return null;
  }

  /** Without those whose connection was lost. */
  #pending(): ReadonlyMap<number, Held> {
    return new Map([...this.#held].filter(([, { copy }]) => copy.lane.items.includes(copy.item)));
  }

  #actOnMessages({ kind, message: id }: Extract<StepAction, { message: unknown }>): string | null {
    const pending = this.#pending();
    if (id === 'all') {
      for (const each of pending.keys()) this.#release(each);
      return null;
    }
    const held = pending.get(id);
    if (held === undefined) return `no message ${id} is pending`;
    const { message, copy } = held;
    const { injector } = this.#simulation.coordinator;
    if (kind === 'repeat' && message.transport !== 'datagram') return 'only a datagram can arrive twice';
    if (kind === 'lose' && message.transport === 'awaited') return 'the sender waits for its result, so it can only be delayed';
    // A stream keeps its order.
    const earlier = [...pending].filter(([other, each]) => other < id && each.copy.lane === copy.lane).map(([other]) => other);
    for (const each of [...earlier, id]) this.#release(each);
    if (kind !== 'deliver') injector.hitPending(kind, message, copy.to);
    return null;
  }

  #release(id: number): void {
    const { stage, injector } = this.#simulation.coordinator;
    const { message, copy, dueMs } = this.#held.get(id)!;
    this.#held.delete(id);
    // Messages that are released together arrive one after the other.
    const ms = Math.max(0, stage.nowMs + 0.01 * (1 + (id % 100)) - dueMs);
    copy.item.dueMs = dueMs + ms;
    if (ms > 0) injector.noteDelay(message, copy.to, ms);
  }

  #actOnNode({ kind, node: name }: Extract<StepAction, { node: unknown }>): string | null {
    const { stage, injector } = this.#simulation.coordinator;
    const nameOf = distinctNames(stage.nodes, this.#nameOf);
    const node = stage.nodes.find(({ id }) => id === name) ?? stage.nodes.find((each) => nameOf(each) === name);
    if (node === undefined) return `there is no node ${name}`;
    if (kind === 'heal') {
      const open = injector.applied.filter(({ nodes, end }) => nodes.includes(node) && end?.dueMs === Number.POSITIVE_INFINITY);
      for (const applied of open) shorten(applied, stage.nowMs - applied.atMs);
      return open.length > 0 ? null : `${node.name} has no fault`;
    }
    if (node.launch?.kind === 'main' || node.status !== 'up' || (kind !== 'pause' && !node.isServer))
      return `${node.name} is no running server`;
    if (node.host !== node && kind !== 'partition' && (kind !== 'pause' || node.actor !== node))
      return `${node.name} shares its thread with other nodes, so it can't have this fault`;
    injector.add({ kind, when: { atMs: stage.nowMs }, who: [node.id], ms: foreverMs } satisfies Fault);
    return null;
  }

  async #pass(ms: number, isDone: () => boolean = () => false): Promise<void> {
    const { agenda } = this.#simulation.coordinator.stage;
    const untilMs = agenda.nowMs + ms;
    if (!(await this.#simulation.runUntil(untilMs, () => this.#simulation.isOver || isDone()))) agenda.nowMs = untilMs;
  }

  async #passUntilMessage(): Promise<void> {
    const before = this.#count;
    await this.#pass(foreverMs / 1e4, () => this.#count > before);
    await this.#pass(reactionMs);
  }
}
