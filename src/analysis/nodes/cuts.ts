// The causal past and future of points, and the states at a consistent cut. All take O(points).

import type { NodeState } from '../../model/trace/nodes.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';
import { shownState } from './parseState.ts';

/** For each node: the last point that is in the past of one of `points`, or is one of them; −1 if there is none. */
export function pastOf({ nodes, points: { node, cause } }: NodeGraph, points: readonly number[]): Int32Array {
  const last = new Int32Array(nodes.length).fill(-1);
  for (const point of points) last[node[point]] = Math.max(last[node[point]], point);
  for (let point = Math.max(...points); point >= 0; point--) {
    const from = cause[point];
    if (from >= 0 && point <= last[node[point]] && from > last[node[from]]) last[node[from]] = from;
  }
  return last;
}

/** For each node: the first point that is in the future of one of `points`, or is one of them; the number of points if there is none. */
export function futureOf({ nodes, points: { count, node, cause } }: NodeGraph, ...points: readonly number[]): Int32Array {
  const next = new Int32Array(nodes.length).fill(count);
  for (const point of points) next[node[point]] = Math.min(next[node[point]], point);
  for (let point = Math.min(...points) + 1; point < count; point++) {
    const from = cause[point];
    if (from >= 0 && point < next[node[point]] && from >= next[node[from]]) next[node[point]] = point;
  }
  return next;
}

export function changesState({ points: { kind } }: NodeGraph, point: number): boolean {
  const code = kind[point];
  return code === pointCode.state || code === pointCode.down || code === pointCode.up || code === pointCode.end;
}

/** Null while it has none that is known. */
export type Status = NodeState | 'down' | null;

/** The status of a node after a point for which {@link changesState} holds. `before`: its status until then. */
export function statusAfter({ points, states }: NodeGraph, point: number, before: Status): Status {
  if (points.kind[point] === pointCode.state) return states[points.detail[point]] ?? null;
  // Another thread may report a restart after the node has published its new state.
  if (points.kind[point] === pointCode.up) return before === 'down' ? null : before;
  return 'down';
}

/** As they are shown, with the names of constants. `cut`: for each node, its last point. */
export function statusesAt(graph: NodeGraph, cut: Int32Array): readonly Status[] {
  const { count, node } = graph.points;
  const statuses = graph.nodes.map((): Status => null);
  for (let point = 0; point < count; point++)
    if (point <= cut[node[point]] && changesState(graph, point)) statuses[node[point]] = statusAfter(graph, point, statuses[node[point]]);
  return statuses.map((status) => (status === null || status === 'down' ? status : shownState(status)));
}
