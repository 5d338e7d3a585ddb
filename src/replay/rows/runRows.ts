// The tables that replay fills. All threads of a trace share them; totals use tables that forget what they no longer need.

import type { Observation } from '../../model/facts/observations.ts';
import { TraceTexts } from '../assemble/traceTexts.ts';
import type { ReplayedGroup } from '../thread/taskGroups.ts';
import { EventRows } from './eventRows.ts';
import type { RowBudget } from './rowBudget.ts';
import { SliceRows } from './sliceRows.ts';
import { TaskRows } from './taskRows.ts';
import { WaitRows } from './waitRows.ts';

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
  };
}
