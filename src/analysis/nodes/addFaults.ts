// Adds the faults of a simulated run to the graph of its nodes.

import { transportCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { fatalFaults, messageFaults } from '../../model/kinds/faultKinds.ts';
import { hostId, isPortId } from '../../model/schedule/innerNodes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { faultsOf, isSimulatedServer } from '../simulation.ts';
import type { InstanceNodes } from './addInstances.ts';
import { describeFault } from './describeFault.ts';
import type { GraphDraft } from './graphDraft.ts';
import { fateCode, type GraphFault, type NodeGraph, pointCode, type SimulatedGraph } from './nodeGraph.ts';
import { numberSends } from './numberSends.ts';
import { addHeldDeliveries, findSimulatedNodes } from './simulatedNodes.ts';

type Recorded = Observation<'fault'>;

/** Points are renumbered, so a draft knows them by their kind and their detail. */
interface DraftFault extends Omit<GraphFault, 'point' | 'end' | 'sentence'> {
  readonly point: string;
  end: string;
  readonly timeNs: number;
  readonly effect: TranslatableText;
}

interface Cut {
  readonly nodes: readonly number[];
  readonly peers: readonly number[];
  readonly isOneWay: boolean;
  readonly fromNs: number;
  readonly toNs: number;
}

/** A trace is untrusted, and some steps take O(faults × faults). */
const maxRecords = 1000;

/** To be created after the messages were added to the draft, and before the ends of its threads. */
export class FaultDraft {
  /** By thread that a fault has ended: the point of its end. */
  readonly crashes: Map<ThreadIndex, number> = new Map();
  readonly #trace: Trace;
  readonly #draft: GraphDraft;
  readonly #nodeOf: Int32Array;
  readonly #nodeOfId: ReadonlyMap<string, number>;
  readonly #nth: Int32Array;
  readonly #faults = new Map<Recorded, DraftFault>();
  readonly #cuts: Cut[] = [];

  /** O(messages × (log messages + faults)). */
  constructor(trace: Trace, draft: GraphDraft, nodeOf: Int32Array, instances: InstanceNodes) {
    this.#trace = trace;
    this.#draft = draft;
    this.#nodeOf = nodeOf;
    this.#nodeOfId = findSimulatedNodes(trace, nodeOf, instances);
    addHeldDeliveries(trace, draft, nodeOf, instances);
    const { row } = draft.messages;
    this.#nth = numberSends(
      trace,
      Array.from({ length: row.length }, (_, message) => row.at(message)),
    );
    for (const [message, { simulated }] of draft.deliveries) this.#nth[message] = simulated?.nth ?? 0;
    const all = faultsOf(trace).slice(0, maxRecords);
    const ends = pairEnds(all);
    for (const fault of all) if (!fault.isEnd) this.#begin(fault, ends.get(fault));
    for (const [start, end] of ends) this.#end(start, end);
    this.#loseDatagrams();
  }

  finish({ points, messages, names, nodes }: NodeGraph): SimulatedGraph {
    const pointOf = new Map<string, number>();
    for (let point = 0; point < points.count; point++)
      if (points.kind[point] >= pointCode.mark) pointOf.set(`${points.kind[point]} ${points.detail[point]}`, point);
    const faults = [...this.#faults.values()].flatMap(({ timeNs: ns, effect, ...fault }): GraphFault | [] => {
      const first = fault.messages.at(0);
      const [point, end] = [first === undefined ? (pointOf.get(fault.point) ?? -1) : messages.send[first], pointOf.get(fault.end) ?? -1];
      if (point < 0) return [];
      if (first === undefined) return { ...fault, point, end, sentence: translatableText('At {0}, {1}.', { ns }, effect) };
      const name = names[messages.name[first]].text || translatableText('a message');
      const receivers = [...new Set(fault.messages.map((message) => nodes[messages.to[message]]?.name ?? '?'))].join(', ');
      const sends = translatableText('{0} sends {1} to {2}', nodes[points.node[point]].name, name, receivers);
      return { ...fault, point, end, sentence: translatableText('At {0}, {1}, and {2}.', { ns: points.timeNs[point] }, sends, effect) };
    });
    // The trace does not say which sockets for datagrams listen.
    const hasDatagrams = new Set<number>();
    for (let message = 0; message < messages.count; message++)
      if (this.#trace.messages.transport[messages.row[message]] === transportCode.udp)
        hasDatagrams.add(messages.from[message]).add(messages.to[message]);
    const idOf = new Map([...this.#nodeOfId].map(([id, node]) => [node, id] as const).reverse());
    const described = nodes.map(({ threads }, node) => {
      const own = threads.filter((thread) => this.#nodeOf[thread] === node);
      const id = idOf.get(node) ?? '';
      // The simulation knows a port only by its datagrams.
      if (id !== hostId(id)) return isPortId(id) && !hasDatagrams.has(node) ? { id: '', isServer: false } : { id, isServer: true };
      return { id, isServer: own.some((thread) => isSimulatedServer(this.#trace, thread) || (id !== 'main' && hasDatagrams.has(node))) };
    });
    return { faults, nth: this.#nth, nodes: described };
  }

  #begin(recorded: Recorded, end: Recorded | undefined): void {
    const { fault: kind, timeNs, us, isOneWay } = recorded;
    const [nodes, peers] = [recorded.nodes, recorded.peers].map((ids) =>
      ids.split(' ').flatMap((id) => this.#nodeOfId.get(id) ?? this.#nodeOfId.get(hostId(id)) ?? []),
    );
    const list = (each: readonly number[]): string => each.map((node) => this.#draft.nodes[node].name).join(', ');
    const texts = describeFault(recorded, list(nodes), list(peers), us * 1000 || (end?.timeNs ?? timeNs) - timeNs);
    let [point, messages] = ['', [] as readonly number[]];
    if (messageFaults.includes(kind)) messages = this.#hitMessages(recorded, nodes);
    else if (fatalFaults.includes(kind)) point = this.#crash(recorded, texts.label);
    else if (kind === 'pause') point = this.#addPoint(recorded, pointCode.mark, this.#draft.texts.push(texts.label) - 1);
    else {
      this.#cuts.push({ nodes, peers, isOneWay, fromNs: timeNs, toNs: end?.timeNs ?? Number.POSITIVE_INFINITY });
      point = this.#addPartition(recorded);
    }
    this.#faults.set(recorded, { kind, point, end: '', messages, timeNs, ...texts });
  }

  #end(start: Recorded, end: Recorded): void {
    this.#faults.get(start)!.end =
      start.fault === 'partition'
        ? this.#addPartition(end)
        : this.#addPoint(end, pointCode.mark, this.#draft.texts.push(translatableText('goes on')) - 1);
  }

  #hitMessages({ task, nth, fault }: Recorded, receivers: readonly number[]): readonly number[] {
    const { from, to, fate, receive } = this.#draft.messages;
    const thread = this.#trace.tasks.thread[task];
    const sent: number[] = [];
    for (let message = this.#nth.indexOf(nth); nth > 0 && message >= 0; message = this.#nth.indexOf(nth, message + 1))
      if (this.#draft.nodes[from.at(message)]?.threads.includes(thread)) sent.push(message);
    const copies = sent.filter((message) => receivers.includes(to.at(message)));
    const hit = copies.length > 0 ? copies : sent;
    for (const message of hit.filter((each) => receive.at(each) < 0)) {
      if (to.at(message) < 0 && receivers.length === 1) to.set(message, receivers[0]);
      if (fault === 'lose' || fault === 'reset') fate.set(message, fateCode.lost);
    }
    return hit;
  }

  /** The other threads of the process end with it. */
  #crash(recorded: Recorded, label: TranslatableText): string {
    const { threads, tasks } = this.#trace;
    const own = tasks.thread[recorded.task];
    let key = '';
    for (const [index, thread] of threads.entries()) {
      if (thread.pid !== threads[own].pid || thread.exitCode !== null || this.crashes.has(index)) continue;
      const [detail, event] = [this.#draft.texts.push(label) - 1, eventAt(thread, thread.eventCount)];
      this.crashes.set(index, this.#draft.addPoint(this.#nodeOf[index], pointCode.down, event, recorded.timeNs, detail));
      if (index === own) key = `${pointCode.down} ${detail}`;
    }
    return key;
  }

  /** Its only group has all nodes that are cut off from then on. */
  #addPartition(recorded: Recorded): string {
    const { timeNs } = recorded;
    const apart = [...new Set(this.#cuts.flatMap(({ nodes, fromNs, toNs }) => (fromNs <= timeNs && timeNs < toNs ? nodes : [])))];
    return this.#addPoint(recorded, pointCode.partition, this.#draft.partitions.push(apart.length === 0 ? [] : [apart]) - 1);
  }

  /** A fault is no event, so its point has the last one before it. */
  #addPoint({ task, timeNs, nodes }: Recorded, kind: number, detail: number): string {
    const index = this.#trace.tasks.thread[task];
    const thread = this.#trace.threads[index];
    const event = eventAt(thread, Math.max(1, countEventsBefore(this.#trace, thread, timeNs + 1)));
    const hit = this.#nodeOfId.get(nodes.split(' ')[0]) ?? -1;
    this.#draft.addPoint(this.#draft.nodes[hit]?.threads.includes(index) ? hit : this.#nodeOf[index], kind, event, timeNs, detail);
    return `${kind} ${detail}`;
  }

  /** A partition drops datagrams, while a stream waits for its end. */
  #loseDatagrams(): void {
    const { messages, events } = this.#trace;
    const { from, to, fate, receive, row } = this.#draft.messages;
    for (let message = 0; this.#cuts.length > 0 && message < row.length; message++) {
      if (receive.at(message) >= 0 || messages.transport[row.at(message)] !== transportCode.udp) continue;
      const [sender, receiver, sentNs] = [from.at(message), to.at(message), events.timeNs.at(messages.send[row.at(message)])];
      const separates = ({ nodes, peers, isOneWay, fromNs, toNs }: Cut): boolean =>
        fromNs <= sentNs &&
        sentNs < toNs &&
        ((nodes.includes(sender) && peers.includes(receiver)) || (!isOneWay && nodes.includes(receiver) && peers.includes(sender)));
      if (this.#cuts.some(separates)) fate.set(message, fateCode.lost);
    }
  }
}

/** By the start of a fault: its end. */
function pairEnds(all: readonly Recorded[]): ReadonlyMap<Recorded, Recorded> {
  const ends = new Map<Recorded, Recorded>();
  const open: Recorded[] = [];
  for (const each of all) {
    const at = open.findIndex(
      ({ fault, nodes, peers, us }) => `${[fault, nodes, peers, us]}` === `${[each.fault, each.nodes, each.peers, each.us]}`,
    );
    if (!each.isEnd) open.push(each);
    else if (at >= 0) ends.set(open.splice(at, 1)[0], each);
  }
  return ends;
}
