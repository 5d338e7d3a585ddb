// The pictures of the how-tos: the first screen of each run, before any click.

import { recordGuide, recordTutorial } from './recordings.mjs';
import { openTimeline, takeScreenshot } from './timelinePage.mjs';

function firstScreen(record, height = 260) {
  return async (browser) => takeScreenshot(await openTimeline(browser, await record(), { width: 1200, height }));
}

export const guidePictures = {
  'docs/how-to/hang': firstScreen(() => recordGuide('hang', 'bank.mjs')),
  'docs/how-to/race': firstScreen(() => recordTutorial('send-each-request-twice', 'users.ctrace')),
  'docs/how-to/slow': firstScreen(() => recordGuide('slow', 'cart.mjs'), 380),
  'docs/how-to/test': firstScreen(() => recordGuide('test', '--', process.execPath, '--test', 'cart.test.mjs')),
};
