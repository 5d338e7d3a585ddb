// The table of requests, the own lanes of one, and the context menu.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { activityCode, spanCode } from '../../src/model/codes.ts';
import { RecordBytes } from '../support/fuzz/recordFormat.ts';
import { endedManifest, threadRecord, traceBytes } from '../support/fuzz/traceBytes.ts';
import { createUiFixture, type UiFixture, waitForPaint, windowText } from './support/openPage.ts';

let fixture: UiFixture;
let page: Page;
let pageErrors: readonly string[];
beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page, pageErrors } = await fixture.openSample());
});
afterAll(() => fixture.stop());

const lanes = (): Promise<string[]> => page.locator('.labels [role=treeitem] .name').allTextContents();
const names = (): Promise<string[]> => page.locator('.table-body [data-column=name]').allTextContents();
const ownLanes = (id: number): string[] => [`GET /page/${id}`, `answer #${id}`, `renderPage #${id}`, 'crawler.ts', 'api.ts'];

it('the keys lead through the table to the lanes of a request, and Escape leads back to the earlier rows and range', async () => {
  const before = [await lanes(), await windowText(page)];
  await page.getByRole('button', { name: /^\d+ requests$/ }).click();
  await expect.poll(names).toContain('GET /page/1');
  expect(await page.locator('.table-bar [aria-pressed=true]').allInnerTexts()).toEqual(['33 requests']);
  await page.keyboard.press('End');
  await expect.poll(names).not.toContain('GET /page/1');
  for (const key of ['Home', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expect.poll(lanes).toEqual(ownLanes(2));
  await page.keyboard.press('ArrowDown');
  await expect.poll(lanes).toEqual(ownLanes(3));
  expect(await windowText(page)).not.toBe(before[1]);
  await page.keyboard.press('Escape');
  await page.keyboard.press('q');
  await expect.poll(async () => [await lanes(), await windowText(page)]).toEqual(before);
});

it('the table is filtered and sorted', async () => {
  await page.keyboard.press('q');
  await page.getByRole('textbox', { name: 'Filter the table' }).fill('503');
  await expect.poll(async () => (await names()).slice(0, 2)).toEqual(['GET /page/7', 'GET /page/20']);
  await page.getByRole('button', { name: 'Start' }).click();
  await expect.poll(async () => (await names()).slice(-2)).toEqual(['GET /page/20', 'GET /page/7']);
});

it('a name that does not fit keeps its end', async () => {
  const overflowPx = await page
    .locator('.table-body [data-column=name]')
    .first()
    .evaluate((cell) => {
      cell.style.width = '60px';
      return cell.scrollWidth - cell.clientWidth;
    });
  expect(overflowPx).toBe(0);
});

it('a search for a path leads to the lanes of its request, and the menu of a bar leads back', async () => {
  await page.getByRole('combobox').fill('page/4');
  await page.getByRole('option', { name: /^GET \/page\/4\s*request/ }).click();
  await expect.poll(lanes).toEqual(ownLanes(4));
  await waitForPaint(page);
  const [row, canvas] = [
    await page.getByRole('treeitem', { name: 'renderPage' }).boundingBox(),
    await page.locator('.timeline').boundingBox(),
  ];
  const [x, y] = [canvas!.x + canvas!.width / 2, row!.y + row!.height / 2];
  // The bars arrive after the rows.
  await expect.poll(() => page.mouse.move(x, y).then(() => page.locator('.timeline.over').count())).toBe(1);
  await page.mouse.click(x, y, { button: 'right' });
  await page.getByRole('menuitem', { name: 'All lanes' }).click();
  await expect.poll(lanes).toContain('reader 1');
  await page.locator('.timeline').press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Show only GET /page/4' }).press('Enter');
  await expect.poll(lanes).toEqual(ownLanes(4));
  expect(pageErrors).toEqual([]);
});

it('a table of 3,000 rows builds only the visible ones', async () => {
  const records = new RecordBytes().add(threadRecord({}));
  for (let id = 1; id <= 3000; id++) {
    const name = `GET /${id % 20}`;
    records.add(['activityStart', 1000, id, spanCode.request, name]);
    records.add(['activityEnd', 1000 + (id % 997), id, spanCode.request, name, 0, activityCode.succeeded, '', 0]);
  }
  const file = join(fixture.folder, 'many.ctrace');
  writeFileSync(file, traceBytes([records.add(['end', 1, 0, 0])], endedManifest));
  const { page: many } = await fixture.openTrace(file);
  await many.getByRole('button', { name: '3,000 requests' }).click();
  await many.locator('.table-body [aria-rowindex="2"]').getByText('GET /1').waitFor();
  expect(await many.locator('.table-body [role=row]').count()).toBeLessThan(100);
  await many.keyboard.press('End');
  await many.locator('.table-body [aria-rowindex="3001"]').getByText('GET /0').waitFor();
  expect(await many.locator('.table-body [role=row]').count()).toBeLessThan(100);
});
