// Counts the messages between threads and untraced peers, and groups them until a small graph can show them.

import { familyKey, familyName, inOrderOfCreation, livesOf, threadName } from '../../analysis/threadNames.ts';
import { sortTimes } from '../../analysis/time/orderByTime.ts';
import { grayHue, hueOfThread } from '../../layout/hue.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { type Matching, transportTraits } from '../../model/kinds/transports.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { EventIndex, LaneIndex, MessageIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { transports, unmatchedReasons } from '../../model/vocabulary.ts';
import type { Traffic, TrafficLink } from '../../protocol/runStory.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';

interface Flow {
  readonly from: Party;
  readonly to: Party;
  readonly name: number;
  readonly count: number;
}
type Node = Traffic['nodes'][number] & { readonly members: readonly Party[] };

const maxThreadNodes = 6;
const maxPeerNodes = 4;
const maxListedNames = 5;
const maxCountedNames = 100;

/** O(messages log messages), then O(routes × log messages) per range. */
export function createTraffic(trace: Trace): (range: TimeRange, lanes?: ReadonlySet<LaneIndex>) => Traffic {
  const routes = routesOf(trace);
  const firstLife = (party: Party): Party => (typeof party === 'string' ? party : livesOf(trace)[party].first);
  return ({ fromNs, toNs }, lanes) => {
    const threads = lanes && new Set<Party | null>(Array.from(lanes, (lane) => trace.lanes[lane]?.thread));
    const all = routes.flatMap(({ from, to, name, times }) => {
      if (threads !== undefined && !threads.has(from) && !threads.has(to)) return [];
      const count = countBefore(times.length, (at) => times[at] <= toNs) - countBefore(times.length, (at) => times[at] < fromNs);
      return count > 0 ? [{ from: firstLife(from), to: to === null ? null : firstLife(to), name, count }] : [];
    });
    const flows = all.filter((flow): flow is Flow => flow.to !== null);
    const nodes = nodesOf(trace, flows);
    const messages = countOf(all);
    return {
      messages,
      unreceived: messages - countOf(flows),
      nodes: nodes.map(({ name, hue }) => ({ name, hue })),
      links: linksOf(nodes, flows),
      names: frequentNames(trace, all),
    };
  };
}

function countOf(flows: readonly Pick<Flow, 'count'>[]): number {
  return flows.reduce((sum, { count }) => sum + count, 0);
}

function frequentNames({ strings }: Trace, flows: readonly Pick<Flow, 'name' | 'count'>[]): Traffic['names'] {
  const named = flows.filter(({ name }) => name !== 0);
  const counts = Array.from(
    Map.groupBy(named, ({ name }) => name),
    ([name, group]) => ({ name: strings[name], count: countOf(group) }),
  );
  return counts.sort((a, b) => b.count - a.count).slice(0, maxListedNames);
}

/** Combines the threads of each family if there are too many. */
function nodesOf(trace: Trace, flows: readonly Flow[]): readonly Node[] {
  const counts = new Map<Party, number>();
  for (const { from, to, count } of flows) for (const party of [from, to]) counts.set(party, (counts.get(party) ?? 0) + count);
  const threads = inOrderOfCreation(trace).filter((thread) => counts.has(thread));
  const families = Map.groupBy(threads, (thread) => (threads.length > maxThreadNodes ? familyKey(trace, thread) : thread));
  const peers = [...counts.keys()].flatMap((party) => (typeof party === 'string' ? [[party]] : []));
  return [
    ...limitGroups([...families.values()], maxThreadNodes, counts).map((group) => nodeOfThreads(trace, group)),
    ...limitGroups(peers, maxPeerNodes, counts).map(nodeOfPeers),
  ];
}

/** Combines the groups with the fewest messages. */
function limitGroups<Member extends Party>(groups: Member[][], max: number, counts: ReadonlyMap<Party, number>): Member[][] {
  if (groups.length <= max) return groups;
  const ranked = groups
    .map((group) => ({ group, count: group.reduce((sum, party) => sum + counts.get(party)!, 0) }))
    .sort((a, b) => b.count - a.count)
    .map(({ group }) => group);
  return [...ranked.slice(0, max - 1), ranked.slice(max - 1).flat()];
}

function nodeOfThreads(trace: Trace, members: readonly ThreadIndex[]): Node {
  const [first] = members;
  const count = formatCount(members.length);
  if (members.some((thread) => familyKey(trace, thread) !== familyKey(trace, first)))
    return { name: t('{0} others', count), hue: grayHue, members };
  const name = members.length === 1 ? threadName(trace, first) : `${count} × ${familyName(trace, first).replace(/\.\w+$/, '')}`;
  return { name, hue: hueOfThread(trace, first), members };
}

function nodeOfPeers(members: readonly string[]): Node {
  return { name: members.length === 1 ? members[0] : t('{0} other peers', formatCount(members.length)), hue: grayHue, members };
}

function linksOf(nodes: readonly Node[], flows: readonly Flow[]): TrafficLink[] {
  const nodeOf = new Map(nodes.flatMap(({ members }, node) => members.map((party) => [party, node] as const)));
  const counts = nodes.map(() => nodes.map(() => 0));
  for (const { from, to, count } of flows) counts[nodeOf.get(from)!][nodeOf.get(to)!] += count;
  return counts
    .flatMap((row, a) => row.map((forward, b) => ({ a, b, forward, back: a === b ? 0 : counts[b][a] })))
    .filter(({ a, b, forward, back }) => a <= b && forward + back > 0);
}

/** A thread, or the name of an end that is not in the trace. */
type Party = ThreadIndex | string;

interface Route {
  readonly from: Party;
  /** Null for messages that did not arrive. */
  readonly to: Party | null;
  /** An index into the strings; 0 if the messages have no name, or one of the rarest. */
  readonly name: number;
  /** Sorted. A message counts at the time of its send, or else of its receive. */
  readonly times: Float64Array;
}

const withAddresses: readonly Matching[] = ['tcpSockets', 'unixSockets', 'datagrams'];

/** Sorts the messages of a trace by their sender, receiver and name. O(messages log messages). */
function routesOf(trace: Trace): readonly Route[] {
  const { messages, events } = trace;
  const peerOf = createPeerNames(trace);
  const partyOf = (event: EventIndex, message: MessageIndex): Party => (event < 0 ? peerOf(message) : threadOfEvent(trace, event));
  const routes = new Map<Party, Map<Party | null, Map<number, number[]>>>();
  const counted = countedNames(trace);
  for (let message = 0; message < messages.count; message++) {
    const [send, receive] = [messages.send[message], messages.receive[message]];
    const reason = unmatchedReasons[messages.reason[message]];
    const from = partyOf(send, message);
    const to = receive < 0 && (reason === 'inFlight' || reason === 'closed') ? null : partyOf(receive, message);
    const ofSender = entryOf(routes, from, () => new Map<Party | null, Map<number, number[]>>());
    const ofPair = entryOf(ofSender, to, () => new Map<number, number[]>());
    const name = counted.has(messages.name[message]) ? messages.name[message] : 0;
    entryOf(ofPair, name, () => []).push(events.timeNs.at(send < 0 ? receive : send));
  }
  return [...routes].flatMap(([from, ofSender]) =>
    [...ofSender].flatMap(([to, ofPair]) =>
      Array.from(ofPair, ([name, times]) => ({ from, to, name, times: sortTimes(new Float64Array(times)) })),
    ),
  );
}

/** The most frequent ones of the run. Each adds routes, and requests can have a name each. */
function countedNames({ messages, strings }: Trace): ReadonlySet<number> {
  const counts = new Uint32Array(strings.length);
  const names: number[] = [];
  for (let message = 0; message < messages.count; message++) if (counts[messages.name[message]]++ === 0) names.push(messages.name[message]);
  return new Set(names.sort((a, b) => counts[b] - counts[a]).slice(0, maxCountedNames));
}

/** All clients of a port have one name, because their addresses change with each connection. */
function createPeerNames({ messages, strings }: Trace): (message: MessageIndex) => string {
  const unknown = t('unknown');
  const clients = new Map<number, string>();
  return (message) => {
    const port = messages.serverPort[message];
    if (port > 0) return clients.get(port) ?? clients.set(port, t('clients of :{0}', String(port))).get(port)!;
    const hasAddress = withAddresses.includes(transportTraits[transports[messages.transport[message]]].matching);
    return (hasAddress && strings[messages.peer[message]]) || unknown;
  };
}
