// The nodes of a simulated run, their threads and messages, and what the parts of the coordinator share.

import { isPortId } from '../../model/schedule/innerNodes.ts';
import type { Input, Noted, Notice, Place } from '../../model/schedule/lockstep.ts';
import type { Disk, Launch, Machine, RealCommand, ThreadLine, UnsyncedWrite, Writer } from '../../model/schedule/machine.ts';
import { hashText } from '../../model/schedule/random.ts';
import { Agenda, type Item, type Lane } from './agenda.ts';

/** A command, a worker, or an instance or a port within one of them, with all its lives. */
export class SimulatedNode {
  /** The same in all runs: `start0`, `main`, `main/2` for a child, `main/w1` for a worker, or see `innerId`. */
  readonly id: string;
  readonly parent: SimulatedNode | null;
  /** Null unless it is a process. */
  readonly launch: Launch | null;
  /** The node whose thread runs it: itself, unless it is an instance or a port. */
  host: SimulatedNode = this;
  /** The instances or ports of its thread, by their names there. */
  readonly inner: Map<string, SimulatedNode> = new Map();
  /** From its command, or from its name in its thread. */
  givenName: string;
  /** From an annotation; empty if there is none. */
  declaredName = '';
  /** The fields that its state has had in any life. */
  readonly stateFields: Set<string> = new Set();
  /** The other nodes whose states it publishes. */
  readonly actsFor: Set<string> = new Set();
  /** Faults can crash it and cut it off, because it was started as a node or listens. */
  isServer: boolean;
  /** `down`: it has crashed, and will be started again. */
  status: 'booting' | 'up' | 'down' | 'gone' = 'booting';
  /** Whether it has run code of the project. */
  hasRun = false;
  isListening = false;
  /** Those at which its thread has listened. */
  readonly addresses: Set<string> = new Set();
  hasPower = true;
  pauses = 0;
  lives = 0;
  sentCount = 0;
  /** That of its current life. */
  pid = 0;
  command: RealCommand | null = null;
  thread: SimulatedThread | null = null;
  /** The inputs for its next turn. An instance has some only while it is paused. */
  inbox: Input[] = [];
  readonly #disk: Disk;

  constructor(id: string, name: string, parent: SimulatedNode | null, launch: Launch | null, disk: Disk) {
    this.#disk = disk;
    this.id = id;
    this.givenName = name;
    this.parent = parent;
    this.launch = launch;
    this.isServer = launch?.kind === 'start';
  }

  /** As in a trace, a thread that acts for a single node is that node. */
  get name(): string {
    return this.declaredName || (this.actsFor.size === 1 ? [...this.actsFor][0]! : this.givenName);
  }

  /** The node to which its code and its timers belong. Those of a port are not known apart from the rest of its thread. */
  get actor(): SimulatedNode {
    return isPortId(this.id) ? this.host : this;
  }

  /** Whether it is one of the servers that a fault chooses from. The nodes within a thread take its place. */
  get isPeer(): boolean {
    return this.isServer && this.inner.size === 0;
  }

  /** The process in which it runs. */
  get process(): SimulatedNode {
    return this.launch === null ? this.parent!.process : this;
  }

  /** Whether another node may read what it prints. */
  get printsToParent(): boolean {
    const stdio = this.launch?.kind === 'spawned' ? this.launch.command.stdio : [];
    return stdio[1]?.kind === 'pipe' || stdio[2]?.kind === 'pipe' || this.parent?.printsToParent === true;
  }

  /** The oldest write that a power cut of this process would undo, by the path of its file. It is empty if there is none. */
  get unsynced(): ReadonlyMap<string, UnsyncedWrite> {
    const write = this.#disk.findUnsynced((writer) => writer === this || (!writer.isAlive && this.powers(writer)));
    return new Map(write && [[write.path, write]]);
  }

  /** Whether a process runs on the machine of this one. Each server has its own machine, and other children share their parent's. */
  powers(writer: Writer | null): boolean {
    return writer === this || (writer instanceof SimulatedNode && !writer.isServer && this.powers(writer.parent));
  }

  get isAlive(): boolean {
    return this.status === 'booting' || this.status === 'up';
  }
}

export interface SimulatedThread {
  readonly line: ThreadLine;
  /** When it next has something to do by itself. */
  dueMs: number;
  /** Its own clock, which is ahead of the others after it has slept or spun. */
  nowMs: number;
}

export interface Message {
  readonly name: string;
  readonly from: SimulatedNode;
  /** Counts the messages of its sender's thread; 0 on a port. */
  readonly nth: number;
  readonly atMs: number;
  /** Set if the program has sent it earlier, and its own transport delivers it at `atMs`. */
  readonly sentMs?: number;
  readonly place: Place;
  /** The program delivers the last two itself, and waits for the result of the last. */
  readonly transport: 'stream' | 'datagram' | 'channel' | 'port' | 'inner' | 'awaited';
  /** A broadcast has several, and a datagram to nobody has none. */
  readonly copies: Copy[];
}

export interface Copy {
  readonly to: SimulatedNode;
  readonly lane: Lane;
  readonly item: Item;
  /** Those that its transport allows. */
  readonly lose?: () => void;
  readonly repeat?: () => void;
  readonly reset?: () => void;
  readonly split?: (ms: number) => boolean;
}

/** What a fault can be tied to. */
export interface Occurrence {
  /** See `Anchor`. */
  readonly events: readonly string[];
  readonly sender: SimulatedNode;
  readonly receiver: SimulatedNode;
  readonly message?: Message;
  readonly isReceipt?: boolean;
  /** Of a change of state, as `role = leader`. */
  readonly change?: { readonly text: string; readonly place: Place };
  readonly truncation?: { readonly path: string; readonly place: Place };
}

export interface Cut {
  readonly nodes: readonly SimulatedNode[];
  /** Null for all other servers. */
  readonly peers: readonly SimulatedNode[] | null;
  readonly isOneWay: boolean;
}

const latency = { minMs: 0.3, maxMs: 1.5 };
const maxHistory = 20_000;

export class Stage {
  readonly machine: Machine;
  readonly seed: number;
  readonly agenda: Agenda = new Agenda();
  readonly nodes: SimulatedNode[] = [];
  readonly cuts: Set<Cut> = new Set();
  /** What has happened, in order, without what may differ between equal runs. Only its start is kept. */
  readonly history: { readonly atMs: number; readonly text: string }[] = [];
  /** The latest time that any thread has used for its trace. */
  traceMs = 0;
  onOccurrence: (occurrence: Occurrence) => void = () => undefined;
  /** By the item of each copy. */
  readonly sent: WeakMap<Item, Message> = new WeakMap();
  readonly #counts = new Map<string, number>();
  readonly #messages = new WeakMap<Input, readonly [Message, receiver: SimulatedNode]>();

  constructor(machine: Machine, seed: number) {
    this.machine = machine;
    this.seed = seed;
  }

  get nowMs(): number {
    return this.agenda.nowMs;
  }

  /** Later than all records so far. */
  get nextTraceMs(): number {
    return Math.max(this.nowMs, this.traceMs);
  }

  /** A number in [0, 1). Each key has its own sequence, so that a fault changes little besides what it hits. */
  chance(key: string): number {
    const count = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, count);
    return hashText(`${this.seed} ${key} ${count}`) / 2 ** 32;
  }

  /** When something that is sent now arrives. */
  arrivalMs(from: SimulatedNode, to: SimulatedNode): number {
    return this.nowMs + latency.minMs + (latency.maxMs - latency.minMs) * this.chance(`${from.actor.id}>${to.actor.id}`);
  }

  isCut(from: SimulatedNode, to: SimulatedNode): boolean {
    if (this.cuts.size === 0 || from === to) return false;
    const isIn = (nodes: readonly SimulatedNode[], node: SimulatedNode): boolean =>
      nodes.includes(node) || nodes.includes(node.host) || nodes.includes(node.process);
    const separates = ({ nodes, peers }: Cut, inner: SimulatedNode, outer: SimulatedNode): boolean =>
      isIn(nodes, inner) && !isIn(nodes, outer) && (peers === null ? outer.isServer && outer !== inner.host : isIn(peers, outer));
    return [...this.cuts].some((cut) => separates(cut, from, to) || (!cut.isOneWay && separates(cut, to, from)));
  }

  /** Lets a waiting thread record a fact. Returns where it has started a write that has yet to take place. */
  async notify({ host: { thread } }: SimulatedNode, noted: Noted): Promise<Place> {
    if (thread === null) return null;
    thread.line.send({ noted, traceMs: this.nextTraceMs } satisfies Notice);
    const report = await thread.line.next();
    if (typeof report === 'string') return null;
    this.traceMs = Math.max(this.traceMs, report.traceMs);
    return report.pendingWrite ?? null;
  }

  note(text: string): void {
    if (this.history.length < maxHistory) this.history.push({ atMs: this.nowMs, text });
  }

  /** To be called when all its copies are on their way. */
  noteSent(message: Message): void {
    const { from: sender, name, nth, copies } = message;
    for (const { item } of copies) this.sent.set(item, message);
    sender.host.sentCount = Math.max(sender.host.sentCount, nth);
    this.note(`${sender.actor.id} sends ${name} to ${copies.map(({ to }) => to.actor.id).join(', ') || 'nobody'}`);
    const events = [`send ${name}`, ...(nth > 0 ? new Set([sender, sender.host].map(({ id }) => `from ${id} ${nth}`)) : [])];
    this.onOccurrence({ events, sender, receiver: copies[0]?.to ?? sender, message });
  }

  /** Gives a node an input. If that is a message, its receipt counts after the node's next turn. */
  deliver(to: SimulatedNode, input: Input, message?: Message): void {
    (to.pauses > 0 ? to : to.host).inbox.push(input);
    if (message !== undefined) this.#messages.set(input, [message, to]);
  }

  /** To be called after the turn with these inputs. */
  noteReceived(inputs: readonly Input[]): void {
    for (const input of inputs) if (this.#messages.has(input)) this.noteReceipt(...this.#messages.get(input)!);
  }

  noteReceipt(message: Message, receiver: SimulatedNode): void {
    const { from: sender, name } = message;
    const events = [`receive ${name}`, ...(sender.process.unsynced.size > 0 ? [`unsynced ${name}`] : [])];
    this.onOccurrence({ events, sender, receiver, message, isReceipt: true });
  }

  /** Ends one of its pauses. An instance then runs its timers, and gets what was sent to it. */
  resume(node: SimulatedNode): void {
    if (--node.pauses === 0 && node.host !== node)
      node.host.inbox.push({ kind: 'resume', id: 'pauses', node: node.id }, ...node.inbox.splice(0));
  }
}
