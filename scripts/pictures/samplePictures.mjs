// The pictures of the sample program's timeline: as it opens, and with the causes of one wait.

import { recordSample } from './recordings.mjs';
import { openTimeline, selectMatch, takeScreenshot } from './timelinePage.mjs';

const size = { width: 1440, height: 900 };

async function showRun(browser) {
  return takeScreenshot(await openTimeline(browser, recordSample(), size));
}

async function showCauses(browser) {
  const page = await openTimeline(browser, recordSample(), size);
  await selectFetch(page);
  return takeScreenshot(page);
}

/** Selects a wait for a response of the other process, after the program has warmed up. */
function selectFetch(timeline) {
  return selectMatch(timeline, 'crawler.ts:32 kind:wait > 20 ms', 8);
}

export const samplePictures = { 'docs/start/timeline': showRun, 'docs/start/causes': showCauses };
