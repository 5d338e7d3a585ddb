// What the sections of a story can do in their view.

import type { NumberedFinding } from '../../../src/protocol/runStory.ts';
import type { Store, ViewState } from '../../state/viewState.ts';
import type { LinkActions } from '../phrases.ts';

export interface StoryActions extends LinkActions {
  /** Selects a row of its evidence, by default the first. */
  showFinding(finding: NumberedFinding, position?: number): void;
  /** Emphasizes the steps of an action on the critical path; null for none. */
  highlight(action: string | null): void;
}

export function createStoryActions({ store, links }: { readonly store: Store<ViewState>; readonly links: LinkActions }): StoryActions {
  return {
    ...links,
    showFinding({ id, evidence }, position = 0) {
      store.update({ visitedFinding: id });
      links.select(evidence[position]);
    },
    highlight: (highlightedAction) => store.update({ highlightedAction }),
  };
}
