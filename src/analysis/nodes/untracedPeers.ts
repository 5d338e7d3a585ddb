// A peer that was not traced, such as a broker, may pass on anything that it has got. So it can order events that have no recorded order.
//
//     a       ──x── send ───────────────
//     broker          ╲······╲                  x may have happened before y, so their order is unknown
//     b       ──────────── receive ──y──
//
// Such peers may also talk to each other, so they count as one.

import { oncePerTrace } from '../oncePerTrace.ts';
import { futureOf, pastOf } from './cuts.ts';
import { fateCode, type NodeGraph, pointCode } from './nodeGraph.ts';

/** The peer at the other end of a send or a receive; −1 for any other point. */
export function untracedPeerAt({ points, messages, nodes }: NodeGraph, point: number): number {
  const [kind, message] = [points.kind[point], points.detail[point]];
  if (kind > pointCode.receive || messages.row[message] < 0 || messages.fate[message] !== fateCode.unknown) return -1;
  const peer = (kind === pointCode.send ? messages.to : messages.from)[message];
  return nodes[peer]?.threads.length === 0 ? peer : -1;
}

const contactsOf = oncePerTrace((graph: NodeGraph) => {
  const [sends, receives]: number[][] = [[], []];
  for (let point = 0; point < graph.points.count; point++)
    if (untracedPeerAt(graph, point) >= 0) (graph.points.kind[point] === pointCode.send ? sends : receives).push(point);
  return { sends, receives };
});

/** Extends the past and the future of a point, as `pastOf` and `futureOf` give them, by all that such peers may have connected. */
export function possibleOrder(
  graph: NodeGraph,
  point: number,
  past: Int32Array,
  future: Int32Array,
): Record<'past' | 'future', Int32Array> {
  // Through the sockets of an addon, anything earlier may have led to anything later.
  if (graph.hasUnseenSockets) return { past: past.map(() => point), future: future.map(() => point) };
  const { node } = graph.points;
  const { sends, receives } = contactsOf(graph);
  const lastReceive = receives.findLast((each) => each <= past[node[each]]);
  const firstSend = sends.find((each) => each >= future[node[each]]);
  const lastOfEachNode = (points: readonly number[]): number[] => [point, ...new Map(points.map((each) => [node[each], each])).values()];
  return {
    past: lastReceive === undefined ? past : pastOf(graph, lastOfEachNode(sends.filter((each) => each < lastReceive))),
    future: firstSend === undefined ? future : futureOf(graph, ...lastOfEachNode(receives.filter((each) => each > firstSend).reverse())),
  };
}
