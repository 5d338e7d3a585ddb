// How long a thread was busy.

import type { ThreadIndex } from '../../model/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { weightUntil } from '../tracks/track.ts';
import { lifeOf } from './threadLives.ts';

/** Within the part of the run that is loaded. */
export function busyTimeOf(index: TraceIndex, thread: ThreadIndex): Nanoseconds {
  const { from, to } = lifeOf(index.trace, thread);
  return weightUntil(index.trackOfThread(thread), to) - weightUntil(index.trackOfThread(thread), from);
}
