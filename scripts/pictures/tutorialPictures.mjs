// The pictures of the tutorials in the browser, from the programs and commands in their Markdown.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { recordTutorial, stepsOfTutorial } from './recordings.mjs';
import { openMessages, openTimeline, pressKeys, takeScreenshot } from './timelinePage.mjs';

/** Writes the files of a tutorial as they are before its changes. */
export function saveFiles(tutorial, folder) {
  mkdirSync(folder);
  for (const { kind, file, text } of stepsOfTutorial(tutorial)) if (kind === 'save') writeFileSync(join(folder, file), text);
}

async function showDeadlock(browser) {
  const page = await openTimeline(browser, await recordTutorial('fix-a-server', 'hang.ctrace'), { width: 1280, height: 640 });
  await pressKeys(page, 'n');
  return takeScreenshot(page);
}

async function showElection(browser) {
  const page = await openMessages(browser, await recordTutorial('watch-an-election', 'first.ctrace'), { width: 1440, height: 480 });
  return takeScreenshot(page);
}

async function showBrokenElection(browser) {
  const page = await openMessages(browser, await recordTutorial('watch-an-election', 'broken-failing.ctrace'), {
    width: 1440,
    height: 480,
  });
  return takeScreenshot(page);
}

async function showFlow(browser) {
  const page = await openTimeline(browser, await recordTutorial('follow-an-order', 'shop.ctrace'), { width: 1280, height: 480 });
  await page
    .getByRole('button', { name: /^Expand POST/ })
    .last()
    .click();
  await page.getByRole('treeitem', { name: /sendMail/ }).waitFor();
  return takeScreenshot(page);
}

export const tutorialPictures = {
  'docs/guides/flow': showFlow,
  'docs/tutorials/flow': showFlow,
  'docs/guides/broken': showBrokenElection,
  'docs/guides/cluster': showElection,
  'docs/tutorials/broken': showBrokenElection,
  'docs/tutorials/deadlock': showDeadlock,
  'docs/tutorials/election': showElection,
};
