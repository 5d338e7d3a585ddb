// Counts the messages between threads and untraced peers, and groups them until a small graph can show them.

import { familyKey, familyName, inOrderOfCreation, livesOf, threadName } from '../../analysis/threadNames.ts';
import { grayHue, hueOfThread } from '../../layout/hue.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { orderByTime } from '../../model/columns/orderByTime.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Traffic, TrafficLink } from '../../protocol/runStory.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { type Party, Routes } from './trafficRoutes.ts';

/** `to` is −1 for messages that did not arrive. */
type FlowVisitor = (from: Party, to: Party, count: number, name: number) => void;
type Flows = (visit: FlowVisitor) => void;
type Node = Traffic['nodes'][number] & { readonly members: Iterable<Party> };

const maxThreadNodes = 6;
const maxPeerNodes = 4;
const maxListedNames = 5;

/** O(messages log messages), then O(routes × log messages) per range. */
export function createTraffic(trace: Trace): (range: TimeRange, lanes?: ReadonlySet<LaneIndex>) => Traffic {
  const routes = new Routes(trace);
  const parties = trace.threads.length + routes.peers.length;
  return (range, lanes) => {
    const flows = flowsIn(trace, routes, range, lanes);
    const nodes = nodesOf(trace, routes.peers, flows);
    let [messages, unreceived] = [0, 0];
    flows((_, to, count) => {
      messages += count;
      if (to < 0) unreceived += count;
    });
    return {
      messages,
      unreceived,
      nodes: nodes.map(({ name, hue }) => ({ name, hue })),
      links: linksOf(nodes, parties, flows),
      names: frequentNames(trace, flows),
    };
  };
}

/** The routes that have messages in the range. A restarted thread counts as its first life. */
function flowsIn(trace: Trace, routes: Routes, range: TimeRange, lanes: ReadonlySet<LaneIndex> | undefined): Flows {
  const { from, to, name } = routes;
  const isThread = (party: Party): boolean => party >= 0 && party < trace.threads.length;
  const threads = lanes && new Set(Array.from(lanes, (lane) => trace.lanes[lane]?.thread));
  const isChosen = (party: Party): boolean => threads === undefined || (isThread(party) && threads.has(party));
  const firstLife = (party: Party): Party => (isThread(party) ? livesOf(trace)[party].first : party);
  const counts = new Uint32Array(from.length).map((_, route) =>
    isChosen(from.at(route)) || isChosen(to.at(route)) ? routes.countIn(route, range) : 0,
  );
  return (visit) => {
    for (let route = 0; route < counts.length; route++)
      if (counts[route] > 0) visit(firstLife(from.at(route)), firstLife(to.at(route)), counts[route], name.at(route));
  };
}

function frequentNames({ strings }: Trace, flows: Flows): Traffic['names'] {
  const counts = new Map<number, number>();
  flows((_from, _to, count, name) => {
    if (name !== 0) counts.set(name, (counts.get(name) ?? 0) + count);
  });
  const named = Array.from(counts, ([name, count]) => ({ name: strings[name], count })).filter(({ count }) => count > 1);
  return named.sort((a, b) => b.count - a.count || (a.name < b.name ? -1 : 1)).slice(0, maxListedNames);
}

/** Combines the threads of each family if there are too many. */
function nodesOf(trace: Trace, peerNames: readonly string[], flows: Flows): readonly Node[] {
  const firstPeer = trace.threads.length;
  const counts = new Float64Array(firstPeer + peerNames.length);
  const peers = new IntegerColumn();
  const add = (party: Party, count: number): void => {
    if (party >= firstPeer && counts[party] === 0) peers.push(party);
    counts[party] += count;
  };
  flows((from, to, count) => {
    if (to < 0) return;
    add(from, count);
    add(to, count);
  });
  const threads = inOrderOfCreation(trace).filter((thread) => counts[thread] > 0);
  const families = Map.groupBy(threads, (thread) => (threads.length > maxThreadNodes ? familyKey(trace, thread) : thread));
  return [
    ...limitFamilies([...families.values()], counts).map((group) => nodeOfThreads(trace, group)),
    ...limitPeers(peers.drain(), counts).map((members) => nodeOfPeers(members, peerNames[members[0] - firstPeer])),
  ];
}

/** Combines the families with the fewest messages. */
function limitFamilies(families: ThreadIndex[][], counts: Float64Array): ThreadIndex[][] {
  if (families.length <= maxThreadNodes) return families;
  const ranked = families
    .map((group) => ({ group, count: group.reduce((sum, party) => sum + counts[party], 0) }))
    .sort((a, b) => b.count - a.count)
    .map(({ group }) => group);
  return [...ranked.slice(0, maxThreadNodes - 1), ranked.slice(maxThreadNodes - 1).flat()];
}

/** Combines the peers with the fewest messages. */
function limitPeers(peers: Uint32Array, counts: Float64Array): readonly Uint32Array[] {
  const alone = (peer: Party): Uint32Array => Uint32Array.of(peer);
  if (peers.length <= maxPeerNodes) return Array.from(peers, alone);
  const ranked = orderByTime({ at: (peer) => -counts[peer] }, peers);
  return [...Array.from(ranked.subarray(0, maxPeerNodes - 1), alone), ranked.subarray(maxPeerNodes - 1)];
}

function nodeOfThreads(trace: Trace, members: readonly ThreadIndex[]): Node {
  const [first] = members;
  const count = formatCount(members.length);
  if (members.some((thread) => familyKey(trace, thread) !== familyKey(trace, first)))
    return { name: t('{0} others', count), hue: grayHue, members };
  const name = members.length === 1 ? threadName(trace, first) : `${count} × ${familyName(trace, first).replace(/\.\w+$/, '')}`;
  return { name, hue: hueOfThread(trace, first), members };
}

function nodeOfPeers(members: Uint32Array, firstName: string): Node {
  return { name: members.length === 1 ? firstName : t('{0} other peers', formatCount(members.length)), hue: grayHue, members };
}

function linksOf(nodes: readonly Node[], parties: number, flows: Flows): TrafficLink[] {
  const nodeOf = new Uint8Array(parties);
  for (const [node, { members }] of nodes.entries()) for (const party of members) nodeOf[party] = node;
  const counts = nodes.map(() => nodes.map(() => 0));
  flows((from, to, count) => {
    if (to >= 0) counts[nodeOf[from]][nodeOf[to]] += count;
  });
  return counts
    .flatMap((row, a) => row.map((forward, b) => ({ a, b, forward, back: a === b ? 0 : counts[b][a] })))
    .filter(({ a, b, forward, back }) => a <= b && forward + back > 0);
}
