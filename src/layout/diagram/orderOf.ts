// The vector clock of a point that a person can read, and its order with all other points that are drawn.

import { futureOf, pastOf } from '../../analysis/nodes/cuts.ts';
import { pointCode } from '../../analysis/nodes/nodeGraph.ts';
import type { Arrangement } from './arrange.ts';
import { shownCode } from './choosePoints.ts';
import type { Order } from './diagram.ts';

export interface CountedOrder extends Order {
  readonly counts: { readonly before: number; readonly concurrent: number; readonly after: number };
}

/** A clock counts only the points that are drawn, but its order also follows from the hidden ones. `cut`: see `pastOf`. O(points). */
export function orderOf({ graph, shown, rowOf, nodes, x, fromX }: Arrangement, point: number, cut: Int32Array): CountedOrder {
  const { count, node, kind } = graph.points;
  const [past, future] = [pastOf(graph, [point]), futureOf(graph, point)];
  const clock = nodes.map(() => 0);
  const counts = { before: 0, concurrent: 0, after: 0 };
  for (let other = 0; other < count; other++) {
    if (shown[other] < shownCode.drawn || kind[other] === pointCode.partition) continue;
    const isPast = other <= past[node[other]];
    if (isPast) clock[rowOf[node[other]]]++;
    if (other !== point) counts[isPast ? 'before' : other >= future[node[other]] ? 'after' : 'concurrent']++;
  }
  const byRow = (values: Int32Array): readonly number[] => nodes.map((each) => values[each]);
  return { point, clock, counts, past: byRow(past), future: byRow(future), cutX: byRow(cut).map((last) => x[last] ?? fromX) };
}
