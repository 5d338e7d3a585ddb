// Arranges the functions of a thread in a tree: each is below the function that calls it most.

import type { LaneIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { TaskGroup } from '../calls/taskGroup.ts';
import type { TraceIndex } from '../traceIndex.ts';

/** By function; −1 for a root. */
export type Callers = ReadonlyMap<LaneIndex, LaneIndex>;

export interface TreeNode {
  readonly lane: LaneIndex;
  readonly depth: number;
  readonly descendants: number;
}

/** While a trace grows, a row moves only if the alternative is better by this factor. */
export const hysteresis = 2;
/** Tasks of Node.js between a function and its caller, such as timers. */
const maxSkippedTasks = 8;
/** Later calls are sampled, at growing distances. */
const exactCalls = 256;
const counted = new WeakMap<TaskGroup, { next: number; readonly calls: Map<LaneIndex, number> }>();

/**
 * Has no cycles: of functions that call each other, the first is the outermost. O(functions × log calls).
 * @param functions - in the order of their first calls
 */
export function findCallers(index: TraceIndex, functions: readonly LaneIndex[], earlier?: Callers): Callers {
  const callers = new Map<LaneIndex, LaneIndex>();
  const ancestors = new Map(functions.map((lane) => [lane, lane]));
  for (const lane of functions.toReversed()) {
    let best = { caller: -1, score: 0 };
    for (const [caller, calls] of countCalls(index, index.groups.get(lane)!)) {
      const score = caller === earlier?.get(lane) ? calls * hysteresis : calls;
      if (score <= best.score) continue;
      if (!ancestors.has(caller)) best = { caller: -1, score };
      else if (rootOf(ancestors, caller) !== lane) best = { caller, score };
    }
    callers.set(lane, best.caller);
    if (best.caller >= 0) ancestors.set(lane, best.caller);
  }
  return callers;
}

/** Union-find with path halving. */
function rootOf(ancestors: Map<LaneIndex, LaneIndex>, lane: LaneIndex): LaneIndex {
  let at = lane;
  for (; ancestors.get(at) !== at; at = ancestors.get(at)!) ancestors.set(at, ancestors.get(ancestors.get(at)!)!);
  return at;
}

function countCalls(index: TraceIndex, group: TaskGroup): ReadonlyMap<LaneIndex, number> {
  const count = counted.get(group) ?? { next: 0, calls: new Map<LaneIndex, number>() };
  counted.set(group, count);
  while (count.next < group.tasks.length) {
    const caller = callerOf(index, group.tasks[count.next]);
    const distance = 1 + Math.floor(count.next / exactCalls);
    count.calls.set(caller, (count.calls.get(caller) ?? 0) + distance);
    count.next += distance;
  }
  return count.calls;
}

function callerOf({ trace: { tasks }, isUserLane }: TraceIndex, task: TaskIndex): LaneIndex {
  for (let at = tasks.parent[task], skipped = 0; at >= 0 && skipped <= maxSkippedTasks; at = tasks.parent[at], skipped++)
    if (isUserLane[tasks.lane[at]] === 1) return tasks.lane[at];
  return -1;
}

/** In preorder. A function whose caller is not listed is a root. Those below `maxDepth` stay at that depth. */
export function flattenTree(functions: readonly LaneIndex[], callers: Callers, maxDepth: number): readonly TreeNode[] {
  const listed = new Set(functions);
  const children = Map.groupBy(functions.toReversed(), (lane) => (listed.has(callers.get(lane)!) ? callers.get(lane)! : -1));
  const stack = (children.get(-1) ?? []).map((lane) => ({ lane, depth: 0, descendants: 0 }));
  const path: typeof stack = [];
  const nodes: TreeNode[] = [];
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    path.length = node.depth;
    for (const ancestor of path) ancestor.descendants++;
    path.push(node);
    nodes.push(node);
    for (const lane of children.get(node.lane) ?? []) stack.push({ lane, depth: Math.min(maxDepth, node.depth + 1), descendants: 0 });
  }
  return nodes;
}
