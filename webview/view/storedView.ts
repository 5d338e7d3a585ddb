// Reads the view that VS Code has kept for a tab, which any release may have saved.

import { defaultRowOptions } from '../../src/layout/rows.ts';
import { isOfLaterVersion } from '../../src/protocol/storedVersions.ts';
import type { SavedView } from './host.ts';

/** State that VS Code keeps while the tab is hidden, and across reloads and updates. */
export interface PersistedState {
  readonly savedView: SavedView;
}

interface FirstReleaseState {
  readonly standpoint: Pick<SavedView, 'window' | 'scrollTop' | 'following'> & { readonly folding: { readonly hideIdle: boolean } };
}

export function readStoredView(state: unknown): SavedView | null {
  const { savedView, standpoint } = (state ?? {}) as Partial<PersistedState & FirstReleaseState>;
  if (savedView !== undefined) return isOfLaterVersion(savedView, 'savedView') ? null : savedView;
  if (standpoint === undefined) return null;
  // Its selection and folded rows are indexes, which only the reader of that release can interpret.
  const { window, scrollTop, following, folding } = standpoint;
  const rowOptions = { ...defaultRowOptions, hideIdle: folding.hideIdle };
  return { window, scrollTop, following, rowOptions, selection: null, startedAt: null, numbering: '' };
}
