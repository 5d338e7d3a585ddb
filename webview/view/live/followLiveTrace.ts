// Keeps a view of a live trace up to date: fetches all changed data first, then updates the page in one step.

import type { Row } from '../../../src/layout/geometry.ts';
import { createCostEstimate, pauseAfterAnalysis } from '../../../src/protocol/analysisPause.ts';
import type { LiveSource, TraceChange } from '../../../src/protocol/liveSource.ts';
import type { Minimap, Overview } from '../../../src/protocol/timelineSource.ts';
import { rowAt } from '../../draw/scale.ts';
import type { Following, LiveState } from '../../state/following.ts';
import type { Navigation } from '../../state/navigation.ts';
import { createSerialQueue } from '../../state/serialQueue.ts';
import type { TileStore, Viewport } from '../../state/tileStore.ts';
import { nothingSelected, type Selected, type Store, type ViewState } from '../../state/viewState.ts';
import { fetchInitialData } from '../openedView.ts';

export interface LiveUpdateDependencies {
  readonly store: Store<ViewState>;
  readonly navigation: Navigation;
  readonly following: Following;
  readonly tiles: TileStore;
  viewport(list: Pick<ViewState, 'rows' | 'generation'>): Viewport;
  /** Updates the rest of the page. Rows, window and selection have been updated before. */
  onUpdate(overview: Overview, minimap: Minimap): void;
  /** Called after each change of {@link LiveUpdates.state} or {@link LiveUpdates.isUpdating}. */
  onStateChange(): void;
  onError(error: unknown): void;
}

export interface LiveUpdates {
  readonly state: LiveState;
  /** True during an update, while the source may already use another generation than the page. */
  readonly isUpdating: boolean;
  togglePause(): void;
  /** While this is set, updates are as rare as analyses, which leaves the CPU to the program. Clearing it starts an update that is due. */
  setSparing(isSparing: boolean): void;
  /** Runs `work` between updates, so that several requests see the same row list. */
  enqueue<Result>(work: () => Promise<Result>): Promise<Result>;
}

interface Shown {
  generation: number;
  /** Where the last update has left a list of requests that was at its end. Only the next frame scrolls to the new end. */
  end: Pick<ViewState, 'scrollTop' | 'rowOptions'> | null;
}

/** @param first - the state of the trace that the page already shows */
export function followLiveTrace(live: LiveSource, first: TraceChange, dependencies: LiveUpdateDependencies): LiveUpdates {
  const queue = createSerialQueue();
  let state: LiveState = { live: true, paused: false, change: first };
  const shown: Shown = { generation: first.generation, end: null };
  /** If the update for this change fails, the next one waits for a newer change. A closed source would fail without end. */
  let tried = first;
  let isUpdating = false;
  const costOf = createCostEstimate();
  let isSparing = false;
  let restEndMs = 0;
  let restTimer: ReturnType<typeof setTimeout> | undefined;

  const setState = (change: Partial<LiveState>): void => {
    state = { ...state, ...change };
    updateIfNewer();
    dependencies.onStateChange();
  };

  function updateIfNewer(): void {
    // An update can load the last generation before the page has heard of the end, so the end always gets its own.
    const isNewer = state.change.generation > Math.max(shown.generation, tried.generation) || state.change.live !== tried.live;
    if (isUpdating || state.paused || !isNewer) return;
    clearTimeout(restTimer);
    const startMs = performance.now();
    const isResting = isSparing && state.live && startMs < restEndMs;
    if (isResting) {
      restTimer = setTimeout(() => setState({}), restEndMs - startMs);
      return;
    }
    tried = state.change;
    isUpdating = true;
    queue
      .enqueue(() => updateToNewest(live, shown, dependencies))
      .catch(dependencies.onError)
      .finally(() => {
        isUpdating = false;
        const endMs = performance.now();
        restEndMs = endMs + pauseAfterAnalysis(costOf(endMs - startMs));
        // In this order, so that the header does not show the result of the run while the last update is still missing.
        updateIfNewer();
        dependencies.onStateChange();
      });
  }

  live.onChange((change) => {
    setState({ change, live: change.live });
  });

  return {
    get state() {
      return { ...state, paused: state.paused && !isUpdating };
    },
    get isUpdating() {
      return isUpdating;
    },
    togglePause() {
      setState({ paused: !state.paused });
    },
    setSparing(next) {
      if (next === isSparing) return;
      isSparing = next;
      setState({});
    },
    enqueue: queue.enqueue,
  };
}

/** Fetches everything before it changes the page and `shown.generation`, so that nothing flickers. */
async function updateToNewest(live: LiveSource, shown: Shown, dependencies: LiveUpdateDependencies): Promise<void> {
  const { store, navigation, following, tiles } = dependencies;
  const { rowOptions, rows, scrollTop } = store.get();
  // The source answers requests in order, so all can be sent at once without waiting for each response.
  const [generation, { overview, minimap, list }, tile] = await Promise.all([
    live.advance(),
    fetchInitialData(live, { ...rowOptions, isHeld: isHeld(dependencies, shown) }),
    tiles.prefetch(dependencies.viewport(store.get())),
  ]);
  const before = store.get();
  const [activateTile, selected] = await Promise.all([
    tiles.prepare(dependencies.viewport(list), tile),
    reloadSelection(live, before, overview.ended !== null),
  ]);
  shown.generation = generation;
  const wasAtEnd = !hasScrolledBack(dependencies, shown);
  navigation.setDuration(overview.durationNs, following.isActive ? following.windowFor({ overview, minimap }, list.swimLanes) : null);
  activateTile();
  store.update({
    ...list,
    // Clearing the selection and undo don't wait for an update.
    ...(store.get().selection === before.selection && store.get().reference === before.reference && selected),
    scrollTop: store.get().scrollTop + insertedHeight(rows, list.rows, scrollTop),
  });
  shown.end = wasAtEnd ? store.get() : null;
  dependencies.onUpdate(overview, minimap);
}

/** Whether the user is looking at something: a selection, a time of their choice, or earlier requests. */
function isHeld(dependencies: LiveUpdateDependencies, shown: Shown): boolean {
  const { selection, range } = dependencies.store.get();
  return selection !== null || range !== null || !dependencies.following.isActive || hasScrolledBack(dependencies, shown);
}

function hasScrolledBack({ store, viewport }: LiveUpdateDependencies, { end }: Shown): boolean {
  const { swimLanes, scrollTop, rowOptions } = store.get();
  if (scrollTop === end?.scrollTop && rowOptions === end.rowOptions) return false;
  const { endRow, rowCount } = viewport(store.get());
  return swimLanes?.activities?.kind === 'served' && endRow < rowCount;
}

/** Clears the selection if its item has disappeared, such as a send and a receive that turned out to be one message. */
async function reloadSelection(live: LiveSource, selected: Selected, hasEnded: boolean): Promise<Partial<Selected>> {
  const { selection, reference, position: before } = selected;
  if (selection === null) return nothingSelected;
  const [detail, position] = await Promise.all([live.detail(selection), live.locate(selection)]).catch(() => [null, null] as const);
  // Another item may have taken its index.
  const isSame = position !== null && (before === null || (position.fromNs <= before.toNs && position.toNs >= before.fromNs));
  if (!isSame) return nothingSelected;
  const reloaded = { detail: keepIfEqual(selected.detail, detail), position };
  if (!hasEnded) return reloaded;
  // The reference may have disappeared, too.
  const pair = selected.pair && reference && (await live.order(reference, selection).catch(() => null));
  return { ...reloaded, causes: await live.causes(selection), pair };
}

/** The height of the new rows above the top visible lane, which should stay in place. */
function insertedHeight(before: readonly Row[], after: readonly Row[], scrollTop: number): number {
  const topRow = Math.min(before.length - 1, rowAt({ rows: before, scrollTop }, 0));
  if (topRow <= 0) return 0;
  const [from, to] = [before, after].map((rows) =>
    rows.find(({ key, label }) => key === before[topRow].key && (key >= 0 || label === before[topRow].label)),
  );
  return from && to ? to.y - from.y : 0;
}

/** Returns the same object if the content is the same, so that the panel is not rebuilt while the user reads it or selects its text. */
function keepIfEqual(before: ViewState['detail'], after: ViewState['detail']): ViewState['detail'] {
  return JSON.stringify(before) === JSON.stringify(after) ? before : after;
}
