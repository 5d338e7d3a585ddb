// The columns of the task table that follow from each task's group, and are known only when the groups have their lanes.

import { resourceKinds } from '../../model/kinds/resourceKinds.ts';
import type { Lane } from '../../model/trace/trace.ts';
import { empty, GrowableColumns } from './growableColumns.ts';
import type { RunRows } from './runRows.ts';

export class GroupColumns extends GrowableColumns {
  thread: Uint16Array = empty.uint16;
  lane: Uint32Array = empty.uint32;
  name: Uint32Array = empty.uint32;
  resource: Uint8Array = empty.uint8;
  source: Uint32Array = empty.uint32;
  /** See `TaskTable.revision`. */
  revision = 0;

  /** O(new tasks), or O(tasks) if threads have changed their indexes. */
  update({ tasks, groups }: RunRows, lanes: readonly Lane[], haveThreadsMoved: boolean): void {
    if (tasks.firstRegrouped < this.length) this.revision++;
    this.reserve(tasks.group.length);
    for (let task = haveThreadsMoved ? 0 : Math.min(this.length, tasks.firstRegrouped); task < tasks.length; task++) {
      const { lane, name, resource, site } = groups[tasks.group[task]];
      this.thread[task] = lanes[lane].thread;
      this.lane[task] = lane;
      this.name[task] = name;
      this.resource[task] = resource === 'none' ? 0 : resourceKinds.indexOf(resource);
      this.source[task] = site;
    }
    this.length = tasks.length;
    tasks.firstRegrouped = Infinity;
  }
}
