// Loads the story of the run, and marks the story of a live trace as outdated once the program has ended.

import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import { createPacedLoader } from './pacedLoader.ts';
import type { Store, ViewState } from './viewState.ts';

/**
 * Returns a function to call after each change of the trace. `live`: more changes may follow. `replacedThreads`: as in the overview.
 * The pause between two stories can last a minute on a busy machine, so the story of a replaced start does not wait for the next one.
 */
export function createStoryLoader(
  store: Store<ViewState>,
  source: Pick<TimelineSource, 'runStory' | 'earlyStory'>,
  onError: (error: unknown) => void,
): (live: boolean, replacedThreads?: number) => void {
  let isLive = false;
  let replaced = 0;
  const showFindings = async (): Promise<void> => {
    const story = await source.earlyStory();
    if (story !== null) store.update({ story, isStoryOutdated: true });
  };
  const load = createPacedLoader(
    async () => {
      const wasLive = isLive;
      const replacedBefore = replaced;
      if (!wasLive && store.get().story === null) await showFindings();
      return { wasLive, replacedBefore, story: await source.runStory() };
    },
    ({ wasLive, replacedBefore, story }) => {
      if (replacedBefore === replaced) store.update({ story, isStoryOutdated: wasLive && !isLive });
    },
    onError,
  );
  return (live, replacedThreads = replaced) => {
    const hasNewStart = replacedThreads !== replaced;
    replaced = replacedThreads;
    if (hasNewStart) store.update({ story: null });

    if (isLive && !live) store.update({ isStoryOutdated: true });
    isLive = live;
    load(live, hasNewStart);
  };
}
