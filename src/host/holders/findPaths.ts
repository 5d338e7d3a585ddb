// Finds the ways on which a pending promise can still be settled, from the promise back to a variable or a root of the heap.
//
// To hold a promise is not enough to settle it. So the first step back from a promise must lead to its functions `resolve` and `reject`,
// to the call that has returned it, or to the promise that it follows:
//
//     feed ─_events→ · ─alert→ listener ─→ its scope ─→ resolve ─→ promise of once() ─→ call of a library ─→ awaited promise
//     pending ─────────────────────────────────────────────────────────────────────────────────────────────╳

import { entryOf } from '../../model/entryOf.ts';
import type { HeapCode } from './heapCode.ts';
import type { HeapGraph } from './heapGraph.ts';
import { holdingEdges, isFailure, isFromTimer, isRoot, variableAt } from './holdingEdges.ts';

export interface HolderPath {
  /** From the outside in. */
  readonly edges: readonly number[];
  /** The variable that the first edge is; empty if the path starts at a root, or in the module of a library. */
  readonly variable: string;
}

const maxVisited = 20_000;
const maxPaths = 2;
/** Every object is near some variable. One that is this much further away than the first holder is no holder of its own. */
const maxDetour = 6;
/** An object with so many holders is shared, as an emitter is by the calls that wait for it. The ways to it are searched only once. */
const minSharedHolders = 64;
/** All searches together follow this many references, and one more for each object of the heap. So their time is linear. */
const baseSteps = 1_000_000;

/** A reference that holds an object. `start`: it is a variable, or comes from a root. */
interface Hold {
  readonly edge: number;
  readonly kind: 'timer' | 'start' | 'inner';
  readonly variable: string;
  readonly isFailure: boolean;
}

interface Found {
  readonly paths: HolderPath[];
  /** A timer is often only the timeout of a wait, so it does not end the search for what else can end that. */
  readonly timers: HolderPath[];
}

/** Searches for all promises of one snapshot, and keeps what these searches have in common. */
export class PathFinder {
  readonly #graph: HeapGraph;
  readonly #code: HeapCode;
  readonly #holds = new Map<number, readonly Hold[]>();
  readonly #shared = new Map<number, Found>();
  readonly #skipsLocals: boolean;
  #stepsLeft: number;

  /** `skipsLocals`: for a callback, whose own scope often has a variable for its holder. */
  constructor(graph: HeapGraph, code: HeapCode, skipsLocals = false) {
    this.#skipsLocals = skipsLocals;
    this.#graph = graph;
    this.#code = code;
    this.#stepsLeft = baseSteps + graph.size;
  }

  /** Empty if nothing can settle the promise; null if the search has ended at its limit. */
  findPaths(promise: number): readonly HolderPath[] | null {
    const found = this.#search(promise, true);
    return found === null ? null : [...found.paths, ...found.timers];
  }

  /** Searches breadth first, from a promise or a shared object. */
  #search(target: number, isPromise: boolean): Found | null {
    const graph = this.#graph;
    /** By visited node: its edge towards the target, and the number of edges. */
    const toward = new Map<number, readonly [edge: number, depth: number]>([[target, [-1, 0]]]);
    const queue = [target];
    /** Followed only if nothing else is found: an error is rarely what a call waits for. */
    const failures: Hold[] = [];
    const { paths, timers }: Found = { paths: [], timers: [] };
    let maxDepth = Number.POSITIVE_INFINITY;
    const complete = ({ edges: outer, variable }: HolderPath): void => {
      const edges = [...outer];
      while (graph.targetOf(edges.at(-1)!) !== target) edges.push(toward.get(graph.targetOf(edges.at(-1)!))![0]);
      paths.push({ edges, variable });
      this.#stepsLeft -= edges.length;
      maxDepth = Math.min(maxDepth, edges.length + maxDetour);
    };
    const visit = ({ edge, kind, variable }: Hold): void => {
      const from = graph.sourceOf(edge);
      if (kind === 'timer') timers.push({ edges: [edge], variable: '' });
      else if (kind === 'start') complete({ edges: [edge], variable });
      else if (!toward.has(from)) {
        toward.set(from, [edge, toward.get(graph.targetOf(edge))![1] + 1]);
        queue.push(from);
      }
    };
    for (let at = 0; at < queue.length && at < maxVisited && toward.get(queue[at]!)![1] < maxDepth; at++) {
      if (this.#stepsLeft < 0) return null;
      const holds = this.#holdsOf(queue[at]!);
      const shared = isPromise && holds.length >= minSharedHolders ? this.#searchShared(queue[at]!) : undefined;
      if (shared !== undefined && shared.paths.length + shared.timers.length > 0) {
        shared.paths.forEach(complete);
        timers.push(...shared.timers);
        continue;
      }
      this.#stepsLeft -= holds.length;
      for (const hold of holds)
        if (!hold.isFailure) visit(hold);
        else if (isPromise) failures.push(hold);
      while (at + 1 === queue.length && paths.length + timers.length === 0 && failures.length > 0) visit(failures.shift()!);
    }
    if (paths.length + timers.length === 0 && queue.length > maxVisited) return null;
    return { paths: chooseBest(paths.filter(({ edges }) => edges.length <= maxDepth)), timers: timers.slice(0, 1) };
  }

  #searchShared(node: number): Found {
    return entryOf(this.#shared, node, () => this.#search(node, false) ?? { paths: [], timers: [] });
  }

  #holdsOf(node: number): readonly Hold[] {
    const [graph, code] = [this.#graph, this.#code];
    const describe = (edge: number): Hold => {
      const isSkipped = this.#skipsLocals && code.isScope(graph.sourceOf(edge)) && !code.isOutermostScope(graph.sourceOf(edge));
      const variable = isSkipped ? '' : variableAt(graph, code, edge);
      const isStart = variable !== '' || isRoot(graph, code, graph.sourceOf(edge));
      return { edge, variable, kind: isFromTimer(graph, edge) ? 'timer' : isStart ? 'start' : 'inner', isFailure: isFailure(graph, edge) };
    };
    return entryOf(this.#holds, node, () => holdingEdges(graph, code, node).map(describe));
  }
}

/** Prefers the shortest ways that start at a variable. */
function chooseBest(paths: readonly HolderPath[]): HolderPath[] {
  const named = paths.filter(({ variable }) => variable !== '');
  return (named.length > 0 ? named : paths).toSorted((a, b) => a.edges.length - b.edges.length).slice(0, maxPaths);
}
