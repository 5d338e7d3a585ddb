// The pictures of the walkthrough that come from the browser.

import { openDetails } from '../../test/support/openDetails.ts';
import { recordSample, recordSmallSample, recordTutorial } from './recordings.mjs';
import { openMessages, openTimeline, pressKeys, takeScreenshot } from './timelinePage.mjs';

/** VS Code shrinks a picture to the room beside the steps, where the text of a wider one can't be read. */
export const walkthroughSize = { width: 560, height: 540 };

/** The three steps of the race need this width. */
const raceSize = { width: 780, height: 600 };

/** As if the user had dragged the border of the details up. */
async function enlargeDetails(page) {
  await openDetails(page);
  await page.locator('.panel:visible').evaluate((panel) => panel.style.setProperty('--panel-height', '300px'));
}

async function showSteps(browser) {
  const page = await openTimeline(browser, recordSmallSample(), { width: 860, height: 330 });
  return takeScreenshot(page);
}

async function showSample(browser) {
  return takeScreenshot(await openTimeline(browser, recordSample(), walkthroughSize));
}

async function showDeadlock(browser) {
  const page = await openTimeline(browser, await recordTutorial('fix-a-server', 'hang.ctrace'), walkthroughSize);
  await enlargeDetails(page);
  await pressKeys(page, 'n');
  return takeScreenshot(page);
}

async function showRace(browser) {
  const page = await openTimeline(browser, await recordTutorial('step-back-to-a-race', 'shop.ctrace'), raceSize);
  await enlargeDetails(page);
  await page.locator('.symptoms button', { hasText: 'order 12' }).click();
  await page.locator('.origins').waitFor();
  return takeScreenshot(page);
}

async function showClocks(browser) {
  const page = await openMessages(browser, await recordTutorial('watch-an-election', 'election.ctrace'), walkthroughSize);
  await page.locator('.diagram').press('Shift+V', { delay: 300 });
  return takeScreenshot(page);
}

async function showTwoLeaders(browser) {
  return takeScreenshot(await openMessages(browser, await recordTutorial('watch-an-election', 'broken-failing.ctrace'), walkthroughSize));
}

export const walkthroughPictures = {
  'media/walkthrough-steps': showSteps,
  'media/walkthrough-run': showSample,
  'media/walkthrough-own': showDeadlock,
  'media/walkthrough-why': showRace,
  'media/walkthrough-cluster': showClocks,
  'media/walkthrough-break': showTwoLeaders,
};
