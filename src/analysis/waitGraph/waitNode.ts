// The nodes of the wait-for graph: what had not ended when the run did, and what each needs to go on.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { IndexOf, PendingPromiseIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { findPendingPromise } from '../../model/trace/pendingPromise.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { Edges } from './edges.ts';
import type { LockUse } from './lock.ts';

/** A task, a promise or a lock; −1 means "none". */
export type WaitNode = IndexOf<'waitNodes'>;

/** Stored as columns, because a program that leaks calls has millions of nodes. */
export class WaitGraph {
  readonly trace: Trace;
  /** By lock: its holders. */
  readonly holds: Map<WaitNode, readonly LockUse[]> = new Map();
  /** By task or promise that waits for a lock. */
  readonly requests: Map<WaitNode, LockUse> = new Map();
  /** By promise: the queued job that would settle it. */
  readonly settlingJobs: Map<WaitNode, LockUse> = new Map();
  /** Empty for a node that waits for something outside of the graph, such as a timer or a socket. */
  readonly needs: Edges = new Edges();
  /** The nodes for which one of their needs is enough. Without any, they can't go on. */
  readonly needsAny: Set<WaitNode> = new Set();
  neededBy: Edges = new Edges();
  /** The nodes that can't go on, whatever happens outside of the graph. Ascending. */
  stuck: ReadonlySet<WaitNode> = new Set();
  /** These two have no rows for promises. The first has the task or, without one, the complement (~) of the thread. */
  readonly #task = new IntegerColumn();
  readonly #wait = new IntegerColumn();
  /** By task: its node plus 1. */
  #byTask: Uint32Array | undefined;
  #tasks: Uint32Array | undefined;
  /** −1 without {@link addPromises}. */
  #firstPromise = -1;
  #promiseCount = 0;

  constructor(trace: Trace) {
    this.trace = trace;
  }

  get size(): number {
    return this.#task.length + this.#promiseCount;
  }

  /** The nodes of tasks, ascending. */
  get tasks(): Uint32Array {
    if (this.#tasks !== undefined) return this.#tasks;
    const nodes = new IntegerColumn();
    for (let node = 0; node < this.size; node++) if (this.isTask(node)) nodes.push(node);
    this.#tasks = nodes.drain();
    return this.#tasks;
  }

  add(thread: ThreadIndex, task: TaskIndex = -1, wait: WaitIndex = -1): WaitNode {
    const node = this.size;
    this.#task.push(task < 0 ? ~thread : task);
    this.#wait.push(wait);
    this.needs.addNode();
    if (task < 0) return node;
    this.#tasks = undefined;
    this.#byTask ??= new Uint32Array(this.trace.tasks.count);
    this.#byTask[task] = node + 1;
    return node;
  }

  /** Adds a node for each pending promise of the trace. */
  addPromises(): void {
    this.#firstPromise = this.size;
    this.#promiseCount = this.trace.pendingPromises.count;
    for (let row = 0; row < this.#promiseCount; row++) this.needs.addNode();
  }

  /** `node` must not be a promise. */
  #rowOf(node: WaitNode): number {
    return node < this.#firstPromise ? node : node - this.#promiseCount;
  }

  threadOf(node: WaitNode): ThreadIndex {
    const promise = this.promiseOf(node);
    if (promise >= 0) return this.trace.pendingPromises.thread[promise];
    const task = this.#task.at(this.#rowOf(node));
    return task < 0 ? ~task : this.trace.tasks.thread[task];
  }

  /** For a function or top-level code; otherwise −1. */
  taskOf(node: WaitNode): TaskIndex {
    return this.promiseOf(node) >= 0 ? -1 : Math.max(-1, this.#task.at(this.#rowOf(node)));
  }

  /** The task's open wait; otherwise −1. */
  waitOf(node: WaitNode): WaitIndex {
    return this.promiseOf(node) >= 0 ? -1 : this.#wait.at(this.#rowOf(node));
  }

  /** −1 if the node is not a promise. */
  promiseOf(node: WaitNode): PendingPromiseIndex {
    const row = node - this.#firstPromise;
    return row >= 0 && row < this.#promiseCount ? row : -1;
  }

  isTask(node: WaitNode): boolean {
    return this.taskOf(node) >= 0;
  }

  ofTask(task: TaskIndex): WaitNode {
    return task >= 0 && this.#byTask !== undefined ? this.#byTask[task] - 1 : -1;
  }

  ofPromise(row: PendingPromiseIndex): WaitNode {
    return row >= 0 && this.#firstPromise >= 0 ? this.#firstPromise + row : -1;
  }

  ofPromiseId(thread: ThreadIndex, id: number): WaitNode {
    return this.ofPromise(findPendingPromise(this.trace.pendingPromises, thread, id));
  }
}
