// Loads an analysis of a trace again after its changes, but not too often while it is live.

import { createCostEstimate, pauseAfterAnalysis } from '../../src/protocol/analysisPause.ts';

/** Returns a function to call after each change of the trace. `live`: more changes may follow. `isUrgent`: skips the next pause. */
export function createPacedLoader<Data>(
  load: () => Promise<Data>,
  onLoad: (data: Data) => void,
  onError: (error: unknown) => void,
): (live: boolean, isUrgent?: boolean) => void {
  const costOf = createCostEstimate();
  let isLive = false;
  let isOutdated = false;
  let isLoading = false;
  let skipsPause = false;
  let nextMs = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function schedule(): void {
    clearTimeout(timer);
    if (isOutdated && !isLoading) timer = setTimeout(loadNow, isLive && !skipsPause ? Math.max(0, nextMs - performance.now()) : 0);
  }
  async function loadNow(): Promise<void> {
    isLoading = true;
    isOutdated = false;
    skipsPause = false;
    const startMs = performance.now();
    await load().then(onLoad, onError);
    const endMs = performance.now();
    nextMs = endMs + pauseAfterAnalysis(costOf(endMs - startMs));
    isLoading = false;
    schedule();
  }
  return (live, isUrgent = false) => {
    skipsPause ||= isUrgent;
    isLive = live;
    isOutdated = true;
    schedule();
  };
}
