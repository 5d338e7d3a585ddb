// Finds the points at which the state of a node changes.

import type { NodeState } from '../../model/trace/nodes.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';

/** By the point of each change, in order: the last receive or change of its node before it, or −1. O(points). */
export function findStateChanges({ points: { count, node, kind, detail }, nodes, states }: NodeGraph): ReadonlyMap<number, number> {
  const changes = new Map<number, number>();
  const lastStates = nodes.map((): NodeState | undefined => undefined);
  const lastSteps = nodes.map(() => -1);
  for (let point = 0; point < count; point++) {
    const own = node[point];
    if (kind[point] === pointCode.receive) lastSteps[own] = point;
    if (kind[point] === pointCode.down) [lastStates[own], lastSteps[own]] = [undefined, -1];
    if (kind[point] !== pointCode.state) continue;

    const before = lastStates[own];
    lastStates[own] = states[detail[point]];
    if (!isChange(before, lastStates[own])) continue;
    changes.set(point, lastSteps[own]);
    lastSteps[own] = point;
  }
  return changes;
}

/** The first value of a field is no change. */
function isChange(before: NodeState | undefined, after: NodeState | undefined): boolean {
  if (before === undefined || after === undefined) return false;
  return Object.keys(before).some((field) => before[field] !== after[field]);
}
