// Shows a stored story while the trace is still being read. Its texts are true at once, but its links lead to rows that come later.

import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import type { Store, ViewState } from './viewState.ts';

export interface StoredStory {
  /** Resolves after `loading`, which shows the whole trace. The result is false if no story is stored. */
  show(loading: Promise<void>): Promise<boolean>;
  /** Whether the story is shown without its rows. */
  isEarly(): boolean;
  /** Runs an action that uses the rows of the story: at once, or when they are loaded. Of several that wait, only the last one runs. */
  withRows(action: () => void): void;
}

export function createStoredStory(store: Store<ViewState>, source: Pick<TimelineSource, 'storedStory'>): StoredStory {
  let isEarly = false;
  let waiting: (() => void) | undefined;

  async function showEarly(): ReturnType<TimelineSource['storedStory']> {
    const story = await source.storedStory();
    isEarly = story !== null;
    if (story !== null) store.update({ story });
    return story;
  }

  return {
    async show(loading) {
      const [story] = await Promise.all([showEarly(), loading]);
      if (story === null) return false;
      isEarly = false;
      // What depends on both the story and the rows, such as the first view, follows a change of the story.
      store.update({ story: { ...story } });
      waiting?.();
      return true;
    },
    isEarly: () => isEarly,
    withRows(action) {
      if (isEarly) waiting = action;
      else action();
    },
  };
}
