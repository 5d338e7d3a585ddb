// Finds the cycles among the stuck nodes of the wait-for graph.

import { reachable, type WaitGraph, type WaitNode } from './waitNode.ts';

/** One cycle for each group of stuck nodes that wait for each other, unless a leaked lock explains it. O(graph). */
export function findCycles({ nodes }: WaitGraph): readonly (readonly WaitNode[])[] {
  const stuck = nodes.filter(({ isStuck }) => isStuck);
  const seen = new Set(stuck.filter(hasLostHolder));
  const cycles: (readonly WaitNode[])[] = [];
  // Locks first, because the code inside of a lock can be part of a longer cycle.
  for (const start of stuck.filter(({ holds }) => holds !== null).concat(stuck)) {
    const path = reachable([start], (node) => [nextOf(node)], seen);
    const first = path.length === 0 ? -1 : path.indexOf(nextOf(path.at(-1)!));
    if (first >= 0) cycles.push(path.slice(first));
  }
  return cycles;
}

/** Whether the node is a lock with a holder that can no longer release it. */
function hasLostHolder({ holds, needs }: WaitNode): boolean {
  return holds !== null && needs.length < holds.length;
}

function nextOf({ needs }: WaitNode): WaitNode {
  return needs.find(({ isStuck }) => isStuck)!;
}
