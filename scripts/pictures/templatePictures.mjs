// The picture of each template: the threads of its example, during the story in its README.

import { recordTemplate } from './recordings.mjs';
import { openMessages, openTimeline, pressKeys, takeScreenshot } from './timelinePage.mjs';

const threadRows = '.row[data-kind=thread]';
const marks = ({ mark }) => mark === 'performance.mark';
const callsOf = (name) => (item) => item.type === 'task' && item.name === name;

/** A picture shows all rows down to the last one that the selector `rows` matches. */
const subjects = {
  actors: { zoomTo: marks },
  agreement: { zoomTo: marks },
  cloud: { zoomTo: marks },
  fetch: { zoomTo: callsOf('fetchFromThreeOrigins'), rows: `${threadRows}:has-text("origin")` },
  messages: { zoomTo: marks },
  raft: { zoomTo: marks },
  rpc: { zoomTo: callsOf('placeOrder'), rows: '.row:has-text("placeOrder")' },
  threads: { zoomTo: marks },
};

const width = 1200;

async function showThreads(browser, name) {
  const { zoomTo, rows = threadRows } = subjects[name];
  const page = await openTimeline(browser, recordTemplate(name), { width, height: 1100, zoomTo });
  await pressKeys(page, 'v');
  const { y } = await page.locator('.axis').boundingBox();
  const bottoms = await page.locator(rows).evaluateAll((all) => all.map((row) => row.getBoundingClientRect().bottom));
  return takeScreenshot(page, { clip: { x: 0, y, width, height: Math.max(...bottoms) - y } });
}

export const templatePictures = Object.fromEntries(Object.keys(subjects).map((name) => [name, (browser) => showThreads(browser, name)]));

/** The picture of docs/nodes.md. */
export async function election(browser) {
  const page = await openMessages(browser, recordTemplate('raft'), { width: 1400, height: 680 });
  await page.locator('.diagram-tools input').fill('leader · term 2');
  await page.keyboard.press('Enter');
  return takeScreenshot(page);
}
