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
  excessivePoolRequests: count(
    500,
    'The rule reports this many concurrent operations in the libuv thread pool even if none fails, because each one keeps its buffer in memory.',
  ),
  excessiveConnections: count(
    300,
    'The rule reports this many concurrent connections even if none fails. That is more than the 256 files which macOS lets a process open by default.',
  ),
  excessiveProcesses: count(
    100,
    'The rule reports this many concurrent child processes even if none fails, because each one needs its own memory.',
  ),
  minOperations: count(50, 'At least this many operations must be in progress at the same time. Fewer do not exhaust any resource.'),
  minFailed: count(20, 'At least this many of the calls must have failed or timed out. A few failures have other causes.'),
  excessiveQueue: count(1000, 'A queue of at least this many calls is reported even if none of them has failed.'),
  longQueueNs: duration(1e9, 'The finding is a warning if calls stay queued for this long, because users notice the delay.'),
  minOverlaps: count(2, 'The calls of an interval must overlap this often. A single overlap can be due to a busy machine.'),
};
