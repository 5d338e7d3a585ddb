// The first frame of an exported page, while its worker has not answered yet.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { standalonePage } from '../../src/cli/output/htmlExport.ts';
import { viewElement } from '../../src/protocol/pageElements.ts';
import { chooseFromMenu } from '../support/pageMenus.ts';
import { byEffort } from '../support/thorough.ts';
import {
  createUiFixture,
  isNear,
  pixelRow,
  themeColor,
  timeoutMs,
  type UiFixture,
  waitForEntry,
  waitForPaint,
} from './support/openPage.ts';
import { release, sampleRun } from './support/openRunPage.ts';

let fixture: UiFixture;
let file: string;
/** The page in which a test has collapsed a row. */
let clicked: Page;
beforeAll(async () => {
  fixture = await createUiFixture();
  file = join(fixture.folder, 'sample.html');
  await writeFile(file, standalonePage('dist/timeline.html.br', sampleRun));
});
afterAll(() => fixture.stop());

/** Runs in the page. The worker gets no message until {@link release}. */
function holdWorker(): void {
  const released = new Promise((resolve) => document.addEventListener('release', resolve));
  // Behind the tracking of requests, so that the held ones count as pending.
  const native: Worker = Object.getPrototypeOf(Worker.prototype);
  const { postMessage } = native;
  native.postMessage = function (...parameters: unknown[]) {
    void released.then(() => Reflect.apply(postMessage, this, parameters));
  };
}

async function openHeld(options: BrowserContextOptions = {}): Promise<Page> {
  const { page } = await fixture.newPage(options);
  await page.addInitScript(holdWorker);
  await page.goto(pathToFileURL(file).href);
  await waitForEntry(page, 'timeline first frame');
  return page;
}

async function openChanged(change: (html: string) => string): Promise<Page> {
  const changed = join(fixture.folder, 'changed.html');
  await writeFile(changed, change(await readFile(file, 'utf8')));
  return (await fixture.openFile(changed)).page;
}

/** The middle of the row with this label, from the top of the timeline. */
async function middleOf(page: Page, name: string): Promise<number> {
  const row = (await page.getByRole('treeitem', { name }).first().boundingBox())!;
  return Math.round(row.y + row.height / 2 - (await page.locator('.timeline').boundingBox())!.y);
}

it.each(
  byEffort(
    [[700, 520]],
    [
      [760, 520],
      [1400, 860],
      [2600, 1700],
    ],
  ),
)('a window of %i × %i shows the same rows and slices before and after the worker answers', async (width, height) => {
  const page = await openHeld({ viewport: { width, height } });
  const fill = await themeColor(page, 'hue-2');
  const read = async () => {
    const pixels = await pixelRow(page, 0, await middleOf(page, 'reader 1'), 0, width);
    return {
      rows: await page.getByRole('treeitem').evaluateAll((rows) => rows.map((row) => [row.textContent, row.getBoundingClientRect().y])),
      firstSliceAt: pixels.findIndex((color) => isNear(color, fill)),
    };
  };
  const first = await read();
  await release(page);
  await waitForEntry(page, 'timeline sharp');
  await waitForPaint(page);
  const final = await read();
  expect(first.rows).toEqual(final.rows);
  expect(first.firstSliceAt).toBeGreaterThan(0);
  expect(Math.abs(first.firstSliceAt - final.firstSliceAt)).toBeLessThanOrEqual(1);
});

it('clicks and keys during the first frame act on what it shows', async () => {
  const page = await openHeld({ viewport: { width: 1400, height: 1300 }, permissions: ['clipboard-read', 'clipboard-write'] });
  clicked = page;
  const timeline = page.locator('.timeline');
  await timeline.click({ position: { x: (await timeline.boundingBox())!.width / 2, y: await middleOf(page, 'watchForChanges') } });
  await page.getByRole('treeitem', { name: 'crawlPage' }).first().locator('.twist').click();
  await page.keyboard.press('/');
  await page.keyboard.type('fetchPage');
  await release(page);
  await page.getByRole('option', { name: 'fetchPage' }).first().waitFor();
  await page.getByRole('treeitem', { name: 'crawlPage', expanded: false }).waitFor();
  await expect.poll(() => page.locator('[data-page=selection]').textContent(), { timeout: timeoutMs }).toContain('watchForChanges');
});

it('damaged first answers are ignored', async () => {
  const page = await openChanged((html) => html.replaceAll('{"overview":', '{"overview"'));
  await page.locator('[data-page=time] .bars').first().waitFor({ state: 'attached' });
  expect(await page.getByRole('treeitem', { name: 'reader 1' }).count()).toBeGreaterThan(0);
});

it('an error replaces the first frame if the trace of the page is cut off', async () => {
  const page = await openChanged((html) => html.slice(0, -5000));
  expect(await page.locator('[data-state=unreadable]').textContent()).toContain('The trace in this page is damaged');
});

it('a view that follows the trace is shown after the first frame', async () => {
  const page = clicked;
  await page.getByRole('combobox').fill('');
  await chooseFromMenu(page, 'Export…');
  await page.getByRole('button', { name: 'Copy link' }).click();
  const view = new URLSearchParams(new URL(await page.evaluate(() => navigator.clipboard.readText())).hash.slice(1)).get('view')!;
  const shared = await openChanged((html) => html + viewElement(view));
  await expect(shared.getByRole('treeitem', { name: 'crawlPage', expanded: false }).waitFor()).resolves.toBeUndefined();
});

it('shows the findings before the worker answers, and follows a click on one afterwards', async () => {
  const page = await openHeld();
  const finding = page.locator('li.finding').last();
  await finding.locator('.link').first().click();
  expect(await page.locator('[data-page=selection] .headline').count()).toBe(0);
  await release(page);
  await page.locator('[data-page=selection] .headline').waitFor({ state: 'attached' });
});
