// The vector clock of a point that a person can read, and its order with all other events.

import { futureOf, pastOf } from '../../analysis/nodes/cuts.ts';
import { possibleOrder } from '../../analysis/nodes/untracedPeers.ts';
import type { Arrangement } from './arrange.ts';
import { shownCode } from './choosePoints.ts';
import type { Order } from './diagram.ts';
import { drawnGraphOf, isEvent, lamportTimesOf } from './drawnClocks.ts';

export interface CountedOrder extends Order {
  readonly counts: { readonly before: number; readonly concurrent: number; readonly after: number; readonly unknown?: number };
  /** The number of folded events that its clock counts. */
  readonly folded: number;
  /** The number of events before or after it to which no drawn arrows lead. */
  readonly orderedByHidden: number;
}

/** The clock is that of `clocksOf`, but takes no time for each row. `cut`: see `pastOf`. O(points). */
export function orderOf(arrangement: Arrangement, point: number, cut: Int32Array): CountedOrder {
  const { graph, shown, rowOf, nodes, x, fromX } = arrangement;
  const { count, node } = graph.points;
  const [past, future] = [pastOf(graph, [point]), futureOf(graph, point)];
  const drawn = drawnGraphOf(arrangement);
  const drawnPast = pastOf(drawn, [point]);
  const drawnFuture = futureOf(drawn, point);
  const clock = nodes.map(() => 0);
  const counts = { before: 0, concurrent: 0, after: 0 };
  const possible = possibleOrder(graph, point, past, future);
  let folded = 0;
  let unknown = 0;
  let orderedByHidden = 0;
  for (let other = 0; other < count; other++) {
    if (!isEvent(arrangement, other)) continue;
    const isPast = other <= past[node[other]];
    const isCounted = other <= drawnPast[node[other]];
    if (isCounted) clock[rowOf[node[other]]]++;
    if (isCounted && shown[other] === shownCode.folded) folded++;
    const order = isPast ? 'before' : other >= future[node[other]] ? 'after' : 'concurrent';
    if (order !== 'concurrent' && !isCounted && other < drawnFuture[node[other]]) orderedByHidden++;
    if (order === 'concurrent' && (other <= possible.past[node[other]] || other >= possible.future[node[other]])) unknown++;
    else if (other !== point) counts[order]++;
  }
  const byRow = (values: Int32Array): readonly number[] => nodes.map((each) => values[each]);
  const doubts = unknown > 0 && {
    counts: { ...counts, unknown },
    possible: { past: byRow(possible.past), future: byRow(possible.future) },
  };
  return {
    point,
    clock,
    ...(arrangement.options.usesLamport && { lamport: lamportTimesOf(arrangement)[point] }),
    counts,
    folded,
    orderedByHidden,
    past: byRow(past),
    future: byRow(future),
    cutX: byRow(cut).map((last) => x[last] ?? fromX),
    ...doubts,
  };
}
