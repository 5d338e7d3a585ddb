// The picture of each template: the threads of its example, during the story that its README tells.

import { recordTemplate } from './recordings.mjs';
import { openTimeline, pressKeys, takeScreenshot } from './timelinePage.mjs';

const marks = ({ mark }) => mark === 'performance.mark';
const callsOf = (name) => (item) => item.type === 'task' && item.name === name;

/** A picture shows the threads, or all rows down to `lastRow`. */
const subjects = {
  actors: { zoomTo: marks },
  agreement: { zoomTo: marks },
  cloud: { zoomTo: marks },
  fetch: { zoomTo: callsOf('fetchFromThreeOrigins') },
  messages: { zoomTo: marks },
  raft: { zoomTo: marks },
  rpc: { zoomTo: callsOf('placeOrder'), lastRow: 'placeOrder' },
  threads: { zoomTo: marks },
};

const width = 1200;

async function showThreads(browser, name) {
  const { zoomTo, lastRow } = subjects[name];
  const page = await openTimeline(browser, recordTemplate(name), { width, height: 1100, zoomTo });
  await pressKeys(page, 'v', 'i');
  const { y } = await page.locator('.axis').boundingBox();
  const rows = lastRow === undefined ? page.locator('.row[data-kind=thread]') : page.locator('.row', { hasText: lastRow });
  const bottoms = await rows.evaluateAll((all) => all.map((row) => row.getBoundingClientRect().bottom));
  return takeScreenshot(page, { clip: { x: 0, y, width, height: Math.max(...bottoms) - y } });
}

export const templatePictures = Object.fromEntries(Object.keys(subjects).map((name) => [name, (browser) => showThreads(browser, name)]));
