// The pictures of the sample program's timeline: as it opens, and with the causes of one wait.

import { recordSample } from './recordings.mjs';
import { openTimeline, selectMatch, takeScreenshot } from './timelinePage.mjs';

const readmeSize = { width: 1440, height: 900, scale: 1.5 };

async function showRun(browser, size) {
  return takeScreenshot(await openTimeline(browser, recordSample(), size));
}

async function showCauses(browser) {
  const page = await openTimeline(browser, recordSample(), readmeSize);
  await selectFetch(page);
  return takeScreenshot(page);
}

/** Selects a wait for a response of the other process, after the program has warmed up. */
export function selectFetch(timeline) {
  return selectMatch(timeline, 'crawler.ts:32 kind:wait > 20 ms', 8);
}

export const samplePictures = {
  timeline: (browser) => showRun(browser, readmeSize),
  causes: showCauses,
  'walkthrough-timeline': (browser) => showRun(browser, { width: 1200, height: 760 }),
};
