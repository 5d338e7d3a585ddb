// Arranges the functions of a thread in a tree: each is below the function that calls it most. In a server, a function with several
// callers is a root, because its calls for one route would otherwise be drawn below another.

import { findAncestor } from '../../analysis/ancestors.ts';
import { serversOf } from '../../analysis/launchers.ts';
import type { LaneIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { TaskGroup } from '../calls/taskGroup.ts';
import type { TraceIndex } from '../traceIndex.ts';

/** By lane; −1 for a root. */
export type Callers = Readonly<Int32Array>;

export interface TreeNode {
  readonly lane: LaneIndex;
  readonly depth: number;
  readonly descendants: number;
}

/** While a trace grows, a row moves only if the alternative is better by this factor. */
export const hysteresis = 2;
/** Later calls are sampled, at growing distances. */
const exactCalls = 256;
/** Counting so few calls again is cheaper than keeping a map for each function. */
const maxRecounted = 8;
const counted = new WeakMap<TaskGroup, { next: number; readonly calls: Map<LaneIndex, number> }>();
/** Not among the functions at hand. */
const absent = -2;

/** The trees of all threads for one row list. They are columns by lane, because a thread can have 100,000 functions. */
export class CallTrees {
  readonly #index: TraceIndex;
  readonly #earlier: Callers | undefined;
  readonly #callers: Int32Array;
  /** These three are in use only during one call. */
  readonly #ancestors: Int32Array;
  readonly #lastChild: Int32Array;
  readonly #previousSibling: Int32Array;

  constructor(index: TraceIndex, earlier?: Callers) {
    const column = (): Int32Array => new Int32Array(index.trace.lanes.length).fill(absent);
    this.#index = index;
    this.#earlier = earlier;
    this.#callers = column();
    this.#ancestors = column();
    this.#lastChild = column();
    this.#previousSibling = column();
  }

  get callers(): Callers {
    return this.#callers;
  }

  /**
   * Finds the callers within one thread, without cycles: of functions that call each other, the first is the outermost.
   * O(functions × log calls).
   * @param functions - in the order of their first calls
   */
  add(functions: readonly LaneIndex[]): void {
    for (const lane of functions) this.#ancestors[lane] = lane;
    for (let at = functions.length - 1; at >= 0; at--) {
      const caller = this.#mainCaller(functions[at]);
      this.#callers[functions[at]] = caller;
      if (caller >= 0) this.#ancestors[functions[at]] = caller;
    }
    for (const lane of functions) this.#ancestors[lane] = absent;
  }

  #mainCaller(lane: LaneIndex): LaneIndex {
    const { trace, groups } = this.#index;
    const callers = countCalls(this.#index, groups.get(lane)!);
    if (serversOf(trace).has(trace.lanes[lane].thread) && callers.size - Number(callers.has(lane)) > 1) return -1;
    let best = { caller: -1, score: 0 };
    for (const [caller, calls] of callers) {
      const score = caller === this.#earlier?.[lane] ? calls * hysteresis : calls;
      if (score <= best.score) continue;
      if (caller < 0 || this.#ancestors[caller] === absent) best = { caller: -1, score };
      else if (rootOf(this.#ancestors, caller) !== lane) best = { caller, score };
    }
    return best.caller;
  }

  /** In preorder. A function whose caller is not listed is a root. Those below `maxDepth` stay at that depth. */
  *flatten(functions: readonly LaneIndex[], maxDepth: number): Iterable<TreeNode> {
    const [lanes, depths, descendants] = Array.from({ length: 3 }, () => new Int32Array(functions.length));
    const stack = this.#linkChildren(functions).reverse();
    const stackDepths = stack.map(() => 0);
    const path: number[] = [];
    for (let at = 0; at < functions.length; at++) {
      lanes[at] = stack.pop()!;
      depths[at] = path.length = stackDepths.pop()!;
      for (const ancestor of path) descendants[ancestor]++;
      path.push(at);
      for (let child = this.#lastChild[lanes[at]]; child >= 0; child = this.#previousSibling[child]) {
        stack.push(child);
        stackDepths.push(Math.min(maxDepth, depths[at] + 1));
      }
      this.#lastChild[lanes[at]] = absent;
    }
    for (const [at, lane] of lanes.entries()) yield { lane, depth: depths[at], descendants: descendants[at] };
  }

  /** Returns the roots. */
  #linkChildren(functions: readonly LaneIndex[]): LaneIndex[] {
    for (const lane of functions) this.#lastChild[lane] = -1;
    const isRoot = (lane: LaneIndex): boolean => this.#callers[lane] < 0 || this.#lastChild[this.#callers[lane]] === absent;
    for (const lane of functions) {
      if (isRoot(lane)) continue;
      this.#previousSibling[lane] = this.#lastChild[this.#callers[lane]];
      this.#lastChild[this.#callers[lane]] = lane;
    }
    return functions.filter(isRoot);
  }
}

/** Union-find with path halving. */
function rootOf(ancestors: Int32Array, lane: LaneIndex): LaneIndex {
  let at = lane;
  for (; ancestors[at] !== at; at = ancestors[at]) ancestors[at] = ancestors[ancestors[at]];
  return at;
}

function countCalls(index: TraceIndex, group: TaskGroup): ReadonlyMap<LaneIndex, number> {
  const count = counted.get(group) ?? { next: 0, calls: new Map<LaneIndex, number>() };
  if (group.tasks.length > maxRecounted) counted.set(group, count);
  while (count.next < group.tasks.length) {
    const caller = callerOf(index, group.tasks[count.next]);
    const distance = 1 + Math.floor(count.next / exactCalls);
    count.calls.set(caller, (count.calls.get(caller) ?? 0) + distance);
    count.next += distance;
  }
  return count.calls;
}

/** Skips the tasks of Node.js in between, such as timers. */
function callerOf({ trace, isUserLane }: TraceIndex, task: TaskIndex): LaneIndex {
  const { parent, lane } = trace.tasks;
  return lane[findAncestor(trace, parent[task], (at) => isUserLane[lane[at]] === 1)] ?? -1;
}
