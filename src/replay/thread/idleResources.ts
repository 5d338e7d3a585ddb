// Timers, handles and requests that have had no callback yet, in a fifth of the memory of their objects.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { empty, GrowableColumns } from '../rows/growableColumns.ts';
import { Resource, type ResourceStore } from './resourceState.ts';
import type { ResourceType } from './resourceTypes.ts';

/** Has one row for each resource, ordered by async id. Their tasks must keep their rows. */
export class IdleResources extends GrowableColumns implements ResourceStore {
  asyncId: Float64Array = empty.float64;
  /** NaN after {@link take}. */
  createdNs: Float64Array = empty.float64;
  type: Uint32Array = empty.uint32;
  parent: Int32Array = empty.int32;
  site: Uint32Array = empty.uint32;
  task: Int32Array = empty.int32;
  readonly #types: ResourceType[] = [];
  readonly #typeIndexes = new Map<ResourceType, number>();

  store(asyncId: number, { type, createdNs, parent, site, task, server, opening }: Resource): boolean {
    if (server !== null || opening !== undefined || !this.#isAfterAll(asyncId)) return false;
    const row = this.nextRow();
    this.asyncId[row] = asyncId;
    this.createdNs[row] = createdNs;
    this.type[row] = entryOf(this.#typeIndexes, type, () => this.#types.push(type) - 1);
    this.parent[row] = parent;
    this.site[row] = site;
    this.task[row] = task;
    return true;
  }

  take(asyncId: number): Resource | undefined {
    if (this.#isAfterAll(asyncId)) return undefined;
    const row = countBefore(this.length, (at) => this.asyncId[at] < asyncId);
    const createdNs = this.createdNs[row];
    if (this.asyncId[row] !== asyncId || Number.isNaN(createdNs)) return undefined;
    this.createdNs[row] = Number.NaN;
    const resource = new Resource(this.#types[this.type[row]], createdNs, this.parent[row], this.site[row], null);
    resource.task = this.task[row];
    return resource;
  }

  list(): readonly number[] {
    return [...this.asyncId.subarray(0, this.length)];
  }

  #isAfterAll(asyncId: number): boolean {
    return this.length === 0 || this.asyncId[this.length - 1] < asyncId;
  }
}
