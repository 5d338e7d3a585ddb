// Loads the initial data of a view: the overview of its trace, and the saved state of an earlier view.

import type { Tile } from '../../src/layout/geometry.ts';
import type { RowOptions } from '../../src/layout/rows.ts';
import { defaultRowOptions, newViewOptions } from '../../src/layout/rows.ts';
import { type FirstAnswers, firstWindow, minimapColumns } from '../../src/protocol/firstAnswers.ts';
import type { Minimap, Overview, RowList, TimelineSource } from '../../src/protocol/timelineSource.ts';
import type { ViewHost } from '../host/host.ts';
import { restoreView, type SavedView } from '../host/savedView.ts';
import { nothingSelected, type ViewState } from '../state/viewState.ts';
import { currentViewHeight } from './viewHeight.ts';

export interface OpenedView {
  readonly overview: Overview;
  readonly minimap: Minimap;
  readonly list: RowList;
  /** Drawn until the source has sent a tile for the size of the view. */
  readonly tile?: Tile;
  readonly rowOptions: RowOptions;
  /** The state to restore; null for a new view. */
  readonly savedView: SavedView | null;
  /** Generation of a live trace; 0 if the trace is complete. */
  readonly generation: number;
}

/** Placeholder until the source has answered. */
export const emptyView: OpenedView = {
  overview: {
    title: '',
    startedAt: '',
    level: 'full',
    durationNs: 0,
    excerpt: null,
    trigger: null,
    counts: { machines: 0, processes: 0, threads: 0, tasks: 0, slices: 0, messages: 0, events: 0, lost: 0, lostAtMost: 0 },
    isPartial: false,
    numbering: '',
    ended: null,
    failed: false,
    stopped: false,
    gaps: [],
  },
  minimap: { series: [], workStartNs: 0 },
  list: { rows: [], generation: 0, swimLanes: null },
  rowOptions: defaultRowOptions,
  savedView: null,
  generation: 0,
};

/** Rejects if the trace can't be read. */
export async function openView(source: TimelineSource, host: ViewHost): Promise<OpenedView> {
  const { live } = host;
  if (host.savedView === null) {
    const rowOptions = { ...newViewOptions, viewHeight: currentViewHeight() };
    // Sent together, because each round trip may have to wait for a busy source.
    const [generation, all, tile] = await Promise.all([
      live?.advance() ?? 0,
      fetchInitialData(source, rowOptions),
      live === null && source.firstTile(),
    ]);
    return { ...all, ...(tile && { tile }), rowOptions, savedView: null, generation };
  }
  const generation = live === null ? 0 : await live.advance();
  // The saved indexes are those of the complete trace, or of an excerpt.
  await source.load((host.savedView.window.fromNs + host.savedView.window.toNs) / 2);
  await source.whenComplete();
  const overview = await source.overview();
  const savedView = restoreView(host.savedView, overview);
  const rowOptions = { ...(savedView?.rowOptions ?? newViewOptions), viewHeight: currentViewHeight() };
  return { ...(await fetchInitialData(source, rowOptions)), rowOptions, savedView, generation };
}

/** Opens a new view without waiting for its source. */
export function openFromAnswers(source: TimelineSource, { overview, minimap, list, tile }: FirstAnswers): OpenedView {
  const rowOptions = { ...newViewOptions, viewHeight: currentViewHeight() };
  // Later requests refer to these rows. They also report it if the source fails.
  source.rows(rowOptions).catch(() => undefined);
  return { overview, minimap, list, tile, rowOptions, savedView: null, generation: 0 };
}

/** Fetches everything that the page shows before the first tile. */
export async function fetchInitialData(
  source: TimelineSource,
  rowOptions: RowOptions,
): Promise<Pick<OpenedView, 'overview' | 'minimap' | 'list'>> {
  const [overview, minimap, list] = await Promise.all([source.overview(), source.minimap(minimapColumns), source.rows(rowOptions)]);
  return { overview, minimap, list };
}

export function initialState({ overview, minimap, list, savedView, rowOptions }: OpenedView): ViewState {
  return {
    window: savedView?.window ?? firstWindow(overview, minimap.workStartNs),
    scrollTop: savedView?.scrollTop ?? 0,
    rowOptions,
    ...list,
    chosenView: null,
    unfolded: [],
    ...nothingSelected,
    reference: savedView?.reference ?? null,
    story: null,
    excerptChanges: 0,
    isStoryOutdated: false,
    tally: overview.tally,
    answers: [],
    answerRows: new Map(),
    visitedFinding: null,
    stop: null,
    highlightedAction: null,
    range: savedView?.range ?? null,
    cursorNs: null,
    pointed: null,
  };
}

/** Whether only the pointer layer has to be repainted, not the scene. */
export function onlyPointerMoved(now: ViewState, before: ViewState): boolean {
  return (
    now.window === before.window &&
    now.scrollTop === before.scrollTop &&
    now.rows === before.rows &&
    now.unfolded === before.unfolded &&
    now.story === before.story &&
    now.detail === before.detail &&
    now.causes === before.causes &&
    now.selection === before.selection &&
    now.position === before.position &&
    now.rowOptions === before.rowOptions
  );
}
