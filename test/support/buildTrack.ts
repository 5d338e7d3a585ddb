// Builds a track in one step.

import type { Intervals, Track } from '../../src/layout/tracks/track.ts';
import { TrackBuilder } from '../../src/layout/tracks/trackBuilder.ts';

export function buildTrack(intervals: Intervals, ordered: Uint32Array): Track {
  const builder = new TrackBuilder(ordered.length);
  for (const item of ordered) builder.push(intervals, item);
  return builder.build(intervals);
}
