// The tables that replay fills. All threads of a trace share them; totals use tables that forget what they no longer need.

import type { Observation } from '../../model/facts/observations.ts';
import { TraceTexts } from '../assemble/traceTexts.ts';
import type { ReplayedGroup } from '../thread/taskGroups.ts';
import { EventRows } from './eventRows.ts';
import { empty, GrowableColumns } from './growableColumns.ts';
import type { RowBudget } from './rowBudget.ts';
import { TaskRows } from './taskRows.ts';
import { ValueRows } from './valueRows.ts';

export interface RunRows {
  readonly budget: RowBudget;
  readonly texts: TraceTexts;
  readonly groups: ReplayedGroup[];
  readonly events: EventRows;
  readonly tasks: TaskRows;
  readonly slices: SliceRows;
  readonly waits: WaitRows;
  /** Totals don't need them. */
  readonly observations?: Observation[];
  readonly values?: ValueRows;
}

export function createRows(budget: RowBudget): Required<RunRows> {
  return {
    budget,
    texts: new TraceTexts(),
    groups: [],
    events: new EventRows(),
    tasks: new TaskRows(),
    slices: new SliceRows(),
    waits: new WaitRows(),
    observations: [],
    values: new ValueRows(),
  };
}

/** The slices of a run during replay. */
export class SliceRows extends GrowableColumns {
  task: Int32Array = empty.int32;
  previous: Int32Array = empty.int32;
  startNs: Float64Array = empty.float64;
  /** While the slice is running: NaN, or the time of the last snapshot. */
  endNs: Float64Array = empty.float64;
  depth: Uint16Array = empty.uint16;

  /** Number of calls of {@link add}. */
  get added(): number {
    return this.length;
  }

  add(task: number, startNs: number, depth: number): number {
    const row = this.nextRow();
    this.task[row] = task;
    this.startNs[row] = startNs;
    this.endNs[row] = Number.NaN;
    this.depth[row] = depth;
    return row;
  }

  end(row: number, endNs: number): void {
    this.endNs[row] = endNs;
  }
}

/** The waits of a run during replay. */
export class WaitRows extends GrowableColumns {
  task: Int32Array = empty.int32;
  previous: Int32Array = empty.int32;
  startNs: Float64Array = empty.float64;
  readyNs: Float64Array = empty.float64;
  /** NaN while the wait is open. */
  endNs: Float64Array = empty.float64;
  reason: Uint8Array = empty.uint8;
  source: Uint32Array = empty.uint32;
  wokenBy: Int32Array = empty.int32;
  awaited: Int32Array = empty.int32;
  /** Number of waits that `Atomics.wait` has added. */
  sleepCount = 0;
  /** Number of times that a debugger has stopped a thread. */
  pauseCount = 0;

  /** Number of calls of {@link add}. */
  get added(): number {
    return this.length;
  }

  add(task: number, startNs: number, reason: number, source: number): number {
    const row = this.nextRow();
    this.task[row] = task;
    this.startNs[row] = startNs;
    this.readyNs[row] = Number.NaN;
    this.endNs[row] = Number.NaN;
    this.reason[row] = reason;
    this.source[row] = source;
    this.wokenBy[row] = -1;
    this.awaited[row] = -1;
    return row;
  }

  /** Ends a wait. The caller has set `readyNs` and `wokenBy`. */
  end(row: number, endNs: number): void {
    this.endNs[row] = endNs;
  }

  /** Gives a wait that has just ended the ready time that it lacked. */
  addReadyTime(row: number, _task: number, readyNs: number): void {
    this.readyNs[row] = readyNs;
  }
}
