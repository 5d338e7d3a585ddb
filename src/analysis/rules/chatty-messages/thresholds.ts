// The thresholds of the rule `chatty-messages`.

import { count, duration, share, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minMessages' | 'maxWorkNs' | 'maxIntervalNs' | 'maxBreakNs' | 'minActiveNs' | 'minPartOfRun'> = {
  minMessages: count(2000, 'One thread must have sent this many messages to another. Fewer cost too little to matter.'),
  maxWorkNs: duration(
    100e3,
    'The receiver must typically handle a message in less than this time, which is about the cost of sending one.',
  ),
  maxIntervalNs: duration(
    500e3,
    'The messages must typically be sent at most this far apart. That excludes heartbeats, because timers are slower.',
  ),
  maxBreakNs: duration(50e6, 'If no message is sent for longer than this, that pause does not count as time spent on messages.'),
  minActiveNs: duration(50e6, 'The messages must take this long together, or batching them would gain nothing noticeable.'),
  minPartOfRun: share(
    1 / 20,
    'The messages must also take this share of the run. The run is measured from the first message, because start-up says nothing about the program.',
  ),
};
