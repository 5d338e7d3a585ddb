// The nodes of the wait-for graph: what had not ended when the run did, and what each needs to go on.

import type { TaskIndex, ThreadIndex, WaitIndex } from '../../model/indexes.ts';
import type { PendingPromise } from '../../model/pendingPromise.ts';
import type { LockUse } from './lock.ts';
import type { NodeMap, NodeSet } from './nodeCollections.ts';

export interface WaitNode {
  /** Its position in the graph. */
  readonly index: number;
  readonly thread: ThreadIndex;
  /** For a function or top-level code; otherwise −1. */
  readonly task: TaskIndex;
  /** The task's open wait; otherwise −1. */
  readonly wait: WaitIndex;
  readonly promise: PendingPromise | null;
  /** For a lock: its holders. */
  readonly holds: readonly LockUse[] | null;
  /** For a task or a promise that waits for a lock. */
  request: LockUse | null;
  /** Empty if it waits for something outside of the graph, such as a timer or a socket. */
  needs: readonly WaitNode[];
  /** Whether one of `needs` is enough. If there is none, the node can't go on. */
  needsAny: boolean;
  neededBy: readonly WaitNode[];
  /** Whether it can't go on, whatever happens outside of the graph. */
  isStuck: boolean;
}

export interface WaitGraph {
  readonly nodes: WaitNode[];
  /** In the order of the tasks. */
  readonly byTask: NodeMap<WaitNode>;
  /** By thread, then by id. */
  readonly byPromise: readonly NodeMap<WaitNode>[];
}

/** Shared, because a graph can have millions of nodes. */
const none: readonly WaitNode[] = [];

type Subject = Partial<Pick<WaitNode, 'task' | 'wait' | 'promise' | 'holds'>>;

export function addNode(graph: WaitGraph, thread: ThreadIndex, { task = -1, wait = -1, promise = null, holds = null }: Subject): WaitNode {
  const node = {
    index: graph.nodes.length,
    thread,
    task,
    wait,
    promise,
    holds,
    request: null,
    needs: none,
    needsAny: false,
    neededBy: none,
    isStuck: true,
  };
  graph.nodes.push(node);
  if (task >= 0) graph.byTask.set(task, node);
  if (promise !== null) graph.byPromise[thread].set(promise.id, node);
  return node;
}

/** `starts` and what is reachable from them, the nearest first. Skips the nodes in `seen`, and adds the others to it. */
export function reachable(
  starts: readonly WaitNode[],
  next: (node: WaitNode) => readonly WaitNode[],
  seen: Set<WaitNode> | NodeSet = new Set(),
): readonly WaitNode[] {
  const found: WaitNode[] = [];
  const add = (node: WaitNode): void => {
    if (!seen.has(node)) found.push(node);
    seen.add(node);
  };
  starts.forEach(add);
  for (const node of found) next(node).forEach(add);
  return found;
}

export function isTask(node: WaitNode): boolean {
  return node.task >= 0;
}
