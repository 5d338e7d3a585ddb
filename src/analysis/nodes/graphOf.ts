// Derives the graph of nodes from a trace. See docs/decisions/0038-nodes-and-cuts.md.

import { eventCode, markCode, transportCode } from '../../model/codes.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex, MessageIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { unmatchedReasons } from '../../model/vocabulary.ts';
import { findCrossThreadEdges } from '../clocks/crossThreadEdges.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { inOrderOfCreation, livesOf, threadName } from '../threadNames.ts';
import { addAnnotations } from './addAnnotations.ts';
import { GraphDraft } from './graphDraft.ts';
import { fateCode, type NodeGraph, pointCode } from './nodeGraph.ts';

/** Further peers that were not traced share one line. */
const maxPeers = 8;
/** A thread that is stopped so shortly before the last one with a state, or else the run, ends with it. */
const shutdownNs = 100e6;
/** Listeners of `exit` can still print. */
const maxEventsAfterError = 100;
const internal: ReadonlySet<number> = new Set([transportCode.ipcInternal, transportCode.atomics, transportCode.workerStdio]);

/** O(events + points log points), once per trace. */
export const graphOf: (trace: Trace) => NodeGraph = oncePerTrace((trace) => {
  const draft = new GraphDraft();

  const declares = trace.threads.map(({ node }) => node?.annotations.some(({ step, id }) => id !== '' && step !== 'drop') ?? false);
  const nodeOf = addThreads(trace, draft, declares.includes(true));
  // The threads of a simulation say nothing about its order.
  const hasOwnTime = trace.threads.some(({ node }) => node?.annotations.some(({ ownNs }) => !Number.isNaN(ownNs)));
  const messageNs = addMessages(trace, draft, nodeOf, declares);
  addMarks(trace, draft, nodeOf, declares);
  const joins = hasOwnTime ? [] : addLinks(trace, draft, nodeOf, declares);
  const annotationNs = addAnnotations(trace, draft, nodeOf, (thread) => !declares[thread] && !hasOwnTime);
  const ends = addEnds(trace, draft, { annotationNs, lastNs: Math.max(messageNs, annotationNs) });
  for (const join of joins) {
    const cause = ends[threadOfEvent(trace, trace.events.cause[join])];
    draft.addPoint(nodeOf[threadOfEvent(trace, join)], pointCode.link, join, trace.events.timeNs.at(join), -1, cause);
  }
  return draft.finish();
});

/** Returns the node of each thread. Two threads that have one name at once are two nodes, unless declared messages go by names. */
function addThreads(trace: Trace, draft: GraphDraft, hasDeclared: boolean): Int32Array {
  const nodeOf = new Int32Array(trace.threads.length);
  const givenName = (thread: ThreadIndex): string => trace.threads[thread].node?.name || trace.threads[thread].node?.title || '';
  const byName = Map.groupBy(new Set(livesOf(trace).map(({ first }) => first)), givenName);
  for (const thread of inOrderOfCreation(trace)) {
    const { first, restarts } = livesOf(trace)[thread];
    const isUsable = byName.get(givenName(first))!.length === 1 || (hasDeclared && trace.threads[first].node?.name);
    const node = draft.nodeNamed((isUsable && givenName(first)) || threadName(trace, first));
    draft.nodes[node].threads.push(thread);
    nodeOf[thread] = node;
    if (restarts > 0) draft.addPoint(node, pointCode.up, eventAt(trace.threads[thread], 1), trace.threads[thread].startNs);
  }
  return nodeOf;
}

/** Those of a thread that declares its messages only carry them, and are left out. Returns the time of the last named one. */
function addMessages(trace: Trace, draft: GraphDraft, nodeOf: Int32Array, declares: readonly boolean[]): number {
  const { messages, events } = trace;
  const threadOf = (event: EventIndex): ThreadIndex => (event < 0 ? -1 : threadOfEvent(trace, event));
  const [nameOf, peerOf] = [createNames(trace, draft), createPeers(trace, draft, nodeOf)];
  let lastNs = 0;
  for (let row = 0; row < messages.count; row++) {
    const [sent, received] = [messages.send[row], messages.receive[row]];
    const [sender, receiver] = [threadOf(sent), threadOf(received)];
    if (declares[sender] || declares[receiver]) continue;
    const [from, to] = [sent < 0 ? peerOf(row) : nodeOf[sender], received < 0 ? peerOf(row) : nodeOf[receiver]];
    const message = draft.messages.row.length;
    const send = sent < 0 ? -1 : draft.addPoint(from, pointCode.send, sent, events.timeNs.at(sent), message);
    const receive = received < 0 ? -1 : draft.addPoint(to, pointCode.receive, received, events.timeNs.at(received), message, send);
    const reason = unmatchedReasons[messages.reason[row]];
    const fate = reason === 'none' ? fateCode.delivered : reason === 'closed' && received < 0 ? fateCode.lost : fateCode.unknown;
    draft.addMessage(send, receive, from, to, nameOf(row), fate, row);
    if (received >= 0 && nameOf(row) > 0) lastNs = Math.max(lastNs, events.timeNs.at(received));
  }
  return lastNs;
}

/** Those of `performance.mark`. A thread that declares its messages may have other nodes, and another time. */
function addMarks(trace: Trace, draft: GraphDraft, nodeOf: Int32Array, declares: readonly boolean[]): void {
  const { count, kind, detail, name, timeNs } = trace.events;
  for (let event = 0; event < count; event++) {
    if (kind[event] !== eventCode.mark || detail[event] !== markCode['performance.mark']) continue;
    const thread = threadOfEvent(trace, event);
    if (!declares[thread])
      draft.addPoint(nodeOf[thread], pointCode.mark, event, timeNs.at(event), draft.texts.push(trace.strings[name[event]]) - 1);
  }
}

/** The requests to one route have one name. */
function createNames({ messages, strings }: Trace, draft: GraphDraft): (row: MessageIndex) => number {
  const known = new Map<number, number>();
  return (row) => {
    const [name, transport] = [messages.name[row], messages.transport[row]];
    if (name === 0 || internal.has(transport)) return 0;
    if (!known.has(name)) {
      const isHttp = transport === transportCode.http || transport === transportCode.http2;
      const text = isHttp ? strings[name].split('?')[0].replaceAll(/\/(?:\d+|[\da-f-]{8,})(?=\/|$)/gi, '/:id') : strings[name];
      known.set(name, draft.nameOf(text, messages.status[row] > 0));
    }
    return known.get(name)!;
  };
}

/** The function returns the node at the end of a message that has no record there; −1 if it is unknown. */
function createPeers(trace: Trace, draft: GraphDraft, nodeOf: Int32Array): (row: MessageIndex) => number {
  const { messages, strings } = trace;
  const keyOf = (row: MessageIndex): number => messages.peer[row] * trace.threads.length + threadOfEvent(trace, messages.send[row]);
  /** By sender and address: the node that has received its other messages; −1 if several have. */
  const receivers = new Map<number, number>();
  for (let row = 0; row < messages.count; row++) {
    if (messages.peer[row] === 0 || messages.send[row] < 0 || messages.receive[row] < 0) continue;
    const [key, node] = [keyOf(row), nodeOf[threadOfEvent(trace, messages.receive[row])]];
    receivers.set(key, (receivers.get(key) ?? node) === node ? node : -1);
  }
  const peers = new Set<string>();
  return (row) => {
    if (unmatchedReasons[messages.reason[row]] !== 'peerNotTraced') return messages.send[row] < 0 ? -1 : (receivers.get(keyOf(row)) ?? -1);
    const name = messages.serverPort[row] > 0 ? `→ :${messages.serverPort[row]}` : strings[messages.peer[row]];
    if (peers.size < maxPeers) peers.add(name);
    return name === '' ? -1 : draft.nodeNamed(peers.has(name) ? name : '…');
  };
}

/**
 * The edges between threads that are not drawn, so that the order of the points is that of the vector clocks. Returns the joins, whose
 * causes are ends. The messages of a thread that declares others are among them.
 */
function addLinks(trace: Trace, draft: GraphDraft, nodeOf: Int32Array, declares: readonly boolean[]): readonly EventIndex[] {
  const { into, from, fromThread } = findCrossThreadEdges(trace);
  const { kind, timeNs } = trace.events;
  const joins: EventIndex[] = [];
  for (const [edge, event] of into.entries()) {
    const [source, target] = [fromThread[edge], threadOfEvent(trace, event)];
    if (kind[event] === eventCode.join) joins.push(event);
    else if (kind[event] !== eventCode.receive || declares[source] || declares[target])
      draft.addLink(nodeOf[source], from[edge], timeNs.at(from[edge]), nodeOf[target], event, timeNs.at(event));
  }
  return joins;
}

/**
 * A node is down if its thread has failed or was killed while others went on. After the last annotation, an orderly end changes no state.
 * In a gap, its state is unknown. Returns the last point of each thread, which follows the ends of all its nodes.
 */
function addEnds(trace: Trace, draft: GraphDraft, { annotationNs, lastNs }: Record<'annotationNs' | 'lastNs', number>): Int32Array {
  const restarted = new Set(trace.threads.map(({ node }) => node?.predecessor));
  const ends = new Int32Array(trace.threads.length).fill(-1);
  const { durationNs } = trace.header;
  const annotated = trace.threads.filter(({ node }) => node?.annotations.some(({ step }) => step === 'state'));
  const shutdownEndNs = annotated.reduce((latest, { endNs }) => Math.max(latest, endNs || durationNs), 0) || durationNs;
  for (const [node, { name, threads }] of draft.nodes.entries()) {
    for (const [at, index] of threads.entries()) {
      const thread = trace.threads[index];
      const { endNs, exitCode, eventCount, gaps } = thread;
      if (thread.node?.annotations.length)
        for (const { fromNs } of gaps) draft.addPoint(node, pointCode.state, eventAt(thread, 1), fromNs + 1);
      if (Number.isNaN(endNs)) continue;
      const isAlive = (other: ThreadIndex): boolean => {
        const twin = trace.threads[other];
        return twin.node?.name === name && twin.startNs < endNs && !(twin.endNs <= endNs);
      };
      // In a rolling restart, the node lives on in another thread.
      if (thread.node?.name === name && threads.slice(at + 1, at + 3).some(isAlive)) continue;
      const isCrash = exitCode !== 0 && exitCode !== null && hasEndedItself(trace, index);
      const hasFailed = isCrash || (exitCode !== 0 && (endNs < lastNs || endNs < shutdownEndNs - shutdownNs));
      // A worker that is terminated after its work has the exit code of one that failed.
      const isDown = restarted.has(index) || isCrash || (hasFailed && (endNs < lastNs || thread.threadId === 0));
      const kind = isDown ? pointCode.down : hasFailed || endNs < annotationNs ? pointCode.end : pointCode.link;
      const text = exitCode === null ? translatableText('killed') : translatableText('exit code {0}', String(exitCode));
      ends[index] = draft.addPoint(node, kind, eventAt(thread, eventCount), endNs, draft.texts.push(text) - 1, ends[index]);
    }
  }
  return ends;
}

/** After an uncaught error, a worker calls `process.exit`. A process that calls it may only obey a signal. */
function hasEndedItself({ threads, events }: Trace, thread: ThreadIndex): boolean {
  const { eventCount, threadId } = threads[thread];
  const marks: readonly number[] = threadId === 0 ? [markCode.uncaughtException, markCode.unhandledRejection] : [markCode['process.exit']];
  for (let seq = eventCount; seq > Math.max(0, eventCount - maxEventsAfterError); seq--) {
    const event = eventAt(threads[thread], seq);
    if (events.kind[event] === eventCode.mark && marks.includes(events.detail[event])) return true;
  }
  return false;
}
