// Starts and ends the commands and workers of a simulated run.

import { firstPid, type Input, pidsPerCommand, type Questions, type Refusal, type Start } from '../../model/schedule/lockstep.ts';
import type { Launch, RealEnding, ThreadLine } from '../../model/schedule/machine.ts';
import { ordinalOf, subjectOf } from '../../model/texts/copyNames.ts';
import type { Addresses } from './addresses.ts';
import { type Connections, farEnd } from './connections.ts';
import { SimulatedNode, type Stage } from './stage.ts';

export interface LifeListener {
  /** Gives a new thread its first turn. */
  startThread(node: SimulatedNode, line: ThreadLine, pipes: Pick<Start, 'descriptors' | 'channel'>): Promise<void>;
  /** Reads what it has printed. */
  beforeEnd(node: SimulatedNode): void;
  /** `ending`: null after a crash, and for a worker. */
  onEnd(node: SimulatedNode, ending: RealEnding | null): void;
}

const bootMs = { min: 10, max: 30 };
/** As in `run --start`. */
const maxClientWaitMs = 5000;
/** Those that end a process unless it listens. */
const ignoredSignals = /^SIG(?:CHLD|URG|WINCH|PIPE|USR1)$/;

export class Lives {
  readonly #stage: Stage;
  readonly #addresses: Addresses;
  readonly #connections: Connections;
  readonly #listener: LifeListener;
  readonly #byPid = new Map<number, SimulatedNode>();
  /** Of a child: the id of its handle, and what its parent has told it before it listened, which a restart needs again. */
  readonly #children = new Map<SimulatedNode, { readonly handle: string; readonly setup: Input[]; hasListened: boolean }>();
  readonly #stopped = new Set<SimulatedNode>();
  #waitingMain: SimulatedNode | undefined;

  constructor(stage: Stage, addresses: Addresses, connections: Connections, listener: LifeListener) {
    this.#stage = stage;
    this.#addresses = addresses;
    this.#connections = connections;
    this.#listener = listener;
  }

  /** The commands start in their order, and the main program when they listen. */
  startAll(): void {
    const { machine, agenda } = this.#stage;
    let atMs = 0;
    for (const [position, name] of machine.names.starts.entries()) {
      const node = this.#add(`start${position}`, name, null, { kind: 'start', position });
      atMs += this.#bootMs(node);
      this.#boot(node, atMs);
    }
    if (machine.names.main === null) return;
    const main = this.#add('main', machine.names.main, null, { kind: 'main' });
    this.#waitingMain = main;
    this.#prepare(main, machine.bootsEarly);
    agenda.at(machine.names.starts.length === 0 ? 0 : maxClientWaitMs, () => this.startMainIfReady(true));
  }

  startMainIfReady(isLate = false): void {
    const main = this.#waitingMain;
    const isReady = ({ launch, isListening, status }: SimulatedNode): boolean =>
      launch?.kind !== 'start' || isListening || status === 'gone';
    if (main === undefined || !(isLate || this.#stage.nodes.every(isReady))) return;
    this.#waitingMain = undefined;
    this.#startAt(main, this.#stage.nowMs + this.#bootMs(main));
  }

  spawn(parent: SimulatedNode, { id, command }: Questions['spawn'][0]): Questions['spawn'][1] {
    const position = this.#stage.nodes.filter((node) => node.parent === parent && node.launch !== null).length + 1;
    const words = command.args[1] === '-c' ? command.args[2]!.split(/\s+/) : ['node', ...command.args.slice(1)];
    const launch: Launch = { kind: 'spawned', command, parent: parent.process.command! };
    const node = this.#add(`${parent.id}/${position}`, this.#uniqueName(subjectOf(words)), parent, launch);
    const refusal = this.#prepare(node, true);
    if (refusal !== undefined) node.status = 'gone';
    for (const pipe of command.stdio) if ('id' in pipe) this.#connections.addPipe(parent, node, pipe.id);
    if (refusal !== undefined) {
      this.#connections.closeAll(node, 'exit');
      return refusal;
    }
    this.#children.set(node, { handle: id, setup: [], hasListened: false });
    this.#startAt(node, this.#stage.nowMs + this.#bootMs(node));
    return { pid: node.pid };
  }

  addWorker(parent: SimulatedNode, threadId: number, name: string): void {
    const id = `${parent.process.id}/w${threadId}`;
    const node = this.#stage.nodes.find((each) => each.id === id) ?? this.#add(id, this.#uniqueName(name), parent, null);
    Object.assign(node, { status: 'booting', command: parent.process.command, lives: node.lives + 1 });
    this.#startAt(node, this.#stage.nowMs + this.#bootMs(node));
  }

  /** Lets the parent stop the real thread. */
  async stopWorker(parent: SimulatedNode, threadId: number): Promise<void> {
    const node = this.#stage.nodes.find(({ id }) => id === `${parent.process.id}/w${threadId}`);
    if (node?.isAlive !== true) return;
    await this.releaseWorkers(node);
    await this.#release(node);
    this.#endWorker(node);
  }

  /** A thread that ends waits for its workers, which wait for their turn. */
  async releaseWorkers(parent: SimulatedNode): Promise<void> {
    for (const node of this.#workersOf(parent)) {
      await this.#release(node);
      this.#takeDown(node, 'exit', null);
    }
  }

  /** To be called before each turn. */
  noteInputs(node: SimulatedNode, inputs: readonly Input[]): void {
    const child = this.#children.get(node);
    if (child === undefined) return;
    child.hasListened ||= node.isListening || node.lives > 1;
    const pipes = pipesOf(node);
    const isFromParent = (input: Input): boolean => 'id' in input && (input.id === pipes.channel || input.id === pipes.descriptors[0]?.[1]);
    // A pipe that the parent has closed is closed in the next life too.
    const isKept = (input: Input): boolean => !child.hasListened || (input.kind === 'end' && !child.setup.includes(input));
    child.setup.push(...inputs.filter(isFromParent).filter(isKept));
  }

  /** Its line has closed. A command can go on with another process, as `npm start` does after `prestart`. */
  async onThreadEnd(node: SimulatedNode): Promise<void> {
    node.thread = null;
    if (node.launch === null) return this.#endWorker(node);
    this.#addresses.release((binding) => binding.node.host === node);
    await this.#start(node);
  }

  kill(pid: number, signal: string): boolean {
    const node = this.#byPid.get(Math.abs(pid) - (Math.abs(pid) % pidsPerCommand));
    if (node === undefined || node.status === 'gone') return false;
    const [isDefault, name] = [signal.startsWith('default '), signal.replace('default ', '')];
    if (name === 'SIGSTOP' || name === 'SIGCONT') this.#setStopped(node, name === 'SIGSTOP');
    else if (name === '' || (isDefault && ignoredSignals.test(name))) return true;
    else if (name === 'SIGKILL' || isDefault || node.status !== 'up') this.end(node, { code: null, signal: name });
    else this.#stage.deliver(node, { kind: 'signal', signal: name });
    return true;
  }

  /** Its parent sees it end. */
  end(node: SimulatedNode, ending: RealEnding): void {
    this.#takeDown(node, 'exit', ending);
    const [handle, { parent }] = [this.#children.get(node)?.handle, node];
    const input: Input = { kind: 'exit', id: handle ?? '', code: ending.code ?? 0, signal: ending.signal ?? '' };
    // After the last output.
    if (parent !== null) this.#stage.agenda.at(this.#stage.nowMs + 2, () => this.#stage.deliver(parent, input));
    this.startMainIfReady();
  }

  /** Its parent does not notice. */
  crash(node: SimulatedNode, isPowerCut: boolean, keepsTruncations = false): void {
    this.#takeDown(node, isPowerCut ? 'power' : 'crash', null);
    if (!isPowerCut) return;
    node.hasPower = false;
    this.#stage.machine.disk.cutPower((writer) => node.powers(writer), keepsTruncations);
  }

  restart(node: SimulatedNode): void {
    node.hasPower = true;
    if (node.status !== 'down') return;
    node.inbox = [...(this.#children.get(node)?.setup ?? [])];
    this.#boot(node, this.#stage.nowMs);
  }

  killAll(): void {
    for (const { launch, command } of this.#stage.nodes) if (launch !== null) command?.kill(this.#stage.nextTraceMs);
  }

  #add(id: string, name: string, parent: SimulatedNode | null, launch: Launch | null): SimulatedNode {
    const node = new SimulatedNode(id, name, parent, launch, this.#stage.machine.disk);
    this.#stage.nodes.push(node);
    return node;
  }

  #uniqueName(file: string): string {
    const stem = file.replace(/\.[cm]?[jt]sx?$/, '');
    return `${stem} ${ordinalOf(this.#stage.nodes.filter(({ givenName }) => givenName.startsWith(`${stem} (`)).length + 1)}`;
  }

  #bootMs({ id }: SimulatedNode): number {
    return bootMs.min + (bootMs.max - bootMs.min) * this.#stage.chance(`boot ${id}`);
  }

  #boot(node: SimulatedNode, atMs: number): void {
    this.#prepare(node, this.#stage.machine.bootsEarly);
    this.#startAt(node, atMs);
  }

  /** Begins a new life. */
  #prepare(node: SimulatedNode, isLaunched: boolean): Refusal | undefined {
    Object.assign(node, {
      status: 'booting',
      command: null,
      lives: node.lives + 1,
      pid: firstPid + pidsPerCommand * (this.#byPid.size + 1),
    });
    this.#byPid.set(node.pid, node);
    return isLaunched ? this.#launch(node) : undefined;
  }

  #launch(node: SimulatedNode): Refusal | undefined {
    const { id, name, pid, parent, lives } = node;
    const life = { id, name, pid, parentPid: parent?.process.pid ?? firstPid, restarts: lives - 1, traceMs: this.#stage.nextTraceMs };
    const command = this.#stage.machine.launch(node.launch!, life);
    if ('error' in command) return command;
    node.command = command;
    return undefined;
  }

  #startAt(node: SimulatedNode, atMs: number): void {
    const { lives } = node;
    this.#stage.agenda.at(atMs, async () => {
      if (node.lives !== lives || node.status !== 'booting') return;
      if (node.command === null && this.#launch(node) !== undefined) return this.end(node, { code: 127, signal: null });
      await this.#start(node);
    });
  }

  async #start(node: SimulatedNode): Promise<void> {
    const line = await node.command!.nextThread(threadIdOf(node));
    if ('code' in line) return node.launch === null ? this.#endWorker(node) : this.end(node, line);
    Object.assign(node, { status: 'up', hasRun: true });
    await this.#listener.startThread(node, line, pipesOf(node));
  }

  async #release(node: SimulatedNode): Promise<void> {
    const line = node.thread?.line ?? (await node.command!.nextThread(threadIdOf(node)));
    if (!('code' in line)) line.close();
  }

  #workersOf(parent: SimulatedNode): readonly SimulatedNode[] {
    const own = this.#stage.nodes.filter((node) => node.parent === parent && node.host === node && node.launch === null && node.isAlive);
    return own.flatMap((node) => [...this.#workersOf(node), node]);
  }

  #endWorker(node: SimulatedNode): void {
    this.#takeDown(node, 'exit', null);
    this.#stage.deliver(node.parent!, { kind: 'workerEnd', threadId: threadIdOf(node) });
    for (const other of [node.process, ...this.#workersOf(node.process)]) this.#stage.deliver(other, { kind: 'poll' });
  }

  #takeDown(node: SimulatedNode, how: 'exit' | 'crash' | 'power', ending: RealEnding | null): void {
    for (const worker of this.#workersOf(node)) this.#takeDown(worker, how, null);
    this.#listener.beforeEnd(node);
    if (node.launch !== null) node.command?.kill(this.#stage.nextTraceMs);
    this.#addresses.release((binding) => binding.node.host === node);
    this.#connections.closeAll(node, how);
    this.#setStopped(node, false);
    Object.assign(node, { status: how === 'exit' || node.launch === null ? 'gone' : 'down', thread: null, inbox: [], isListening: false });
    for (const inner of node.inner.values()) Object.assign(inner, { status: node.status, inbox: [] });
    this.#stage.note(`${node.id} ends`);
    this.#listener.onEnd(node, ending);
  }

  #setStopped(node: SimulatedNode, isStopped: boolean): void {
    if (this.#stopped.has(node) === isStopped) return;
    if (isStopped) this.#stopped.add(node);
    else this.#stopped.delete(node);
    node.pauses += isStopped ? 1 : -1;
  }
}

function threadIdOf({ id, launch }: SimulatedNode): number {
  return launch === null ? Number(id.slice(id.lastIndexOf('w') + 1)) : 0;
}

/** Its standard output and error are files. */
function pipesOf({ launch }: SimulatedNode): Pick<Start, 'descriptors' | 'channel'> {
  const stdio = launch?.kind === 'spawned' ? launch.command.stdio : [];
  const channel = stdio.find((each) => each.kind === 'ipc');
  return {
    descriptors: stdio.flatMap((each, fd) => (each.kind === 'pipe' && fd !== 1 && fd !== 2 ? [[fd, farEnd(each.id)] as const] : [])),
    channel: channel !== undefined && 'id' in channel ? farEnd(channel.id) : null,
  };
}
