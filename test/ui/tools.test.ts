// The tools of the timeline: measuring, notes, sharing and comparing.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { defaultRowOptions } from '../../src/layout/rows.ts';
import { openRun } from '../../src/viewmodel/openRun.ts';
import { chooseFromMenu } from '../support/pageMenus.ts';
import { createUiFixture, timeoutMs, type UiFixture, waitForPaint, windowText } from './support/openPage.ts';
import { openRunPage, smallRun } from './support/openRunPage.ts';

let fixture: UiFixture;
let page: Page;
beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page } = await fixture.openSample({ permissions: ['clipboard-read', 'clipboard-write'] }));
});
afterEach(async () => {
  for (const key of ['Escape', 'Escape', 'Escape']) await page.keyboard.press(key);
});
afterAll(() => fixture.stop());

const patient = { timeout: timeoutMs };
/** Its text stays when it disappears. */
const toast = (page: Page, hasText: string): Promise<void> => page.locator('.toast', { hasText }).waitFor({ state: 'attached' });
const notesOf = (page: Page): Promise<string[]> => page.locator('.notes li p').allTextContents();

async function selectFirstSlice(page: Page): Promise<void> {
  await page.locator('.timeline').press('0');
  await expect.poll(() => page.evaluate(() => performance.getEntriesByName('timeline first frame').length), patient).toBe(1);
  await page.locator('.timeline').press('ArrowDown');
  await page.locator('[data-page=selection]').waitFor();
}

async function writeNote(page: Page, text: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Note' }).fill(text);
  await page.keyboard.press('Enter');
}

it('M measures the selected item, and clicks near its ends snap to the same times', async () => {
  await selectFirstSlice(page);
  for (const key of ['m', 'm']) await page.keyboard.press(key);
  await toast(page, 'Measured 149 ms');
  const { x, width } = (await page.locator('.ruler').boundingBox())!;
  const row = (await page.locator('.labels .row', { hasText: 'crawler.ts' }).first().boundingBox())!;
  for (const key of ['Escape', 'Escape', 'm']) await page.keyboard.press(key);
  await toast(page, 'first point');
  await page.mouse.click(x + 5, row.y + row.height * 0.6);
  await toast(page, 'second point');
  await page.mouse.click(x + width - 6, row.y + row.height * 0.6);
  await toast(page, 'Measured');
  expect(await page.locator('.ruler').textContent()).toBe('149 ms');
});

it('Enter in a note does not also go to the source, which would replace the clipboard', async () => {
  await page.locator('.timeline').press('n');
  await page.locator('[data-page=selection] .page-heading [data-link=source]').waitFor();
  await page.keyboard.press('Shift+M');
  await page.evaluate(() => navigator.clipboard.writeText('mine'));
  await writeNote(page, '');
  await waitForPaint(page);
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('mine');
});

it('a note can be edited, deleted and restored, and leads to its item after the page was opened again', async () => {
  await selectFirstSlice(page);
  await page.keyboard.press('Shift+M');
  await writeNote(page, 'slow');
  await page.getByRole('button', { name: 'Edit note' }).click();
  await writeNote(page, 'slow on CI');
  await page.getByRole('button', { name: 'Delete note' }).click();
  expect(await notesOf(page)).toEqual([]);
  await page.keyboard.press('Control+z');
  await page.reload();
  await page.locator('.notes .link').click();
  await page.locator('[data-page=selection]').waitFor();
  await page.locator('.note-flags button', { hasText: 'slow on CI' }).waitFor();
});

it('a link and a saved file show another person the same window, selection, rows, filter, table, ruler and notes', async () => {
  const viewOf = async (shown: Page) => ({
    window: await windowText(shown),
    selection: await shown.locator('[data-page=selection] .headline').allTextContents(),
    rows: await shown.locator('.labels .name').allTextContents(),
    filter: await shown.getByRole('combobox').inputValue(),
    notes: await notesOf(shown),
    ruler: await shown.locator('.ruler:not([hidden])').allTextContents(),
    tableFilter: await shown.locator('.table-bar input').inputValue(),
    table: await shown.locator('.table-panel:not([hidden]) .table-body [data-column=name]').allTextContents(),
  });
  await selectFirstSlice(page);
  await page.locator('.labels [aria-expanded=true] .twist').first().click();
  await page.getByRole('combobox').fill('fetchPage');
  await page.getByRole('option').first().waitFor();
  for (const key of ['w', 'Shift+M']) await page.locator('.timeline').press(key);
  await writeNote(page, '</script><!-- 100% “slow”');
  await page.mouse.move(0, 0);
  for (const key of ['m', 'm']) await page.locator('.timeline').press(key);
  await toast(page, 'Measured');
  await page.keyboard.press('q');
  await page.getByRole('textbox', { name: 'Filter the table' }).fill('503');
  await expect.poll(async () => (await viewOf(page)).table[0], patient).toBe('GET /page/7');
  const share = async (name: string): Promise<void> => {
    await chooseFromMenu(page, 'Export…');
    await page.getByRole('button', { name }).click();
  };
  await share('Copy link');
  const [download] = await Promise.all([page.waitForEvent('download'), share('Save HTML file')]);
  const file = join(fixture.folder, download.suggestedFilename());
  await download.saveAs(file);
  const link = await page.evaluate(() => navigator.clipboard.readText());
  for (const other of [await fixture.openAddress(link), await fixture.openFile(file)]) {
    await expect.poll(() => viewOf(other.page), patient).toEqual(await viewOf(page));
    expect(other.pageErrors).toEqual([]);
  }
  await page.getByRole('button', { name: 'Close the table' }).click();
});

it('a link with an invalid view changes nothing, and says so', async () => {
  await page.locator('.timeline').press('Shift+E');
  await page.getByRole('button', { name: 'Copy link' }).click();
  await toast(page, 'Copied');
  const before = await windowText(page);
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto(link.replace(/(toNs%22%3A)[\d.]+/, '$11e308'));
  await toast(page, 'The shared view is damaged');
  await waitForPaint(page);
  expect(await windowText(page)).toBe(before);
});

it('Compare… reads another exported page, and reports a file that is no trace', async () => {
  await chooseFromMenu(page, 'Compare traces…');
  await page.locator('[type=file]').setInputFiles('package.json');
  await page.getByRole('heading', { name: 'This trace cannot be read' }).waitFor();
  await page.locator('[type=file]').setInputFiles(join(fixture.folder, 'sample.ctrace.html'));
  await page.getByRole('heading', { name: 'Both runs had the same events in the same order.' }).waitFor();
});

it('a restored tab shows its filter, its selected area and its two compared items', async () => {
  const { startedAt, numbering } = await openRun(smallRun, async () => {})().overview();
  const place = {
    window: { fromNs: 0, toNs: 1e9 },
    scrollTop: 0,
    following: false,
    rowOptions: { ...defaultRowOptions, filter: 'kind:task' },
  };
  const selected = {
    range: { fromNs: 1e8, toNs: 3e8, rows: null },
    reference: { kind: 'slice', index: 1 },
    selection: { kind: 'slice', index: 2 },
  } as const;
  const page = await openRunPage(fixture, smallRun, { savedView: { ...place, ...selected, startedAt, numbering, version: 2 } });
  await page.getByRole('button', { name: 'Stop comparing' }).waitFor();
  await page.locator('[data-page=area]', { hasText: '200 ms of all threads' }).waitFor({ state: 'attached' });
  expect(await page.getByRole('combobox').inputValue()).toBe('kind:task');
});
