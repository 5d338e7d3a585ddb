// Finds the node that only starts and stops the others, and folds it away with its messages.
//
// The peers are the nodes that it has created, and their work is what they send to others, mark, or change in their states.
//
//     launcher  ──ready──go──────────────done──stop──      `go` starts: no work has happened before it
//     a         ───╱──────╲──request──────╱──────╲───      `stop` stops: its receiver does nothing more
//     b         ─────────────────╲───────────────────
//
// Any other message to a peer is a part of the algorithm, as a decision, a grant or a message that is passed on.

import { entryOf } from '../../model/entryOf.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { futureOf } from './cuts.ts';
import { hasOwnName, isWithCreator } from './nameMessages.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';
import { findStateChanges } from './stateChanges.ts';

/** Undefined if there is none. `graph`: without output. O(messages + points) for each node that talks only with its children. */
export function findLauncher(trace: Trace, graph: NodeGraph): number | undefined {
  const { messages, nodes, names } = graph;
  const steps = [...messages.name.keys()].filter((message) => names[messages.name[message]].aside === undefined);
  const creators = new Set(trace.threads.map(({ creator }) => creator));
  return [...nodes.keys()].find((node) => {
    if (!nodes[node].threads.some((thread) => creators.has(thread))) return false;
    const isOwn = (message: number): boolean => messages.from[message] === node || messages.to[message] === node;
    const own = steps.filter(isOwn);
    if (own.length === 0 || !own.every((message) => isWithChild(trace, graph, node, message))) return false;
    const others = steps.filter((message) => !isOwn(message));
    // A line can send different texts, which then share its name.
    const comparable = own.filter((message) => messages.from[message] !== node || hasOwnName(trace, messages.row[message]));
    if (hasRepetition(graph, comparable) || passesOn(graph, node, own) || !haveTalked(graph, own, others) || hasOwnPart(graph, node))
      return false;
    return onlyStartsAndStops(graph, node, own, others);
  });
}

/** Whether it goes over the channel that the node has with a thread that it has created. */
function isWithChild(trace: Trace, { messages, nodes }: NodeGraph, node: number, message: number): boolean {
  const other = messages.from[message] === node ? messages.to[message] : messages.from[message];
  const creator = trace.threads[nodes[other]?.threads[0]]?.creator;
  if (!nodes[node].threads.includes(creator)) return false;
  // A child can end before it has read that it should.
  return messages.receive[message] < 0 || isWithCreator(trace, messages.row[message]);
}

/** Who sends the same to a node twice, or gets it twice, does more than start and stop it. */
function hasRepetition({ messages: { from, to, name } }: NodeGraph, own: readonly number[]): boolean {
  return new Set(own.map((message) => `${from[message]} ${to[message]} ${name[message]}`)).size < own.length;
}

function passesOn({ messages: { from, name } }: NodeGraph, node: number, own: readonly number[]): boolean {
  const received = new Set(own.flatMap((message) => (from[message] === node ? [] : name[message])));
  return own.some((message) => from[message] === node && received.has(name[message]));
}

/** Whether each partner of the launcher also talks with another one. */
function haveTalked({ messages: { from, to } }: NodeGraph, own: readonly number[], others: readonly number[]): boolean {
  const involved = new Set(own.flatMap((message) => [from[message], to[message]]));
  const among = others.filter((message) => from[message] !== to[message] && involved.has(from[message]) && involved.has(to[message]));
  const talkers = new Set(among.flatMap((message) => [from[message], to[message]]));
  return talkers.size === involved.size - 1;
}

/** Whether the node has a state or a mark, has failed, or was hit by a fault. */
function hasOwnPart({ points, messages, simulation }: NodeGraph, node: number): boolean {
  const isOwn = (message: number): boolean => messages.from[message] === node || messages.to[message] === node;
  if (simulation?.faults.some((fault) => points.node[fault.point] === node || fault.messages.some(isOwn))) return true;
  return points.kind.some((kind, point) => points.node[point] === node && kind >= pointCode.state && kind <= pointCode.up);
}

function onlyStartsAndStops(graph: NodeGraph, launcher: number, own: readonly number[], others: readonly number[]): boolean {
  const { points, messages } = graph;
  const work = [...others.map((message) => messages.send[message]), ...findStateChanges(graph).keys()].filter((point) => point >= 0);
  for (let point = 0; point < points.count; point++) if (points.kind[point] === pointCode.mark) work.push(point);

  const firstWork = new Map<number, number>();
  for (const point of work.toSorted((a, b) => a - b)) entryOf(firstWork, points.node[point], () => point);
  const afterWork = futureOf(graph, ...firstWork.values())[launcher];
  const lastActs = graph.nodes.map(() => -1);
  const ends = own.flatMap((message) => [messages.send[message], messages.receive[message]]);
  for (const point of [...work, ...ends]) if (point >= 0) lastActs[points.node[point]] = Math.max(lastActs[points.node[point]], point);

  return own.every((message) => {
    if (messages.from[message] !== launcher) return true;
    const starts = messages.send[message] < afterWork;
    const stops = messages.receive[message] < 0 || messages.receive[message] === lastActs[messages.to[message]];
    return starts || stops;
  });
}

/** The same points, but all messages of the launcher have one name, which is an aside. O(messages). */
export function withFoldedLauncher(graph: NodeGraph): NodeGraph {
  const { launcher, messages, names } = graph;
  if (launcher === undefined) return graph;
  const isFolded = (name: number, message: number): boolean =>
    names[name].aside === undefined && (messages.from[message] === launcher || messages.to[message] === launcher);
  return {
    ...graph,
    foldedNode: launcher,
    names: [...names, { text: '', isReply: false, aside: 'launcher' }],
    messages: { ...messages, name: messages.name.map((name, message) => (isFolded(name, message) ? names.length : name)) },
  };
}
