// Finds the cut at which a simulated run has failed.

import type { Verdict } from '../simulation.ts';
import { changesState } from './cuts.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';

/** The first point is where it has failed. For an invariant, the last change of each other node follows. O(points). */
export function pointsOfVerdict(graph: NodeGraph, verdict: Verdict): readonly number[] {
  const { count, node, kind, timeNs } = graph.points;
  const lastOfEachNode = (isWanted: (point: number) => boolean): readonly number[] => {
    const last = new Map<number, number>();
    for (let point = 0; point < count; point++)
      if ((graph.hasOwnTime || timeNs[point] <= verdict.timeNs) && isWanted(point)) last.set(node[point], point);
    const isOwn = (point: number): number => Number(verdict.node !== '' && graph.simulation?.nodes[node[point]].id === verdict.node);
    return [...last.values()].sort((a, b) => isOwn(b) - isOwn(a) || b - a);
  };
  const changes = verdict.failure === 'invariant' ? lastOfEachNode((point) => changesState(graph, point)) : [];
  return changes.length > 0 ? changes : lastOfEachNode((point) => kind[point] <= pointCode.end).slice(0, 1);
}
