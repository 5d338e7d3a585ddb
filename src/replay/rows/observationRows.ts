// The observations of a run during replay.

import { GrowableColumns } from './growableColumns.ts';
import { empty, growColumn } from './growColumn.ts';

export class ObservationRows extends GrowableColumns {
  timeNs: Float64Array = empty.float64;
  kind: Uint8Array = empty.uint8;
  task: Int32Array = empty.int32;
  source: Uint32Array = empty.uint32;
  object: Uint32Array = empty.uint32;
  value: Uint32Array = empty.uint32;
  name: Uint32Array = empty.uint32;

  add(timeNs: number, kind: number, task: number, source: number, object: number, value: number, name: number): void {
    const row = this.nextRow();
    this.timeNs[row] = timeNs;
    this.kind[row] = kind;
    this.task[row] = task;
    this.source[row] = source;
    this.object[row] = object;
    this.value[row] = value;
    this.name[row] = name;
  }

  protected override resizeColumns(capacity: number): void {
    this.timeNs = growColumn(this.timeNs, new Float64Array(capacity));
    this.kind = growColumn(this.kind, new Uint8Array(capacity));
    this.task = growColumn(this.task, new Int32Array(capacity));
    this.source = growColumn(this.source, new Uint32Array(capacity));
    this.object = growColumn(this.object, new Uint32Array(capacity));
    this.value = growColumn(this.value, new Uint32Array(capacity));
    this.name = growColumn(this.name, new Uint32Array(capacity));
  }
}
