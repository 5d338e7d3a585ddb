// Back-pressure for notifications. Without it, they pile up on the way to a slow view, and its responses arrive later and later.

import type { TraceChange } from '../../protocol/liveSource.ts';

/** A view that is behind, or paused, needs changes only for its status bar. */
const delayMs = 1000;

type Listener = (change: TraceChange) => void;

/** Delays and combines changes while the view has not loaded the last one that it was notified of. */
export function paceChanges(
  listener: Listener,
  loadedGeneration: () => number,
  timing: { later(delayMs: number, work: () => void): void },
): Listener {
  let notified = 0;
  let delayed: TraceChange | null = null;
  const notify = (change: TraceChange): void => {
    delayed = null;
    notified = change.generation;
    listener(change);
  };
  return (change) => {
    if (!change.live || loadedGeneration() >= notified) return notify(change);
    const hasTimer = delayed !== null;
    delayed = change;
    if (!hasTimer) timing.later(delayMs, () => delayed !== null && notify(delayed));
  };
}
