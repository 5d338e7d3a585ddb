// The pictures of the sample program's timeline: its overview, and with the causes of one wait.

import { showOverview } from '../../test/support/showOverview.ts';
import { recordSample } from './recordings.mjs';
import { openTimeline, pressKeys, selectMatch, takeScreenshot } from './timelinePage.mjs';

const size = { width: 1440, height: 900 };

async function openOverview(browser) {
  const page = await openTimeline(browser, recordSample(), size);
  await showOverview(page);
  await pressKeys(page, 'Escape', '0');
  return page;
}

async function showRun(browser) {
  return takeScreenshot(await openOverview(browser));
}

async function showCauses(browser) {
  const page = await openOverview(browser);
  await selectFetch(page);
  return takeScreenshot(page);
}

/** Selects a wait for a response of the other process, after the program has warmed up. */
function selectFetch(timeline) {
  return selectMatch(timeline, 'crawler.ts:15 kind:wait', 1);
}

export const samplePictures = { 'docs/start/timeline': showRun, 'docs/start/causes': showCauses };
