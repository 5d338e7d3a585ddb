// Derives the graph of nodes from a trace. See the README of this folder.

import { eventCode, markCode, transportCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import { ordinalOf } from '../../model/texts/copyNames.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { labelOfMessage } from '../../model/trace/messageLabels.ts';
import type { Annotation } from '../../model/trace/nodes.ts';
import { hasNodeFacts } from '../../model/trace/nodes.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { unmatchedReasons } from '../../model/vocabulary.ts';
import { findCrossThreadEdges } from '../clocks/crossThreadEdges.ts';
import { hiddenNamesOf, openingOf } from '../declared.ts';
import { endingCallsOf } from '../endedByParents.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { inOrderOfCreation, livesOf, nodeName } from '../threadNames.ts';
import { hasUnseenSockets } from '../unseenSockets.ts';
import { findAcknowledgements } from './acknowledgements.ts';
import { type ActingNodes, findActingNodes } from './actingNodes.ts';
import { addAnnotations } from './addAnnotations.ts';
import { addEnds, type LastActs } from './addEnds.ts';
import { FaultDraft } from './addFaults.ts';
import { addDeliveries, addInstances } from './addInstances.ts';
import { addSpelledStates } from './addSpelledStates.ts';
import { GraphDraft } from './graphDraft.ts';
import { findLauncher } from './launcher.ts';
import { createPeers, isLost } from './missingEnds.ts';
import { createNames } from './nameMessages.ts';
import { acceptDetail, fateCode, type NodeGraph, pointCode } from './nodeGraph.ts';

const ofConnections: ReadonlySet<number> = new Set([transportCode.tcp, transportCode.unix]);

/** O(events + points log points), once per trace. */
export const graphOf: (trace: Trace) => NodeGraph = oncePerTrace((trace) => buildGraph(trace, false));

/** Also has a mark for each line that a node has printed, so its points have other indexes. */
export const graphWithOutputOf: (trace: Trace) => NodeGraph = oncePerTrace((trace) => buildGraph(trace, true));

function buildGraph(trace: Trace, hasOutput: boolean): NodeGraph {
  const draft = new GraphDraft();
  const declares = trace.threads.map(({ node }) => node?.annotations.some(({ step, id }) => id !== '' && step !== 'drop') ?? false);
  const nodeOf = addThreads(trace, draft, declares.includes(true));
  const instances = addInstances(trace, draft, nodeOf);
  const acting = findActingNodes(trace, nodeOf, instances);
  // The threads of a simulation say nothing about its order.
  const hasOwnTime = trace.threads.some(({ node }) => node?.annotations.some(({ ownNs }) => !Number.isNaN(ownNs)));
  const { messageNs, missedNs, talkers } = addMessages(trace, draft, nodeOf, acting, declares);
  addMarks(
    trace,
    draft,
    (event) => nodeOf[threadOfEvent(trace, event)],
    [markCode['performance.mark']],
    (thread) => !declares[thread] && !acting.isOfRunner(nodeOf[thread]),
  );
  // A launcher only repeats what the nodes print.
  const isNode = (thread: ThreadIndex): boolean => talkers.has(nodeOf[thread]) || hasNodeFacts(trace.threads[thread].node);
  if (hasOutput && !hasOwnTime) addMarks(trace, draft, acting.at, [markCode.console, markCode.stdout, markCode.stderr], isNode);
  const joins = hasOwnTime ? [] : addLinks(trace, draft, nodeOf, declares);
  const deliveryNs = addDeliveries(trace, draft, nodeOf, instances);
  const annotationNs = addAnnotations(trace, draft, nodeOf, instances, (thread) => !declares[thread] && !hasOwnTime);
  if (!hasOwnTime) addSpelledStates(trace, draft, nodeOf, instances);
  const faults = isSimulated(trace.header) ? new FaultDraft(trace, draft, nodeOf, instances) : null;
  const lastActs = { annotationNs, missedNs, lastNs: Math.max(messageNs, deliveryNs, annotationNs) };
  const ends = addEnds(trace, draft, lastActs, hasOwnTime ? new Map() : addEndingCalls(trace, draft, nodeOf), faults?.crashes);
  for (const join of joins) {
    const cause = ends[threadOfEvent(trace, trace.events.cause[join])];
    draft.addPoint(nodeOf[threadOfEvent(trace, join)], pointCode.join, join, trace.events.timeNs.at(join), -1, cause);
  }
  const opening = openingOf(trace);
  const innerNodes = instances.flatMap((own) => [...own.values()]);
  const graph = {
    ...draft.finish(),
    innerNodes,
    hiddenNames: hiddenNamesOf(trace),
    ...(opening?.view === 'messages' && { openingMark: opening.at }),
  };
  const whole = faults === null ? graph : { ...graph, simulation: faults.finish(graph) };
  const launcher = hasOutput ? graphOf(trace).launcher : findLauncher(trace, whole);
  return { ...whole, launcher, acknowledgements: findAcknowledgements(trace, whole), hasUnseenSockets: hasUnseenSockets(trace) };
}

/** Returns the node of each thread. Two threads that have one name at once are two nodes, unless declared messages go by names. */
function addThreads(trace: Trace, draft: GraphDraft, hasDeclared: boolean): Int32Array {
  const nodeOf = new Int32Array(trace.threads.length);
  for (const thread of inOrderOfCreation(trace)) {
    const { first, restarts } = livesOf(trace)[thread];
    const goesByName = hasDeclared && Boolean(trace.threads[first].node?.name);
    const name = goesByName ? trace.threads[first].node!.name : nodeName(trace, first);
    let node = restarts > 0 ? nodeOf[first] : draft.nodeNamed(name);
    // The title of one thread can be the name that another one has from its file.
    for (let position = 2; restarts === 0 && !goesByName && draft.nodes[node].threads.length > 0; position++)
      node = draft.nodeNamed(`${name} ${ordinalOf(position)}`);
    draft.nodes[node].threads.push(thread);
    nodeOf[thread] = node;
    if (restarts > 0 && !isRestartDeclared(trace, thread))
      draft.addPoint(node, pointCode.up, eventAt(trace.threads[thread], 1), trace.threads[thread].startNs);
  }
  return nodeOf;
}

const declaredRestartsOf: (trace: Trace) => readonly Annotation[] = oncePerTrace(({ threads }) =>
  threads.flatMap(({ node }) => node?.annotations.filter(({ step }) => step === 'up') ?? []),
);

/** Whether another thread, such as a supervisor, has said that the node is back between the end of its last thread and this one. */
function isRestartDeclared(trace: Trace, thread: ThreadIndex): boolean {
  const { node: own, startNs } = trace.threads[thread];
  return declaredRestartsOf(trace).some(({ node, event }) => {
    const timeNs = trace.events.timeNs.at(event);
    return node !== '' && node === own?.name && trace.threads[own.predecessor]?.endNs <= timeNs && timeNs <= startNs;
  });
}

interface Traffic extends Pick<LastActs, 'missedNs'> {
  /** When the last named message arrived. */
  readonly messageNs: number;
  /** The nodes with messages that are not set aside. */
  readonly talkers: ReadonlySet<number>;
}

/** Those of a thread that declares its messages only carry them, and are left out. */
function addMessages(trace: Trace, draft: GraphDraft, nodeOf: Int32Array, acting: ActingNodes, declares: readonly boolean[]): Traffic {
  const { messages, events } = trace;
  const threadOf = (event: EventIndex): ThreadIndex => (event < 0 ? -1 : threadOfEvent(trace, event));
  const [nameOf, peerOf] = [createNames(trace, draft), createPeers(trace, draft, nodeOf)];
  /** By event and receiver. A simulated datagram that arrives twice has two messages and one send. */
  const datagramSends = new Map<string, number>();
  const [missedNs, talkers] = [new Map<number, number>(), new Set<number>()];
  let messageNs = 0;
  for (let row = 0; row < messages.count; row++) {
    const [sent, received] = [messages.send[row], messages.receive[row]];
    const [sender, receiver] = [threadOf(sent), threadOf(received)];
    if (declares[sender] || declares[receiver]) continue;
    const from = acting.ofEnd(sent < 0 ? peerOf(row) : nodeOf[sender], row, 'from');
    const to = acting.ofEnd(received < 0 ? peerOf(row) : nodeOf[receiver], row, 'to');
    const message = draft.messages.row.length;
    const addSend = (): number => (sent < 0 ? -1 : draft.addPoint(from, pointCode.send, sent, events.timeNs.at(sent), message));
    const canRepeat = messages.transport[row] === transportCode.udp && trace.threads[receiver]?.node?.simulated !== undefined;
    const send = canRepeat ? entryOf(datagramSends, `${sent} ${receiver}`, addSend) : addSend();
    const receive = received < 0 ? -1 : draft.addPoint(to, pointCode.receive, received, events.timeNs.at(received), message, send);
    const isMissed = received < 0 && isLost(trace, row, draft.nodes[to]?.threads ?? []);
    const fate = unmatchedReasons[messages.reason[row]] === 'none' ? fateCode.delivered : isMissed ? fateCode.lost : fateCode.unknown;
    const isOfRunner =
      acting.isOfRunner(from) && acting.isOfRunner(to) && messages.sendSocket[row] === 0 && messages.receiveSocket[row] === 0;
    const name = isOfRunner ? draft.asideOf('background') : nameOf(row);
    draft.addMessage(send, receive, from, to, name, fate, row, labelOfMessage(trace, row, ''));
    if (draft.isAside(name)) continue;
    for (const node of [from, to, nodeOf[sender], nodeOf[receiver]]) talkers.add(node);
    if (isMissed) missedNs.set(to, Math.max(missedNs.get(to) ?? 0, events.timeNs.at(sent)));
    if (received >= 0 && messages.name[row] > 0) messageNs = Math.max(messageNs, events.timeNs.at(received));
  }
  return { messageNs, missedNs, talkers };
}

/** `kinds`: codes of marks. A thread that declares its messages may have other nodes, and another time. */
function addMarks(
  trace: Trace,
  draft: GraphDraft,
  nodeAt: (event: EventIndex) => number,
  kinds: readonly number[],
  isWanted: (thread: ThreadIndex) => boolean,
): void {
  const { count, kind, detail, name, timeNs } = trace.events;
  for (let event = 0; event < count; event++) {
    if (kind[event] !== eventCode.mark || !kinds.includes(detail[event])) continue;
    const thread = threadOfEvent(trace, event);
    if (isWanted(thread) && name[event] !== 0)
      draft.addPoint(nodeAt(event), pointCode.mark, event, timeNs.at(event), draft.texts.push(trace.strings[name[event]]) - 1);
  }
}

/** Returns their points, by the thread that each has ended. */
function addEndingCalls(trace: Trace, draft: GraphDraft, nodeOf: Int32Array): ReadonlyMap<ThreadIndex, number> {
  const points = new Map<ThreadIndex, number>();
  for (const [thread, { task, after, timeNs }] of endingCallsOf(trace))
    points.set(thread, draft.addPoint(nodeOf[trace.tasks.thread[task]], pointCode.terminate, after, timeNs, thread));
  return points;
}

/**
 * The edges between threads that are no messages, so that the order of the points is that of the vector clocks. Returns the joins, whose
 * causes are ends. The messages of a thread that declares others are among them.
 */
function addLinks(trace: Trace, draft: GraphDraft, nodeOf: Int32Array, declares: readonly boolean[]): readonly EventIndex[] {
  const { into, from, fromThread } = findCrossThreadEdges(trace);
  const { kind, detail, timeNs } = trace.events;
  const joins: EventIndex[] = [];
  for (const [edge, event] of into.entries()) {
    const [source, target] = [fromThread[edge], threadOfEvent(trace, event)];
    if (kind[event] === eventCode.join) joins.push(event);
    else if (kind[event] === eventCode.exit) continue;
    else if (kind[event] === eventCode.start) {
      const spawn = draft.addPoint(nodeOf[source], pointCode.spawn, from[edge], timeNs.at(from[edge]), nodeOf[target]);
      draft.addPoint(nodeOf[target], pointCode.start, event, timeNs.at(event), -1, spawn);
    } else if (kind[event] === eventCode.wake && kind[from[edge]] === eventCode.create && ofConnections.has(detail[event])) {
      const connect = draft.addPoint(nodeOf[source], pointCode.link, from[edge], timeNs.at(from[edge]));
      draft.addPoint(nodeOf[target], pointCode.link, event, timeNs.at(event), acceptDetail, connect);
    } else if (kind[event] !== eventCode.receive || declares[source] || declares[target])
      draft.addLink(nodeOf[source], from[edge], timeNs.at(from[edge]), nodeOf[target], event, timeNs.at(event));
  }
  // A thread may not have started yet. Its creation already counts, so that no clock changes when it does.
  const started = new Set(trace.threads.map((thread) => trace.events.cause[eventAt(thread, 1)]));
  for (let event = 0; event < trace.events.count; event++)
    if (kind[event] === eventCode.spawn && !started.has(event))
      draft.addPoint(nodeOf[threadOfEvent(trace, event)], pointCode.spawn, event, timeNs.at(event));
  return joins;
}
