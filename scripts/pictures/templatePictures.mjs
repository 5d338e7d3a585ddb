// The picture of each template: the messages or the threads of its example, during the story in its README.

import { openDetails } from '../../test/support/openDetails.ts';
import { chooseAxis } from '../../test/support/pageMenus.ts';
import { recordTemplate } from './recordings.mjs';
import { openMessages, openTimeline, pressKeys, takeScreenshot } from './timelinePage.mjs';

const threadRows = '.row[data-kind=thread]';
const marks = ({ mark }) => mark === 'performance.mark';
const callsOf = (name) => (item) => item.type === 'task' && item.name === name;

/** A picture of the timeline shows all rows down to the last one that the selector `rows` matches. */
const timelines = {
  fetch: { zoomTo: callsOf('fetchFromThreeOrigins'), rows: `${threadRows}:has-text("origin")` },
  threads: { zoomTo: marks },
};

/** A picture of the Messages view shows the whole run in real time, or the first event that has the words `find`. */
const diagrams = {
  actors: { nodes: 5, find: "card can't be read" },
  agreement: { nodes: 4 },
  cloud: { nodes: 4, select: 'fences' },
  messages: { nodes: 5 },
  raft: { nodes: 6, find: 'candidate · term 2' },
  rpc: { nodes: 3, find: 'retry' },
};

const width = 1200;

async function showThreads(browser, name) {
  const { zoomTo, rows = threadRows } = timelines[name];
  const page = await openTimeline(browser, recordTemplate(name), { width, height: 1100, zoomTo });
  await pressKeys(page, 'v');
  const { y } = await page.locator('.axis').boundingBox();
  const bottoms = await page.locator(rows).evaluateAll((all) => all.map((row) => row.getBoundingClientRect().bottom));
  return takeScreenshot(page, { clip: { x: 0, y, width, height: Math.max(...bottoms) - y } });
}

async function showMessages(browser, name) {
  const { nodes, find, select = find } = diagrams[name];
  const page = await openMessages(browser, recordTemplate(name), { width: 1500, height: 200 + 85 * nodes });
  if (select !== undefined) await findEvent(page, select);
  if (find === undefined) {
    await chooseAxis(page, 'Time');
    await page.locator('.diagram').press('0', { delay: 300 });
  }
  return takeScreenshot(page);
}

async function findEvent(page, words) {
  await page.getByRole('searchbox').fill(words);
  await page.keyboard.press('Enter');
  await page.locator('.order-counts').waitFor({ state: 'attached' });
}

export const templatePictures = Object.fromEntries([
  ...Object.keys(timelines).map((name) => [name, (browser) => showThreads(browser, name)]),
  ...Object.keys(diagrams).map((name) => [name, (browser) => showMessages(browser, name)]),
]);

/** The picture of the Messages view in the manual. */
export async function raftElection(browser) {
  const page = await openMessages(browser, recordTemplate('raft'), { width: 1400, height: 800 });
  await findEvent(page, 'candidate · term 2');
  await openDetails(page, 'messages');
  return takeScreenshot(page);
}
