// Saves the state of a view and restores it after its tab was hidden or the window reloaded.

import { defaultRowOptions } from '../../src/layout/rows.ts';
import type { Overview } from '../../src/protocol/timelineSource.ts';
import { createFollowing, type Following } from '../state/following.ts';
import type { TimeWindow } from '../state/timeWindow.ts';
import type { ViewState } from '../state/viewState.ts';
import type { SavedView } from './host.ts';

export function captureView(state: ViewState, { startedAt, numbering }: Overview, following: Following): SavedView {
  const { window, scrollTop, rowOptions, selection } = state;
  return { window, scrollTop, rowOptions, selection, startedAt, numbering, following: following.isActive };
}

/** The part of the saved state that is still valid; null if it belongs to another run. */
export function restoreView(saved: SavedView, { startedAt, numbering }: Overview): SavedView | null {
  if (saved.startedAt !== null && saved.startedAt !== startedAt) return null;
  // An earlier version may have saved fewer options.
  const rowOptions = { ...defaultRowOptions, ...saved.rowOptions };
  if (saved.numbering === numbering) return { ...saved, rowOptions };
  return { ...saved, rowOptions: { ...rowOptions, toggled: [], oneTaskPerRow: [], pinned: [] }, selection: null };
}

/** A new view of a live trace follows the latest events; a restored one does so only if it did before. */
export function restoreFollowing(savedView: SavedView | null, live: boolean, bounds: TimeWindow): Following {
  const following = createFollowing(live && savedView?.following !== false);
  // A time range that starts with the run showed the whole run, and should do so again.
  if (following.isActive && savedView !== null) following.start(savedView.window, savedView.window.fromNs <= 0 ? savedView.window : bounds);
  return following;
}
