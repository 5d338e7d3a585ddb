// The steps that undo and redo go through: each movement of the view, and each change of what is selected.

import type { RowItem } from '../../src/layout/geometry.ts';
import type { TimeWindow } from '../../src/layout/timeWindow.ts';
import { UndoHistory } from './history.ts';
import { noIndexes, nothingSelected, type Store, snapshotOf, type ViewSnapshot, type ViewState } from './viewState.ts';

export interface UndoStep extends ViewSnapshot {
  /** Counts the calls of {@link UndoSteps.forgetSelections}. */
  readonly numbering: number;
  /** The item whose own lanes were shown. The caller of `restore` shows them again. */
  readonly subject: RowItem | null;
  /** The same for the area whose swim-lanes were shown. */
  readonly swimLaneArea: ViewState['rowOptions']['swimLaneArea'];
}

interface UndoSteps {
  /** Call it before the view moves. */
  record(): void;
  /** Puts a step into the store, except for its window and the details of its selection. Null if there is no step. */
  restore(direction: 'undo' | 'redo'): UndoStep | null;
  canRestore(direction: 'undo' | 'redo'): boolean;
  forgetSelections(): void;
}

const mergeMs = 600;

/** @param target - returns the window at the end of the current animation */
export function createUndoSteps(store: Store<ViewState>, target: () => TimeWindow): UndoSteps {
  const history = new UndoHistory<UndoStep>(mergeMs);
  let numbering = 0;
  let isRestoring = false;
  const stepOf = (state: ViewState): UndoStep => ({
    ...snapshotOf(state),
    window: target(),
    numbering,
    subject: state.rowOptions.subject ?? null,
    swimLaneArea: state.rowOptions.swimLaneArea,
  });
  store.subscribe((now, before) => {
    const isNew = !isSameItem(now.selection, before.selection) || (now.range === null) !== (before.range === null);
    if (isRestoring || (!isNew && now.range === before.range)) return;
    // Dragging the end of an area merges into one step.
    if (isNew) history.endStep();
    history.record(stepOf(before), performance.now());
    if (now.range === null) history.endStep();
  });
  return {
    record: () => history.record(stepOf(store.get()), performance.now()),
    restore(direction) {
      const found = history.restore(direction, stepOf(store.get()));
      if (found === null) return null;
      const step = found.numbering === numbering ? found : { ...found, ...noIndexes, subject: null, swimLaneArea: undefined };
      const { window: _, ...snapshot } = snapshotOf(step);
      isRestoring = true;
      store.update({ ...snapshot, ...(step.selection === null ? nothingSelected : {}) });
      isRestoring = false;
      return step;
    },
    canRestore: (direction) => history.canRestore(direction),
    forgetSelections: () => void numbering++,
  };
}

export function isSameItem(one: ViewState['selection'], other: ViewState['selection']): boolean {
  return one?.kind === other?.kind && one?.index === other?.index;
}
