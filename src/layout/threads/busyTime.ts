// How long a thread was busy.

import { unrecordedTime } from '../../analysis/time/unrecordedWork.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { weightUntil } from '../tracks/track.ts';
import { lifeOf } from './threadLives.ts';

/** Within the part of the run that is loaded. */
export function busyTimeOf(index: TraceIndex, thread: ThreadIndex): Nanoseconds {
  const { from, to } = lifeOf(index.trace, thread);
  return busyTimeBetween(index, thread, from, to);
}

/** The time of its slices and, at level `watch`, of the calls without records. */
export function busyTimeBetween(index: TraceIndex, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  const track = index.trackOfThread(thread);
  return weightUntil(track, toNs) - weightUntil(track, fromNs) + unrecordedTime(index.trace.threads[thread], fromNs, toNs);
}
