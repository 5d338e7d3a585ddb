// Gives one thread at a time the turn, and carries out what it asks for.

import { type RunRules, truncateEvent } from '../../model/schedule/faults.ts';
import { instanceRulesOf } from '../../model/schedule/instanceRules.ts';
import type { Effect, Place, Question, Start, Turn } from '../../model/schedule/lockstep.ts';
import { type Machine, NotSimulatedError, type RealEnding, type ThreadLine } from '../../model/schedule/machine.ts';
import { maskErrorMessage } from '../../model/texts/errorMessages.ts';
import { maskText } from '../../model/texts/secrets.ts';
import { findFailedTest } from '../failedTest.ts';
import { Addresses, formatAddress, targetOf } from './addresses.ts';
import { Connections, farEnd } from './connections.ts';
import { type ContestPlan, stageContest } from './contest.ts';
import { isReachable, sendDatagram } from './datagrams.ts';
import { fatalNamesOf, Injector, plannedNamesOf } from './injector.ts';
import { InnerMessages } from './innerMessages.ts';
import { InnerNodes } from './innerNodes.ts';
import { type CheckedInvariant, Judge } from './judge.ts';
import { type LifeListener, Lives } from './lives.ts';
import { Overtakings } from './overtakings.ts';
import { type Message, type SimulatedNode, Stage } from './stage.ts';

export interface RunSetup {
  readonly plan: ContestPlan;
  readonly rules: RunRules;
  readonly invariants: readonly CheckedInvariant[];
  /** The name under which the invariants get a node. By default, the one that it has in the simulation. */
  readonly nameOf?: (node: SimulatedNode) => string;
  /** Gets what a node prints. */
  readonly onOutput?: ((node: SimulatedNode, text: string) => void) | undefined;
  /** Whether faults will be added while it runs. */
  readonly isInteractive?: boolean;
}

const keptCharacters = 16_000;

export class Coordinator implements LifeListener {
  readonly stage: Stage;
  readonly addresses: Addresses;
  readonly connections: Connections;
  readonly lives: Lives;
  readonly injector: Injector;
  readonly judge: Judge;
  readonly overtakings: Overtakings = new Overtakings();
  /** The end of what each node has printed. */
  readonly outputs: Map<SimulatedNode, string> = new Map();
  readonly timersMs: number[] = [];
  /** Set when the main program has ended, or else all commands. */
  ending: RealEnding | undefined;
  /** Set if a thread has not given its turn back. */
  isStuck = false;
  readonly #setup: RunSetup;
  readonly #innerNodes: InnerNodes;
  readonly #innerMessages: InnerMessages;
  readonly #posters = new Map<SimulatedNode, SimulatedNode>();
  readonly #withErrors = new Set<SimulatedNode>();

  constructor(machine: Machine, setup: RunSetup) {
    const { plan, rules, invariants } = setup;
    this.#setup = setup;
    this.stage = new Stage(machine, plan.seed);
    this.addresses = new Addresses(machine.addresses);
    this.connections = new Connections(this.stage, this.addresses);
    this.#innerNodes = new InnerNodes(this.stage, this.addresses);
    this.#innerMessages = new InnerMessages(this.stage);
    this.lives = new Lives(this.stage, this.addresses, this.connections, this);
    this.injector = new Injector(this.stage, this.lives);
    this.judge = new Judge(this.stage, invariants, rules.failOn, setup.nameOf);
    const advanceContest = stageContest(plan, this.stage, this.injector);
    this.stage.onOccurrence = (occurrence) => {
      advanceContest(occurrence);
      this.judge.causes.onOccurrence(occurrence);
      this.injector.onOccurrence(occurrence);
    };
    for (const fault of plan.faults) this.injector.add(fault);
    if (setup.isInteractive || plan.faults.some(({ kind }) => kind === 'power')) machine.disk.expectPowerCut();
  }

  /** The real files to which the nodes have written. */
  get sharedFiles(): ReadonlySet<string> {
    return new Set(this.stage.machine.readRealFiles());
  }

  startThread(node: SimulatedNode, line: ThreadLine, pipes: Pick<Start, 'descriptors' | 'channel'>): Promise<void> {
    const { nowMs, nextTraceMs: traceMs } = this.stage;
    const { plan, rules } = this.#setup;
    const { id, lives, sentCount } = node;
    node.thread = { line, dueMs: Number.POSITIVE_INFINITY, nowMs };
    // What was posted to a worker before it started.
    if (node.launch === null) this.#posters.set(node, node.parent!);
    const start = { nowMs, traceMs, node: id, seed: `${plan.seed} ${id} ${lives}`, sentCount, ...pipes };
    return this.#serve(node, {
      ...start,
      fatalNames: fatalNamesOf(plan.faults),
      plannedNames: plannedNamesOf(plan.faults),
      instanceRules: instanceRulesOf(rules),
      namesByShape: rules.namesByShape === true,
    } satisfies Start);
  }

  /** `horizonMs`: when anything else happens. */
  async giveTurn(node: SimulatedNode, horizonMs: number): Promise<void> {
    const { stage } = this;
    const inputs = node.inbox.splice(0);
    this.lives.noteInputs(node, inputs);
    // A fault that follows a receipt must begin at its time, and so must the output that a parent reads.
    const isTimed = inputs.length > 0 || node.printsToParent;
    const turn: Turn = { nowMs: stage.nowMs, traceMs: stage.nextTraceMs, horizonMs: isTimed ? 0 : horizonMs, inputs };
    this.judge.causes.startTurn();
    await this.#serve(node, turn);
    stage.noteReceived(inputs);
  }

  beforeEnd(node: SimulatedNode): void {
    for (const { pipe, text } of node.command?.readOutput() ?? []) {
      if (pipe !== null) this.connections.write(farEnd(pipe), text, null);
      else {
        this.outputs.set(node, ((this.outputs.get(node) ?? '') + text).slice(-keptCharacters));
        this.#setup.onOutput?.(node.process, text);
      }
    }
  }

  onEnd(node: SimulatedNode, ending: RealEnding | null): void {
    const kind = node.launch?.kind;
    const hasThrown = this.#withErrors.delete(node);
    this.judge.onEnd(node, !hasThrown && ending !== null && ending.signal !== 'SIGKILL');
    if (ending === null || kind === 'spawned') return;
    const hasFailed =
      ending.code === null ? kind === 'main' || ending.signal === 'SIGABRT' || ending.signal === 'SIGSEGV' : ending.code !== 0;
    if (hasFailed && !hasThrown)
      this.judge.fail(
        'exit',
        String(ending.code ?? ending.signal),
        node,
        findFailedTest(this.outputs.get(node) ?? '', this.stage.machine.root),
      );
    if (kind === 'main' || this.stage.nodes.every(({ status }) => status === 'gone')) this.ending ??= ending;
  }

  /** Sends the answer for which the thread waits, and continues until it has nothing to do or has ended. */
  async #serve(node: SimulatedNode, first: object): Promise<void> {
    const { stage } = this;
    const thread = node.thread!;
    stage.machine.disk.startTurn();
    thread.line.send(first);
    while (node.thread === thread) {
      const report = await thread.line.next();
      if (report === 'ended') return this.lives.onThreadEnd(node);
      if (report === 'stuck') {
        this.isStuck = true;
        return this.judge.fail('hang', 'blocked', node);
      }
      stage.machine.disk.settle();
      const { effects, question } = report;
      stage.traceMs = Math.max(stage.traceMs, report.traceMs);
      for (const effect of effects) {
        stage.agenda.nowMs = Math.max(stage.nowMs, effect.atMs);
        if (effect.kind === 'exiting') await this.lives.releaseWorkers(node);
        else if (effect.kind === 'stopWorker') await this.lives.stopWorker(node, effect.threadId);
        else this.#carryOut(node, effect);
      }
      if (question === undefined) continue;
      if (question.kind === 'turn' || question.kind === 'innerMessage') this.#innerMessages.noteHandled();
      if (question.kind === 'turn') {
        Object.assign(thread, { nowMs: report.nowMs, dueMs: question.dueMs ?? Number.POSITIVE_INFINITY });
        return this.beforeEnd(node);
      }
      stage.agenda.nowMs = Math.max(stage.nowMs, report.nowMs);
      if (question.kind === 'isAlive') await this.injector.applyDue();
      const answer =
        question.kind === 'innerMessage'
          ? await this.#innerMessages.send(node, question, () => this.#settle())
          : this.#answer(node, question);
      if (node.thread === thread) thread.line.send(answer);
    }
  }

  /** The instances of a thread can handle many messages in one turn, and the invariants must hold between them. */
  async #settle(): Promise<void> {
    this.judge.checkChanges();
    if (this.judge.failure === null) await this.injector.applyDue();
  }

  #carryOut(node: SimulatedNode, effect: Effect): void {
    const { addresses, connections, stage } = this;
    switch (effect.kind) {
      case 'listen':
        addresses.open(addresses.find(effect.id)!);
        return this.lives.startMainIfReady();
      case 'data':
        return connections.write(effect.id, effect.text, effect.sent);
      case 'read':
        return connections.noteRead(effect.id, effect.bytes);
      case 'end':
        return connections.shutDown(effect.id);
      case 'close':
        if (addresses.find(effect.id) !== undefined) addresses.release(({ id }) => id === effect.id);
        return connections.close(effect.id, effect.isReset);
      case 'group':
        return void addresses.find(effect.id)?.groups[effect.isMember ? 'add' : 'delete'](effect.host);
      case 'datagram':
        if (!isReachable(addresses, effect)) throw refusal(node, `sends a datagram to ${formatAddress(effect.to)}`, effect.sent.place);
        return sendDatagram(this, addresses.find(effect.id)!.node, effect);
      case 'worker':
        return this.lives.addWorker(node, effect.threadId, effect.name);
      case 'posted':
        for (const other of stage.nodes.filter(
          (each) => each !== node && each.host === each && each.process === node.process && each.isAlive,
        )) {
          if (other.inbox.at(-1)?.kind !== 'poll') stage.deliver(other, { kind: 'poll' });
          this.#posters.set(other, node);
        }
        return;
      case 'name':
        node.declaredName = effect.name;
        return;
      case 'instance':
        return this.#innerNodes.addInstance(node, effect.name);
      case 'owner':
        return connections.setOwner(effect.id, this.#innerNodes.claim(node, effect.id, effect.name));
      case 'state':
        return node.inner.has(effect.node)
          ? this.judge.setState(node.inner.get(effect.node)!, { ...effect, node: '' })
          : this.judge.setState(node, effect);
      case 'uncaught':
        this.#withErrors.add(node);
        return this.judge.fail('error', maskText(maskErrorMessage({ text: effect.error })), node, { place: effect.place });
      case 'timer':
        return void this.timersMs.push(effect.ms);
      case 'synced':
        return stage.machine.disk.sync(effect.id);
      case 'keepAlive':
        return connections.setKeepAlive(effect.id, effect.times);
    }
  }

  #answer(node: SimulatedNode, question: Exclude<Question, { kind: 'turn' | 'innerMessage' }>): object {
    switch (question.kind) {
      case 'bind': {
        const bound = this.addresses.bind(this.#innerNodes.ownerOf(node, question.id), question);
        if (question.protocol === 'udp' && question.address.port !== 0) this.#innerNodes.addPort(node, question.id);
        this.lives.startMainIfReady();
        return bound;
      }
      case 'connect':
        if (question.protocol === 'tcp' && !this.addresses.isLocal(targetOf(question.address.host)))
          throw refusal(node, `connects to ${formatAddress(question.address)}`, null);
        return this.connections.connect(this.#innerNodes.ownerOf(node, question.id), question);
      case 'spawn':
        return this.lives.spawn(node, question);
      case 'kill':
        return { isFound: this.lives.kill(question.pid, question.signal) };
      case 'portMessage':
        return { latencyMs: this.#sendOnPort(this.#posters.get(node) ?? node, node, question.name) };
      case 'changeFile': {
        const { change, place } = question;
        if (this.stage.machine.disk.beforeChange(change, { writer: node.process, place }))
          this.stage.onOccurrence({ events: [truncateEvent], sender: node, receiver: node, truncation: { path: change.path, place } });
        return {};
      }
      case 'isAlive':
        return {};
      case 'unsupported':
        throw refusal(node, question.what, question.place);
    }
  }

  /** The receiver holds the message itself. Returns for how long. */
  #sendOnPort(from: SimulatedNode, to: SimulatedNode, name: string): number {
    const { stage } = this;
    const item = { dueMs: stage.arrivalMs(from, to), serial: 0, run: () => undefined };
    const copies = [{ to, lane: { items: [item] }, item }];
    stage.noteSent({ name, from, nth: 0, atMs: stage.nowMs, place: null, transport: 'port', copies } satisfies Message);
    return item.dueMs - stage.nowMs;
  }
}

function refusal({ name }: SimulatedNode, what: string, place: Place): NotSimulatedError {
  const where = place === null ? '' : ` (${place.file.replace(/^\.\//, '')}:${place.line})`;
  return new NotSimulatedError(`${name} ${what}${where}, which is not simulated`);
}
