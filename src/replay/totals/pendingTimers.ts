// Timers that have been pending for long, in a tenth of the memory of other tasks.
//
// Node.js does not report when it clears its own timers. An HTTP server has one for each request, which stays pending until the end.

import { reasonCode, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { empty, GrowableColumns } from '../rows/growableColumns.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import { Resource, type ResourceStore } from '../thread/resourceState.ts';
import { resourceType } from '../thread/resourceTypes.ts';
import type { ThreadTasks } from '../thread/threadTasks.ts';
import type { RemovedTasks } from './removedTasks.ts';
import type { SummedWaits } from './summedWaits.ts';

const timerType = resourceType('Timeout');

/** `removed` contains the sums of their tasks. Has one row for each timer, ordered by async id. */
export class PendingTimers extends GrowableColumns implements ResourceStore {
  asyncId: Float64Array = empty.float64;
  /** NaN after {@link take}. */
  createdNs: Float64Array = empty.float64;
  group: Uint32Array = empty.uint32;
  parent: Int32Array = empty.int32;
  #servers: (Resource | null)[] = [];
  /** By task group: the task that determines its kind. */
  #first: readonly number[] = [];
  readonly #thread: ThreadTasks;
  readonly #waits: SummedWaits;
  readonly #removed: RemovedTasks;

  constructor(thread: ThreadTasks, waits: SummedWaits, removed: RemovedTasks) {
    super();
    this.#thread = thread;
    this.#waits = waits;
    this.#removed = removed;
  }

  /** To be called before timers are stored. `first`: by task group, a task that must keep its row. */
  prepare(first: readonly number[]): void {
    this.#first = first;
    const rows = Uint32Array.from({ length: this.length }, (_, row) => row).filter((row) => !Number.isNaN(this.createdNs[row]));
    this.#servers = Array.from(rows, (row) => this.#servers[row]);
    this.keepRows(rows);
  }

  store(asyncId: number, { task, createdNs, parent, site, server }: Resource): boolean {
    const { tasks, groups } = this.#thread;
    const group = tasks.group[task];
    const wait = tasks.openWait[task];
    const isPending = tasks.kind[task] === taskCode.timer && this.#waits.reason[wait] === reasonCode.start;
    const isLast = this.length === 0 || this.asyncId[this.length - 1] < asyncId;
    if (!isPending || !isLast || this.#first[group] === task || groups.list[group].site !== site) return false;
    const row = this.nextRow();
    this.asyncId[row] = asyncId;
    this.createdNs[row] = createdNs;
    this.group[row] = group;
    this.parent[row] = parent;
    this.#servers.push(server);
    this.#waits.forget(wait);
    // The row is then removed like those of settled tasks.
    tasks.openWait[task] = -1;
    tasks.settleEvent[task] = 0;
    tasks.settledNs[task] = createdNs;
    return true;
  }

  take(asyncId: number): Resource | undefined {
    const row = countBefore(this.length, (at) => this.asyncId[at] < asyncId);
    const createdNs = this.createdNs[row];
    if (row === this.length || this.asyncId[row] !== asyncId || Number.isNaN(createdNs)) return undefined;
    this.createdNs[row] = Number.NaN;
    const { groups } = this.#thread;
    const group = this.group[row];
    const parent = this.parent[row];
    const { site } = groups.list[group];
    const task = this.#thread.createLate(taskCode.timer, group, parent, createdNs);
    this.#thread.openWait(task, createdNs, reasonCode.start, site);
    this.#waits.count--;
    this.#removed.takeBack(group);
    const resource = new Resource(timerType, createdNs, parent, site, this.#servers[row]);
    resource.task = task;
    return resource;
  }

  list(): readonly number[] {
    return [...this.asyncId.subarray(0, this.length)];
  }

  /** Returns the tasks that created timers. */
  parents(): Set<number> {
    return new Set(this.parent.subarray(0, this.length).filter((_, row) => !Number.isNaN(this.createdNs[row])));
  }

  /** Adds the waits up to `endNs`, at the end of the run. */
  addOpen(endNs: number): void {
    for (let row = 0; row < this.length; row++) {
      const createdNs = this.createdNs[row];
      if (!Number.isNaN(createdNs)) this.#removed.addPending(this.group[row], endNs - createdNs);
    }
  }

  replaceRows({ parent }: RowReplacer): void {
    for (let row = 0; row < this.length; row++) this.parent[row] = parent(this.parent[row]);
  }
}
