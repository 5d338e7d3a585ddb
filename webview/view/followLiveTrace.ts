// Keeps a view of a live trace up to date: fetches all changed data first, then updates the page in one step.

import type { LiveSource, TraceChange } from '../../src/protocol/liveSource.ts';
import type { Minimap, Overview, Selection } from '../../src/protocol/timelineSource.ts';
import { rowHeight } from '../draw/scale.ts';
import type { Following } from '../state/following.ts';
import type { Navigation } from '../state/navigation.ts';
import { createSerialQueue } from '../state/serialQueue.ts';
import type { TileStore, Viewport } from '../state/tileStore.ts';
import { defaultRowOptions, type Store, type ViewState } from '../state/viewState.ts';

/** State of a live trace, as the toolbar and the status bar show it. */
export interface LiveState {
  /** True while the program runs. */
  readonly live: boolean;
  /** The user has paused live updates. An update that had already started is still applied. */
  readonly paused: boolean;
  /** The latest change, even if updates are paused. */
  readonly change: TraceChange;
}

export interface LiveUpdateDependencies {
  readonly store: Store<ViewState>;
  readonly navigation: Navigation;
  readonly following: Following;
  readonly tiles: TileStore;
  readonly minimapColumns: number;
  viewport(): Viewport;
  /** Updates the rest of the page. Rows, window and selection have been updated before. */
  onUpdate(overview: Overview, minimap: Minimap): void;
  /** Called after each change of {@link LiveUpdates.state} or {@link LiveUpdates.isUpdating}. */
  onStateChange(): void;
  onError(error: unknown): void;
}

export interface LiveUpdates {
  readonly state: LiveState;
  /** Generation of the trace that the page shows. */
  readonly generation: number;
  /** True during an update, while the source may already use another generation than the page. */
  readonly isUpdating: boolean;
  togglePause(): void;
  /**
   * Like {@link enqueue}, for work on a selection.
   * @param selection - in the indexes of the current generation; `work` receives it in those of the generation at the time it runs
   */
  withSelection(selection: Selection, work: (selection: Selection) => Promise<void>): Promise<void>;
  /** Runs `work` between updates, so that several requests see the same generation of the trace. */
  enqueue<Result>(work: () => Promise<Result>): Promise<Result>;
}

/** @param first - the state of the trace that the page already shows */
export function followLiveTrace(live: LiveSource, first: TraceChange, dependencies: LiveUpdateDependencies): LiveUpdates {
  const queue = createSerialQueue();
  let state: LiveState = { live: true, paused: false, change: first };
  const shown = { generation: first.generation };
  let isUpdating = false;

  const setState = (change: Partial<LiveState>): void => {
    state = { ...state, ...change };
    updateIfNewer();
    dependencies.onStateChange();
  };

  function updateIfNewer(): void {
    if (isUpdating || state.paused || state.change.generation <= shown.generation) return;
    isUpdating = true;
    queue
      .enqueue(() => updateToNewest(live, shown, dependencies))
      .catch(dependencies.onError)
      .finally(() => {
        isUpdating = false;
        dependencies.onStateChange();
        updateIfNewer();
      });
  }

  live.onChange((change) => {
    setState({ change, live: change.live });
  });

  return {
    get state() {
      return { ...state, paused: state.paused && !isUpdating };
    },
    get generation() {
      return shown.generation;
    },
    get isUpdating() {
      return isUpdating;
    },
    togglePause() {
      setState({ paused: !state.paused });
    },
    withSelection(selection, work) {
      const selectedAt = shown.generation;
      return queue.enqueue(async () => {
        if (selectedAt === shown.generation) return work(selection);
        const { selections } = await live.remap({ generation: selectedAt, rowOptions: defaultRowOptions, selections: [selection] });
        if (selections[0]) await work(selections[0]);
      });
    },
    enqueue: queue.enqueue,
  };
}

/** Fetches everything before it changes the page and `shown.generation`, so that nothing flickers. */
async function updateToNewest(live: LiveSource, shown: { generation: number }, dependencies: LiveUpdateDependencies): Promise<void> {
  const { store, navigation, following, tiles } = dependencies;
  const { generation } = shown;
  const { rowOptions, selection, rows, scrollTop } = store.get();
  const historySelections = navigation.selections();
  // Remembers the top visible lane, to keep it in place when lanes appear above it.
  const topRow = Math.min(rows.length - 1, Math.floor(scrollTop / rowHeight));
  const top: Selection[] = topRow > 0 ? [{ kind: 'lane', index: rows[topRow].lane }] : [];
  const ownSelection: Selection[] = selection === null ? [] : [selection];
  const isPlain = rowOptions.toggled.length + rowOptions.oneTaskPerRow.length === 0;
  // The source answers requests in order, so all can be sent at once without waiting for each response.
  const [newGeneration, remapped, overview, minimap, plainList] = await Promise.all([
    live.advance(),
    live.remap({ generation, rowOptions, selections: [...historySelections, ...top, ...ownSelection] }),
    live.overview(),
    live.minimap(dependencies.minimapColumns),
    isPlain ? live.rows(rowOptions) : null,
  ]);
  if (newGeneration === generation) return;
  const list = plainList ?? (await live.rows(remapped.rowOptions));
  const viewport = { ...dependencies.viewport(), rowCount: list.rows.length, generation: list.generation };
  const newSelection = selection === null ? null : (remapped.selections.at(-1) ?? null);
  const [activateTile, detail, position] = await Promise.all([
    tiles.prepare({ ...viewport, endRow: Math.max(viewport.endRow, Math.min(list.rows.length, 40)) }),
    newSelection === null ? null : live.detail(newSelection),
    newSelection === null ? null : live.locate(newSelection),
  ]);
  shown.generation = newGeneration;
  const topLane = top.length === 0 ? null : remapped.selections[historySelections.length];
  const movedRows = topLane
    ? list.rows.findIndex(({ lane }) => lane === topLane.index) - rows.findIndex(({ lane }) => lane === top[0].index)
    : 0;
  navigation.remap(remapped.selections.slice(0, historySelections.length));
  navigation.setDuration(overview.durationNs, following.isActive ? following.windowFor(overview.durationNs) : null);
  activateTile();
  store.update({
    ...list,
    scrollTop: store.get().scrollTop + movedRows * rowHeight,
    rowOptions: remapped.rowOptions,
    selection: newSelection,
    position,
    detail: keepIfEqual(store.get().detail, detail),
  });
  dependencies.onUpdate(overview, minimap);
}

/** Returns the same object if the content is the same, so that the panel is not rebuilt while the user reads it or selects its text. */
function keepIfEqual(before: ViewState['detail'], after: ViewState['detail']): ViewState['detail'] {
  return JSON.stringify(before) === JSON.stringify(after) ? before : after;
}
