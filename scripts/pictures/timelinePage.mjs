// Opens the timeline of a trace in the browser, operates it and takes its screenshot.

import { appendFileSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { defaultRowOptions } from '../../src/layout/rows.ts';
import { viewElement } from '../../src/protocol/pageElements.ts';
import { exportTrace } from './recordings.mjs';

const paintMs = 1500;

/** @param zoomTo - chooses the tasks and events to zoom to, among the objects of the NDJSON export */
export async function openTimeline(browser, trace, { width, height, zoomTo }) {
  const file = exportTrace(trace, 'html');
  if (zoomTo !== undefined) appendFileSync(file, viewElement(JSON.stringify(viewOf(trace, zoomTo))));
  const page = await browser.newPage({
    viewport: { width, height },
    colorScheme: 'dark',
    reducedMotion: 'reduce',
  });
  await page.goto(pathToFileURL(file).href);
  await page.locator('[data-page=run] section').first().waitFor({ state: 'attached' });
  // A run whose processes talk to each other opens with the Messages view.
  if (await page.locator('.messages').isVisible()) await page.keyboard.press('t');
  await page.locator('.timeline').waitFor();
  return page;
}

/** For a run that opens with the Messages view. */
export async function openMessages(browser, trace, viewport) {
  const page = await browser.newPage({ viewport, colorScheme: 'dark', reducedMotion: 'reduce' });
  await page.goto(pathToFileURL(exportTrace(trace, 'html')).href);
  await page.locator('.message-names').last().waitFor({ state: 'attached' });
  return page;
}

function viewOf(trace, isShown) {
  const lines = readFileSync(exportTrace(trace, 'ndjson'), 'utf8').trim().split('\n');
  const [{ startedAt }, ...items] = lines.map((line) => JSON.parse(line));
  const times = items.filter(isShown).flatMap((item) => item.timeNs ?? [item.createdNs, item.settledNs]);
  if (times.length === 0) throw new Error(`${trace} does not contain what its picture should show.`);
  const [first, last] = [Math.min(...times), Math.max(...times)];
  // The label of a mark is to its right.
  const window = { fromNs: first - (last - first) * 0.04, toNs: last + (last - first) * 0.13 };
  const rows = { options: defaultRowOptions, lanes: [] };
  return { startedAt, loadedNs: 0, window, rows, scrollTop: 0, range: null, areaRows: null, selection: null, reference: null, notes: [] };
}

/** Selects a match of `query` and zooms to it. `timeline` is a page, or a frame of the editor. */
export async function selectMatch(timeline, query, ordinal) {
  await timeline.getByRole('combobox').fill(query);
  await timeline.getByRole('option').nth(ordinal).click();
  await timeline.getByRole('tab', { name: 'Selection' }).click();
  await timeline.getByRole('button', { name: 'Clear the filter' }).click();
  await pressKeys(timeline, 'f', 's', 's');
}

export async function pressKeys(timeline, ...keys) {
  for (const key of keys) await timeline.locator('.timeline').press(key, { delay: 300 });
}

/** Without hover cards and focus rings. */
export async function takeScreenshot(page, options) {
  await page.mouse.move(0, 0);
  for (const frame of page.frames()) await frame.evaluate(() => document.activeElement?.blur());
  await page.waitForTimeout(paintMs);
  return page.screenshot(options);
}
