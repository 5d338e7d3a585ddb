// The thresholds of the rule `chatty-messages`.

import { count, duration, share, type Thresholds } from '../../findings/threshold.ts';

export const thresholds: Thresholds<'minMessages' | 'maxWorkNs' | 'maxIntervalNs' | 'maxBreakNs' | 'minActiveNs' | 'minPartOfRun'> = {
  minMessages: count(2000, 'One thread must have sent this many messages to another. Fewer cost too little to matter.'),
  maxWorkNs: duration(100e3, 'The receiver typically needs less than this for a message, which is about what sending it costs.'),
  maxIntervalNs: duration(
    500e3,
    "The messages typically follow each other within this time. Timers can't send this fast, so it is not a heartbeat.",
  ),
  maxBreakNs: duration(50e6, 'A longer time without a message is a break, and does not count as time spent on messages.'),
  minActiveNs: duration(50e6, 'The messages must take this long together, or batching them would gain nothing noticeable.'),
  minPartOfRun: share(
    1 / 20,
    'They must also take this part of the run. It counts from the first message, because start-up says nothing about the program.',
  ),
};
