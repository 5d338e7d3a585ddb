// Selecting items and collapsing lanes in a live trace: queues each action between updates, which replace the row list.

import type { RowControl } from '../../state/rowControl.ts';
import type { SelectControl } from '../../state/selecting.ts';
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
  const enqueue = (action: () => Promise<void>): Promise<void> => liveUpdates()?.enqueue(action) ?? action();
  return {
    toggleCollapsed: (key) => enqueue(() => rowControl.toggleCollapsed(key)),
    togglePinned: (key) => enqueue(() => rowControl.togglePinned(key)),
    expandCalls: (row) => enqueue(() => rowControl.expandCalls(row)),
    toggleIdle: () => enqueue(rowControl.toggleIdle),
    setViewHeight: (height) => enqueue(() => rowControl.setViewHeight(height)),
    setFilter: (change, prepare) => enqueue(() => rowControl.setFilter(change, prepare)),
    expand: rowControl.expand,
    get pending() {
      return rowControl.pending;
    },
  };
}
