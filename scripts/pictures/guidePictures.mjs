// The pictures of the how-tos: the first screen of each run, before any click.

import { recordGuide, recordTutorial } from './recordings.mjs';
import { openTimeline, takeScreenshot } from './timelinePage.mjs';

const size = { width: 1200, height: 460 };

function firstScreen(record) {
  return async (browser) => takeScreenshot(await openTimeline(browser, await record(), size));
}

export const guidePictures = {
  'docs/how-to/hang': firstScreen(() => recordGuide('hang', 'bank.mjs')),
  'docs/how-to/race': firstScreen(() => recordTutorial('send-each-request-twice', 'users.ctrace')),
  'docs/how-to/slow': firstScreen(() => recordGuide('slow', 'cart.mjs')),
  'docs/how-to/test': firstScreen(() => recordGuide('test', '--', process.execPath, '--test', 'cart.test.mjs')),
};
