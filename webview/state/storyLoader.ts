// Loads the story of the run, and marks the story of a live trace as outdated once the program has ended.

import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import { createPacedLoader } from './pacedLoader.ts';
import type { Store, ViewState } from './viewState.ts';

/** Returns a function to call after each change of the trace. `live`: more changes may follow. */
export function createStoryLoader(
  store: Store<ViewState>,
  source: Pick<TimelineSource, 'runStory' | 'earlyStory'>,
  onError: (error: unknown) => void,
): (live: boolean) => void {
  let isLive = false;
  const showFindings = async (): Promise<void> => {
    const story = await source.earlyStory();
    if (story !== null) store.update({ story, isStoryOutdated: true });
  };
  const load = createPacedLoader(
    async () => {
      const wasLive = isLive;
      if (!wasLive && store.get().story === null) await showFindings();
      return { wasLive, story: await source.runStory() };
    },
    ({ wasLive, story }) => store.update({ story, isStoryOutdated: wasLive && !isLive }),
    onError,
  );
  return (live) => {
    if (isLive && !live) store.update({ isStoryOutdated: true });
    isLive = live;
    load(live);
  };
}
