// Saves the state of a view and restores it after its tab was hidden or the window reloaded.

import type { StoredRowOptions } from '../../src/layout/rows/rowLayout.ts';
import { defaultRowOptions } from '../../src/layout/rows.ts';
import type { TimeWindow } from '../../src/layout/timeWindow.ts';
import { isOfLaterVersion, storedVersions } from '../../src/protocol/storedVersions.ts';
import type { Overview } from '../../src/protocol/timelineSource.ts';
import { Following } from '../state/following.ts';
import { noIndexes, snapshotOf, type ViewName, type ViewSnapshot, type ViewState } from '../state/viewState.ts';
import type { StoredMessages } from './storedDiagram.ts';

/** The state of a view, saved to restore it later. */
export interface SavedView extends ViewSnapshot, Pick<Overview, 'numbering'> {
  readonly version: number;
  /** Identifies the run. Null if the first release has saved the view; it then belongs to the run of its tab. */
  readonly startedAt: string | null;
  readonly rowOptions: StoredRowOptions;
  /** Whether the time range followed the latest events. */
  readonly following: boolean;
  /** Absent until the user or the run has chosen a view, and before version 3. */
  readonly messages?: StoredMessages;
}

/** What the user has arranged. The view of the next run takes it over. It is never stored, so it has no version. */
export interface Arrangement {
  /** The CSS variables that the splitters have set. */
  readonly sizes: string;
  /** Null unless the panel of details has been opened or closed. */
  readonly openDetails: boolean | null;
  /** Whether the run had recorded values. */
  readonly hasValues: boolean;
  /** For another run of the same command; null unless the user has switched the view. */
  readonly choice: { readonly command: string; readonly view: ViewName } | null;
  /** For another run of the same command; null unless the user has zoomed or panned. */
  readonly zoom: { readonly command: string; readonly window: TimeWindow } | null;
}

/** State that VS Code keeps while the tab is hidden, and across reloads and updates. */
export interface PersistedState {
  readonly savedView: SavedView;
}

interface FirstReleaseState {
  readonly standpoint: Pick<SavedView, 'window' | 'scrollTop' | 'following'> & { readonly folding: { readonly hideIdle: boolean } };
}

const version = storedVersions.savedView;

export function captureView(
  state: ViewState,
  { startedAt, numbering }: Overview,
  following: Following,
  messages: StoredMessages | null,
): SavedView {
  const { debugged: _, ...rowOptions } = state.rowOptions;
  return {
    ...snapshotOf(state),
    version,
    rowOptions: rowOptions.subject?.calls ? { ...rowOptions, subject: undefined } : rowOptions,
    startedAt,
    numbering,
    following: following.isActive,
    ...(messages && { messages }),
  };
}

/** Reads the state that any release has left for a tab. Null if there is none, or if the release is a later one. */
export function readStoredView(state: unknown): SavedView | null {
  const { savedView, standpoint } = (state ?? {}) as Partial<PersistedState & FirstReleaseState>;
  // Version 1 has no `range` and no `reference`.
  if (savedView !== undefined) return isOfLaterVersion(savedView, 'savedView') ? null : { ...noIndexes, ...savedView, version };
  if (standpoint === undefined) return null;
  // Its selection and folded rows are indexes, which only the reader of that release can interpret.
  const { window, scrollTop, following, folding } = standpoint;
  const rowOptions = { ...defaultRowOptions, hideIdle: folding.hideIdle };
  return { ...noIndexes, version, window, scrollTop, following, rowOptions, startedAt: null, numbering: '' };
}

/** The part of the saved state that is still valid; null if it belongs to another run. */
export function restoreView(saved: SavedView, { startedAt, numbering }: Overview): SavedView | null {
  if (saved.startedAt !== null && saved.startedAt !== startedAt) return null;
  // An earlier version may have saved fewer options.
  const { subject, ...rowOptions } = { ...defaultRowOptions, ...saved.rowOptions };
  // The debugger says itself where it has stopped.
  if (saved.numbering === numbering) return { ...saved, rowOptions: { ...rowOptions, ...(subject?.kind === 'span' && { subject }) } };
  return { ...saved, ...noIndexes, rowOptions: { ...rowOptions, toggled: [], oneTaskPerRow: [], pinned: [], swimLaneArea: undefined } };
}

/** A new view of a live trace follows the latest events; a restored one does so only if it did before. */
export function restoreFollowing(savedView: SavedView | null, live: boolean, bounds: TimeWindow): Following {
  const following = new Following(live && savedView?.following !== false);
  // A time range that starts with the run showed the whole run, and should do so again.
  if (following.isActive && savedView !== null) following.start(savedView.window, savedView.window.fromNs <= 0 ? savedView.window : bounds);
  return following;
}
