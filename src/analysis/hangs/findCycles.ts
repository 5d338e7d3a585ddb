// Finds the cycles among the stuck nodes of the wait-for graph.

import { NodeSet, reachable } from './reachable.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

/** One cycle for each group of stuck nodes that wait for each other, unless a leaked lock explains it. O(graph). */
export function findCycles(graph: WaitGraph): readonly (readonly WaitNode[])[] {
  const { stuck, holds, needs } = graph;
  const nextOf = (node: WaitNode): WaitNode => needs.of(node).find((need) => stuck.has(need))!;
  const locks = [...holds.keys()].filter((lock) => stuck.has(lock));
  const withLostHolder = locks.filter((lock) => needs.count(lock) < holds.get(lock)!.length);
  const seen = new NodeSet(graph, withLostHolder);
  const cycles: (readonly WaitNode[])[] = [];
  // Locks first, because the code inside of a lock can be part of a longer cycle.
  for (const start of [...locks, ...stuck]) {
    const path = reachable([start], (node) => [nextOf(node)], seen);
    const first = path.length === 0 ? -1 : path.indexOf(nextOf(path.at(-1)!));
    if (first >= 0) cycles.push(path.slice(first));
  }
  return cycles;
}
