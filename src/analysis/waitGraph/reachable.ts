// Searches the wait-for graph.

import type { WaitGraph, WaitNode } from './waitNode.ts';

/** With a million nodes, it is many times faster than a `Set`. Creating one takes O(graph). */
export class NodeSet {
  readonly #has: Uint8Array;

  constructor(graph: WaitGraph, members: readonly WaitNode[] = []) {
    this.#has = new Uint8Array(graph.size);
    for (const node of members) this.add(node);
  }

  has(node: WaitNode): boolean {
    return this.#has[node] === 1;
  }

  add(node: WaitNode): void {
    this.#has[node] = 1;
  }
}

/** `starts` and what is reachable from them, the nearest first. Skips the nodes in `seen`, and adds the others to it. */
export function reachable(
  starts: Iterable<WaitNode>,
  next: (node: WaitNode) => readonly WaitNode[],
  seen: Set<WaitNode> | NodeSet,
): readonly WaitNode[] {
  const found: WaitNode[] = [];
  const add = (node: WaitNode): void => {
    if (!seen.has(node)) found.push(node);
    seen.add(node);
  };
  for (const node of starts) add(node);
  for (const node of found) for (const each of next(node)) add(each);
  return found;
}

/** What waits for `nodes`, directly or not. See {@link reachable}. */
export function waitingBehind({ neededBy }: WaitGraph, nodes: readonly WaitNode[], seen: Set<WaitNode> | NodeSet): readonly WaitNode[] {
  const waiters: WaitNode[] = [];
  for (const node of nodes) for (const waiter of neededBy.of(node)) waiters.push(waiter);
  return reachable(waiters, (node) => neededBy.of(node), seen);
}

/** The cycles in which a task waits, or something waits for a lock. O(graph). */
export function findDeadlocks(graph: WaitGraph): readonly (readonly WaitNode[])[] {
  return findCycles(graph).filter((cycle) => cycle.some((node) => graph.isTask(node) || graph.requests.has(node)));
}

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
