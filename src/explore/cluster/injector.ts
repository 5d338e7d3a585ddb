// Applies the faults of a plan when their events occur, and only where the transport or the node can really have them.

import { entryOf } from '../../model/entryOf.ts';
import type { FieldsOf } from '../../model/facts/observations.ts';
import { type FaultKind, fatalFaults, messageFaults } from '../../model/kinds/faultKinds.ts';
import { type Anchor, type Fault, foreverMs, type Role } from '../../model/schedule/faults.ts';
import type { Place } from '../../model/schedule/lockstep.ts';
import type { Item } from './agenda.ts';
import type { Lives } from './lives.ts';
import type { Copy, Message, Occurrence, SimulatedNode, Stage } from './stage.ts';

export interface AppliedFault {
  /** With the ids of its nodes in place of roles. */
  fault: Fault;
  /** The object in the plan. */
  readonly planned: Fault;
  readonly atMs: number;
  /** Null if it is tied to a time. */
  readonly occurrence: Occurrence | null;
  readonly nodes: readonly SimulatedNode[];
  /** The write that a crash has cut off, or that a power cut has undone. */
  loss?: { readonly path: string | null; readonly place: Place };
  /** What ends it. */
  end?: Item;
}

/** Of an event: how often it has occurred, and on which transports. */
export interface EventCount {
  count: number;
  /** The ids of the servers that have had it as a change, or have sent it to a server. */
  readonly senders: Set<string>;
  readonly transports: Set<Message['transport']>;
}

export class Injector {
  readonly applied: AppliedFault[] = [];
  readonly events: Map<string, EventCount> = new Map();
  /** By event, in their order. Only for the events to which a fault is tied. */
  readonly occurrences: Map<string, Occurrence[]> = new Map();
  readonly #stage: Stage;
  readonly #lives: Lives;
  /** By event and count. */
  readonly #waiting = new Map<string, Fault[]>();
  readonly #due: (readonly [Fault, Occurrence | null])[] = [];
  readonly #notices: (readonly [SimulatedNode, FieldsOf<'fault'>])[] = [];
  #added = 0;

  constructor(stage: Stage, lives: Lives) {
    this.#stage = stage;
    this.#lives = lives;
  }

  /** When the last fault so far is over. One that never ends counts with its start. */
  get endMs(): number {
    return this.applied.reduce((latest, { atMs, fault }) => Math.max(latest, atMs + (fault.ms < foreverMs ? fault.ms : 0)), 0);
  }

  get hasWork(): boolean {
    return this.#due.length + this.#notices.length > 0;
  }

  add(fault: Fault): void {
    const { when } = fault;
    if ('atMs' in when) return void this.#stage.agenda.first(when.atMs, ++this.#added, () => void this.#due.push([fault, null]));
    entryOf(this.occurrences, when.event, () => []);
    const key = `${when.event} ${when.nth}`;
    this.#waiting.set(key, [...(this.#waiting.get(key) ?? []), fault]);
  }

  onOccurrence(occurrence: Occurrence): void {
    for (const event of occurrence.events) {
      this.occurrences.get(event)?.push(occurrence);
      // The event of a sender has its count already.
      const faults = this.#waiting.get(event.startsWith('from ') ? event : `${event} ${this.#count(event, occurrence)}`) ?? [];
      for (const fault of faults) {
        if (messageFaults.includes(fault.kind)) this.#hitMessage(fault, occurrence);
        else this.#due.push([fault, occurrence]);
      }
    }
  }

  /** Applies the faults of nodes whose events have occurred. All threads must be waiting. */
  async applyDue(): Promise<void> {
    for (const [fault, occurrence] of this.#due.splice(0)) await this.#hitNodes(fault, occurrence);
    for (const [node, fields] of this.#notices.splice(0)) await this.#stage.notify(node, ['fault', fields]);
  }

  /** Records a delay that the user has chosen step by step. */
  noteDelay(message: Message, to: SimulatedNode, ms: number): void {
    const fault: Fault = { kind: 'delay', when: anchorOf(message), ms, who: [to.id] };
    const occurrence = { events: [], sender: message.from, receiver: to, message };
    this.applied.push({ fault, planned: fault, atMs: message.atMs, occurrence, nodes: [to] });
  }

  /** Applies a fault that the user has chosen for a message that is already on its way. */
  hitPending(kind: FaultKind, message: Message, to: SimulatedNode): void {
    const fault: Fault = { kind, when: anchorOf(message), ms: 1, who: [to.id] };
    this.#hitMessage(fault, { events: [], sender: message.from, receiver: to, message });
  }

  /** Returns whether its transport can have this fault. */
  #hitCopy({ kind, ms }: Fault, { transport }: Message, { lane, item, lose, repeat, reset, split }: Copy): boolean {
    const isDatagram = transport === 'datagram';
    if (!lane.items.includes(item)) return false;
    if (kind === 'delay') item.dueMs += ms;
    else if (kind === 'split') return split?.(ms) ?? false;
    else if (kind === 'repeat' && (isDatagram || repeat !== undefined)) {
      repeat?.();
      this.#stage.agenda.at(item.dueMs + ms, item.run);
    } else if (kind === 'lose' && lose !== undefined) lose();
    else if (kind === 'reset' && reset !== undefined) reset();
    else return false;
    return true;
  }

  #count(event: string, { message, sender, receiver }: Occurrence): number {
    const entry = entryOf(this.events, event, (): EventCount => ({ count: 0, senders: new Set(), transports: new Set() }));
    if (message !== undefined) entry.transports.add(message.transport);
    if (sender.isPeer && receiver.isPeer) entry.senders.add(sender.id);
    return ++entry.count;
  }

  #hitMessage(given: Fault, occurrence: Occurrence): void {
    const { message, isReceipt } = occurrence;
    if (message === undefined || isReceipt) return;
    // The only way to lose bytes of a stream is to lose the connection.
    const fault = given.kind === 'lose' && message.transport === 'stream' ? { ...given, kind: 'reset' as const } : given;
    const wanted = fault.who === undefined ? null : this.#choose(fault.who, occurrence);
    const nodes = message.copies
      .filter((copy) => (wanted?.some((node) => node === copy.to || node === copy.to.actor) ?? true) && this.#hitCopy(fault, message, copy))
      .map(({ to }) => to);
    if (nodes.length === 0) return;
    this.applied.push({
      fault: { ...fault, ...(wanted && { who: idsOf(nodes) }) },
      planned: given,
      atMs: this.#stage.nowMs,
      occurrence,
      nodes,
    });
    const fields = { ...fieldsOf(fault, nodes, []), nth: message.nth };
    // A message that is lost does not arrive late.
    const delay = this.#notices.findIndex(
      ([from, other]) => from === message.from && other.fault === 'delay' && other.nth === fields.nth && other.nodes === fields.nodes,
    );
    if (fault.kind === 'lose' && delay >= 0) this.#notices.splice(delay, 1);
    this.#notices.push([message.from, fields]);
  }

  async #hitNodes(fault: Fault, occurrence: Occurrence | null): Promise<void> {
    const chosen = this.#choose(fault.who ?? 'sender', occurrence);
    if (fault.kind === 'partition') return this.#partition(fault, occurrence, chosen);
    const isFatal = fatalFaults.includes(fault.kind);
    for (const node of new Set(chosen.map((each) => (isFatal ? each.process : each.actor)))) {
      const canEnd = fault.kind === 'kill' || node.isServer || chosen.some((each) => each.host.isServer && each.process === node);
      if (node.status !== 'up' || node.launch?.kind === 'main' || (isFatal && !canEnd)) continue;
      const applied = this.#begin(fault, { who: [node.id] }, occurrence, [node]);
      const fields = fieldsOf(fault, [node], []);
      const pendingWrite = await this.#stage.notify(node, ['fault', fields]);
      const [path, undone] = (fault.kind === 'power' && [...node.unsynced][0]) || [];
      if (isFatal && (undone !== undefined || pendingWrite !== null))
        applied.loss = { path: path ?? null, place: undone?.place ?? pendingWrite };
      if (fault.kind === 'kill') this.#lives.end(node, { code: null, signal: 'SIGKILL' });
      else if (isFatal) this.#lives.crash(node, fault.kind === 'power', occurrence?.truncation !== undefined);
      else node.pauses++;
      this.#endLater(applied, () => {
        if (isFatal) return this.#lives.restart(node);
        this.#stage.resume(node);
        this.#notices.push([node, { ...fields, isEnd: true }]);
      });
    }
  }

  #partition(fault: Fault, occurrence: Occurrence | null, chosen: readonly SimulatedNode[]): void {
    const nodes =
      fault.peers === undefined ? chosen.filter(({ isServer, isPeer }) => (typeof fault.who === 'object' ? isServer : isPeer)) : chosen;
    const peers = fault.peers === undefined ? null : this.#choose(fault.peers, occurrence);
    const others = (peers ?? this.#stage.nodes.filter(({ isPeer }) => isPeer)).filter(
      (node) => !nodes.includes(node) && !nodes.includes(node.host),
    );
    if (nodes.length === 0 || others.length === 0) return;
    const cut = { nodes, peers, isOneWay: fault.isOneWay ?? false };
    const applied = this.#begin(fault, { who: idsOf(nodes), ...(peers && { peers: idsOf(others) }) }, occurrence, nodes);
    const tell = (isEnd: boolean): void => {
      const witness = [...nodes, ...others].find(({ host }) => host.thread !== null);
      if (witness !== undefined) this.#notices.push([witness, { ...fieldsOf(fault, nodes, others), isEnd }]);
    };
    this.#stage.cuts.add(cut);
    tell(false);
    this.#endLater(applied, () => {
      this.#stage.cuts.delete(cut);
      tell(true);
    });
  }

  #begin(planned: Fault, ids: Pick<Fault, 'who' | 'peers'>, occurrence: Occurrence | null, nodes: readonly SimulatedNode[]): AppliedFault {
    const applied = { fault: { ...planned, ...ids }, planned, atMs: this.#stage.nowMs, occurrence, nodes };
    this.applied.push(applied);
    return applied;
  }

  #endLater(applied: AppliedFault, end: () => void): void {
    const { ms } = applied.fault;
    applied.end = this.#stage.agenda.at(ms < foreverMs ? applied.atMs + ms : Number.POSITIVE_INFINITY, end);
  }

  #choose(who: Role | readonly string[], occurrence: Occurrence | null): readonly SimulatedNode[] {
    const { nodes } = this.#stage;
    if (typeof who !== 'string') return nodes.filter(({ id }) => who.includes(id));
    const one = who === 'sender' || who === 'notSender' ? occurrence?.sender : who === 'all' ? undefined : occurrence?.receiver;
    return nodes.filter((node) => (who === 'sender' || who === 'receiver' ? node === one : node !== one && node.isPeer));
  }
}

/** Lets a fault of nodes last at most this long. */
export function shorten(applied: AppliedFault, ms: number): void {
  applied.fault = { ...applied.fault, ms: Math.min(applied.fault.ms, ms) };
  applied.end!.dueMs = applied.atMs + applied.fault.ms;
}

/** The names of the messages to which these faults are tied. */
export function plannedNamesOf(faults: readonly Fault[]): readonly string[] {
  return faults.flatMap(({ when }) => ('event' in when ? (/^(?:send|receive|unsynced) (.+)/.exec(when.event)?.[1] ?? []) : []));
}

/** The messages after which a node may crash; null for all. */
export function fatalNamesOf(faults: readonly Fault[]): readonly string[] | null {
  const events = faults.flatMap(({ kind, when }) => (fatalFaults.includes(kind) && 'event' in when ? [when.event] : []));
  if (events.some((event) => event.startsWith('from '))) return null;
  return events.flatMap((event) => (event.startsWith('send ') ? [event.slice('send '.length)] : []));
}

function anchorOf({ from, nth }: Message): Anchor {
  return { event: `from ${from.id}`, nth };
}

function idsOf(nodes: readonly SimulatedNode[]): readonly string[] {
  return nodes.map(({ id }) => id);
}

function fieldsOf(
  { kind, ms, isOneWay = false }: Fault,
  nodes: readonly SimulatedNode[],
  peers: readonly SimulatedNode[],
): FieldsOf<'fault'> {
  const us = ms < foreverMs ? Math.round(ms * 1000) : 0;
  return { fault: kind, isEnd: false, us, nth: 0, nodes: idsOf(nodes).join(' '), peers: idsOf(peers).join(' '), isOneWay };
}
