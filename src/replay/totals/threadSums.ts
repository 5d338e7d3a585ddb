// The replay of a thread, with the sums that it keeps instead of tables.

import type { ThreadReplay } from '../thread/threadReplay.ts';
import type { PendingTimers } from './pendingTimers.ts';
import type { RemovedTasks } from './removedTasks.ts';
import type { SummedSlices } from './summedSlices.ts';
import type { SummedWaits } from './summedWaits.ts';
import type { TaskSums } from './taskSums.ts';

export interface ThreadSums {
  readonly replay: ThreadReplay;
  readonly tasks: TaskSums;
  readonly removed: RemovedTasks;
  readonly slices: SummedSlices;
  readonly waits: SummedWaits;
  readonly timers: PendingTimers;
}
