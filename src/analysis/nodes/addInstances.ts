// Adds the nodes within threads, which are instances or ports, and the messages between instances, to the graph of nodes.

import { entryOf } from '../../model/entryOf.ts';
import { nameInnerNodes } from '../../model/texts/innerNames.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { labelOfValues } from '../../model/trace/messageLabels.ts';
import type { Delivery, RecordedInstance } from '../../model/trace/nodes.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { livesOf } from '../threadNames.ts';
import type { GraphDraft } from './graphDraft.ts';
import { fateCode, pointCode } from './nodeGraph.ts';
import { presumedPortsOf } from './presumedPorts.ts';

/** By thread, and by the name of an instance in it or by a port such as `:7001`: its node. */
export type InstanceNodes = readonly ReadonlyMap<string, number>[];

/** A call that a harness makes more often on one node is its routine, such as `tick`, and its marks would hide the messages. */
const maxDrivenMarks = 3;

/** `nodeOf`: by thread. O(instances). */
export function addInstances(trace: Trace, draft: GraphDraft, nodeOf: Int32Array): InstanceNodes {
  const { ports } = presumedPortsOf(trace);
  const inner = trace.threads.map(
    ({ node }, thread): readonly RecordedInstance[] =>
      node?.instances ?? ports.get(thread)?.map((port) => ({ name: `:${port}`, event: -1, creator: '' })) ?? [],
  );
  const names = nameInnerNodes(
    inner.map((own, thread) => ({ name: draft.nodes[nodeOf[thread]].name, inner: own.map(({ name, label }) => label || name) })),
  );
  return trace.threads.map((thread, index) => {
    const [own, nodes] = [nodeOf[index], new Map<string, number>()];
    for (const [at, { name, event, creator }] of inner[index].entries()) {
      const node = draft.nodeNamed(names[index][at]);
      nodes.set(name, node);
      if (node === own) continue;
      const start = event < 0 ? eventAt(thread, 1) : event;
      const startNs = trace.events.timeNs.at(start);
      if (draft.nodes[node].threads.push(index) > 1 && livesOf(trace)[index].restarts > 0)
        draft.addPoint(node, pointCode.up, start, startNs);
      draft.addLink(nodes.get(creator) ?? own, start, startNs, node);
    }
    return nodes;
  });
}

/** The code outside of the instances is a sender only if it also receives. Returns the time of the last message. O(deliveries). */
export function addDeliveries(trace: Trace, draft: GraphDraft, nodeOf: Int32Array, instances: InstanceNodes): number {
  let lastNs = 0;
  const addPoint = (node: number, kind: number, event: EventIndex, detail: number, cause = -1): number =>
    event < 0 ? -1 : draft.addPoint(node, kind, event, trace.events.timeNs.at(event), detail, cause);
  const nodeIn = (thread: ThreadIndex, name: string | null): number =>
    name === null ? -1 : (instances[thread].get(name) ?? nodeOf[thread]);
  for (const [thread, { node }] of trace.threads.entries()) {
    const deliveries = shownDeliveries(trace, node?.deliveries ?? []);
    const takesPart = deliveries.some(({ to }) => to === '');
    const driven = new Map<string, Delivery[]>();
    for (const delivery of deliveries) {
      const { name, way, isReply, values } = delivery;
      if (way === 'driven' || (delivery.from === '' && !takesPart)) {
        entryOf(driven, `${delivery.to} ${name}`, () => []).push(delivery);
        continue;
      }
      const [from, to, message] = [nodeIn(thread, delivery.from), nodeIn(thread, delivery.to), draft.messages.row.length];
      const send = from < 0 ? -1 : addPoint(from, pointCode.send, delivery.send, message);
      const receive = addPoint(to, pointCode.receive, delivery.receive, message, send);
      const fate = send < 0 ? fateCode.unknown : fateCode.delivered;
      draft.addMessage(send, receive, from, to, draft.nameOf(name, isReply), fate, -1, labelOfValues(values));
      draft.deliveries.set(message, delivery);
      lastNs = Math.max(lastNs, trace.events.timeNs.at(delivery.receive));
    }
    for (const { to, receive, name, values } of [...driven.values()].filter(({ length }) => length <= maxDrivenMarks).flat())
      addPoint(nodeIn(thread, to), pointCode.mark, receive, draft.texts.push(name + (labelOfValues(values) || '()')) - 1);
  }
  return lastNs;
}

/** O(deliveries). */
function shownDeliveries({ events }: Trace, all: readonly Delivery[]): readonly Delivery[] {
  const ofPeers = all.filter(({ from, to, way }) => from !== to && from !== '' && way !== 'driven');
  // A node also hands its timers and its work to other code. It gets a message where it gets those of its peers.
  const receivers = new Set(ofPeers.map(({ receive }) => events.source[receive]));
  const shown = all.filter(({ from, to, receive }) => from !== to || receivers.has(events.source[receive]));
  // A name that all messages share tells none of them apart.
  const goesByText = ofPeers.every(({ name }) => name === ofPeers[0].name) && new Set(ofPeers.map(({ text }) => text)).size > 1;
  return goesByText ? shown.map((each) => (each.text ? { ...each, name: each.text } : each)) : shown;
}
