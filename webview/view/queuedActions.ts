// Selecting items and collapsing lanes in a live trace: queues each action between updates, which replace the row list.

import type { RowControl } from '../state/rowControl.ts';
import type { SelectControl } from '../state/selecting.ts';
import type { LiveUpdates } from './followLiveTrace.ts';

/** @param liveUpdates - returns null if the trace is not live; actions then run immediately */
export function queueSelecting(selecting: SelectControl, liveUpdates: () => LiveUpdates | null): SelectControl {
  return {
    clear: selecting.clear,
    select: (selection, options) =>
      liveUpdates()?.enqueue(() => selecting.select(selection, options)) ?? selecting.select(selection, options),
    step: (direction) => liveUpdates()?.enqueue(() => selecting.step(direction)) ?? selecting.step(direction),
  };
}

export function queueRowControl(rowControl: RowControl, liveUpdates: () => LiveUpdates | null): RowControl {
  const onLane = (lane: number, toggle: (lane: number) => Promise<void>): Promise<void> =>
    liveUpdates()?.enqueue(() => toggle(lane)) ?? toggle(lane);
  return {
    toggleCollapsed: (lane) => onLane(lane, rowControl.toggleCollapsed),
    togglePinned: (key) => onLane(key, rowControl.togglePinned),
    expandCalls: (row) => onLane(row, rowControl.expandCalls),
    toggleIdle: () => liveUpdates()?.enqueue(rowControl.toggleIdle) ?? rowControl.toggleIdle(),
    expand: rowControl.expand,
    get pending() {
      return rowControl.pending;
    },
  };
}
