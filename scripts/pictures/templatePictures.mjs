// The picture of each template: the threads of its example, during the story that its README tells.

import { recordTemplate } from './recordings.mjs';
import { openTimeline, pressKeys, takeScreenshot } from './timelinePage.mjs';

const marks = ({ mark }) => mark === 'performance.mark';
const callsOf = (name) => (item) => item.type === 'task' && item.name === name;

/** What each picture zooms to. */
const subjects = {
  actors: callsOf('buy'),
  agreement: marks,
  cloud: marks,
  fetch: callsOf('fetchFromThreeOrigins'),
  messages: marks,
  raft: marks,
  rpc: callsOf('placeOrder'),
  threads: marks,
};

const width = 1200;

async function showThreads(browser, name) {
  const page = await openTimeline(browser, recordTemplate(name), { width, height: 1100, zoomTo: subjects[name] });
  await pressKeys(page, 'v', 'i');
  const { y } = await page.locator('.axis').boundingBox();
  const end = await page.locator('.labels .row', { hasText: 'Your functions' }).boundingBox();
  return takeScreenshot(page, { clip: { x: 0, y, width, height: end.y - y } });
}

export const templatePictures = Object.fromEntries(Object.keys(subjects).map((name) => [name, (browser) => showThreads(browser, name)]));
