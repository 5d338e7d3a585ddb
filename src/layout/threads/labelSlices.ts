// Names the slices that are wide enough for a label on the strip of their thread.

import { blockingFunction } from '../../analysis/stalls/blockingFunction.ts';
import type { ThreadIndex } from '../../model/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { threadFile } from '../threadNames.ts';
import type { TileWindow } from '../tiles/tileWindow.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { type Track, weightUntil } from '../tracks/track.ts';
import { walkTrack } from '../tracks/walkTrack.ts';
import type { SliceLabel } from './threadGeometry.ts';

const minPixels = 36;

/** In trace time. Labels don't overlap: other code has one only if it calls no user code. */
export function labelSlices(index: TraceIndex, thread: ThreadIndex, window: TileWindow): readonly SliceLabel[] {
  const { trace } = index;
  const labels: SliceLabel[] = [];
  const add = (names: readonly string[], from: Nanoseconds, to: Nanoseconds, isUserCode = true): void => {
    if (to > from) labels.push({ from, to, isUserCode, texts: [`${names[0]}  ${formatDuration(to - from)}`, ...names] });
  };
  const forWideSlices = (track: Track, visit: (name: string, from: Nanoseconds, to: Nanoseconds) => void): void =>
    walkTrack(track, window.fromNs, window.toNs, minPixels * window.stepNs, {
      single: (slice, from, to) => visit(trace.strings[trace.tasks.name[trace.slices.task[slice]]], from, to),
      merged: () => undefined,
    });
  const user = index.userTrackOfThread(thread);
  const loadedNs = index.threads[thread].user.loadedNs(trace);
  const file = threadFile(trace, thread);
  forWideSlices(user, (name, from, to) => {
    add([file === null ? t('load modules') : t('load {0}', file), t('load')], from, loadedNs);
    add([name], Math.max(from, loadedNs), to);
  });
  forWideSlices(index.trackOfThread(thread), (name, from, to) => {
    if (weightUntil(user, to) - weightUntil(user, from) >= window.stepNs) return;
    const inner = blockingFunction(trace, thread, from, to)?.name;
    add(inner === undefined ? [name] : [`${name} ▸ ${inner}`, inner], from, to, false);
  });
  return labels;
}
