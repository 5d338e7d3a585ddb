// Selects timeline items: fetches their details and position, expands lanes that hide them, and scrolls to them.

import type { Selection, TimelinePosition, TimelineSource } from '../../src/protocol/timelineSource.ts';
import type { Navigation } from './navigation.ts';
import type { RowControl } from './rowControl.ts';
import { revealInterval, zoomToInterval } from './timeWindow.ts';
import { isSameItem } from './undoSteps.ts';
import type { Store, ViewState } from './viewState.ts';

interface SelectOptions {
  /** `pan` scrolls to the item; `zoom` also zooms until it is easy to see, for jumps from a list or a link. */
  readonly reveal: 'no' | 'pan' | 'zoom';
  /** The row that was clicked, for items on several rows: a slice is on the row of its task and on that of its thread. */
  readonly row?: number;
}

export interface SelectControl {
  select(selection: Selection, options: SelectOptions): Promise<void>;
  clear(): void;
  /** Selects a neighbor of the selection. Resolves to false if there is none. */
  step(direction: 'next' | 'previous' | 'cause' | 'effect'): Promise<boolean>;
}

export function createSelectControl(
  store: Store<ViewState>,
  source: TimelineSource,
  navigation: Navigation,
  rowControl: RowControl,
): SelectControl {
  const revealPosition = (position: TimelinePosition, mayZoom: boolean, goTo: Navigation['goTo']): void => {
    const { window } = store.get();
    const next = (mayZoom ? zoomToInterval : revealInterval)(window, position, navigation.bounds);
    if (next !== window) goTo(next);
    if (position.row >= 0) navigation.scrollToRow(position.row);
  };
  const expandAndLocate = async (selection: Selection): Promise<TimelinePosition> => {
    const position = await source.locate(selection);
    if (position.row >= 0 || position.lanes.length === 0) return position;
    await rowControl.expand(position.lanes);
    return source.locate(selection);
  };
  const select = async (selection: Selection, { reveal, row }: SelectOptions): Promise<void> => {
    const goTo = isSameItem(selection, store.get().selection) ? navigation.goTo : navigation.goToSelection;
    store.update({ selection, position: null });
    const [detail, found] = await Promise.all([
      source.detail(selection),
      reveal !== 'no' && row === undefined ? expandAndLocate(selection) : source.locate(selection),
    ]);
    // Something else was selected in the meantime.
    if (store.get().selection !== selection) return;
    const position = row === undefined ? found : { ...found, row };
    store.update({ detail, position });
    if (reveal !== 'no') revealPosition(position, reveal === 'zoom', goTo);
  };

  return {
    select,
    clear: () => store.update({ selection: null, detail: null, position: null, range: null }),
    async step(direction) {
      const { selection } = store.get();
      if (selection === null) return false;
      const neighbor = await source.neighbor(selection, direction);
      if (neighbor === null) return false;
      await select(neighbor, { reveal: 'pan' });
      return true;
    },
  };
}
