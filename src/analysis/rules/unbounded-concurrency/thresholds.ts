// The thresholds of the rule `unbounded-concurrency`.

import { count, duration, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<
  | 'excessivePoolRequests'
  | 'excessiveConnections'
  | 'excessiveProcesses'
  | 'minOperations'
  | 'minFailed'
  | 'excessiveQueue'
  | 'longQueueNs'
  | 'minOverlaps'
> = {
  excessivePoolRequests: count(500, 'So many requests to the thread pool are reported even without harm. Each keeps its buffer meanwhile.'),
  excessiveConnections: count(300, 'The same for connections. That is more than the 256 files which macOS lets a process open by default.'),
  excessiveProcesses: count(100, 'The same for child processes, each of which takes memory of its own.'),
  minOperations: count(50, 'So many operations must be open at once. Fewer exhaust nothing.'),
  minFailed: count(20, 'So many of the calls must have failed or timed out. A few failures have other causes.'),
  excessiveQueue: count(1000, 'A queue of so many calls is reported even if none of them has failed.'),
  longQueueNs: duration(1e9, 'A queue that lasts this long is noticeable, and the finding is a warning.'),
  minOverlaps: count(2, 'The calls of an interval must overlap this often. A single overlap can be due to a busy machine.'),
};
