// The swim-lanes on the page: the switch to the overview, folded time under the pointer, and clocks. For live runs, see live.test.ts.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { chooseFromMenu } from '../support/pageMenus.ts';
import { showOverview } from '../support/showOverview.ts';
import { storedPathOf } from '../support/storedRuleTraces.ts';
import { createUiFixture, type UiFixture, waitForPaint, windowText } from './support/openPage.ts';

let fixture: UiFixture;
let page: Page;
let pageErrors: readonly string[];
beforeAll(async () => {
  fixture = await createUiFixture();
  // One question to a worker, and its answer. The starts of both threads are folded.
  ({ page, pageErrors } = await fixture.openTrace(storedPathOf('chatty-messages/corrected.ts')));
});
beforeEach(() => press(page, 'Escape', 'Escape', '0'));
afterAll(() => fixture.stop());

const listener = "parentPort.on('message', …)";
const names = (view: Page) => view.locator('.labels .name').allTextContents();
const label = (hasText: string) => page.locator('.labels .row', { hasText });
const headline = () => page.locator('[data-page=selection] .headline:visible').allTextContents();
const picture = () =>
  page
    .locator('.timeline canvas')
    .first()
    .evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());

async function press(view: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    await view.locator('.timeline').press(key);
    await waitForPaint(view);
  }
}

async function click(x: number, y: number): Promise<void> {
  await page.mouse.click(x, y);
  await page.mouse.move(0, 0);
  await waitForPaint(page);
}

/** Puts the ruler on the selection, in the whole run. */
async function measure() {
  await waitForPaint(page);
  await press(page, '0', 'm', 'm');
  return (await page.locator('.ruler').boundingBox())!;
}

it('a small run opens as swim-lanes, and one action leads to the overview and back', async () => {
  const lanes = ['corrected.ts', 'top-level code', 'addUp', 'eval', listener];
  expect(await names(page)).toEqual(lanes);
  await showOverview(page);
  await waitForPaint(page);
  expect(await names(page)).toContain('Your functions');
  await press(page, 'h');
  expect(await names(page)).toEqual(lanes);
});

it('a click picks a call beyond the folds, where the ruler has shown it', async () => {
  await label(listener).click();
  const [{ x, width }, row] = [await measure(), (await label(listener).boundingBox())!];
  await press(page, 'Escape', 'Escape');
  expect(await headline()).toEqual([]);
  await click(x + width / 2, row.y + row.height / 2);
  expect(await headline()).toEqual([expect.stringContaining(listener)]);
});

it('a click picks the same arrow beyond the folds as the search', async () => {
  await page.getByRole('combobox').fill('kind:message');
  await page.getByRole('option').last().click();
  await page.getByRole('button', { name: 'Clear the filter' }).click();
  const [{ x, width }, found] = [await measure(), await headline()];
  const [from, to] = [(await label(listener).boundingBox())!, (await label('addUp').boundingBox())!];
  await press(page, 'Escape', 'Escape');
  // It goes up from bar to bar. Its middle is on the strip of the worker.
  const [fromY, toY] = [from.y + from.height / 6, to.y + (to.height * 5) / 6];
  await click(x + width * 0.75, fromY + (toY - fromY) * 0.75);
  expect(found).toHaveLength(1);
  expect(await headline()).toEqual(found);
});

it('a click unfolds a fold and Shift+F folds it again, while a duration stays true', async () => {
  await label(listener).click();
  const ruler = page.locator('.ruler');
  const [folded, duration] = [await measure(), await ruler.textContent()];
  const lanes = (await page.locator('.timeline').boundingBox())!;
  await click(lanes.x + lanes.width * 0.09, lanes.y + lanes.height - 20);
  expect((await ruler.boundingBox())!.x).toBeGreaterThan(folded.x);
  expect(await ruler.textContent()).toBe(duration);
  await press(page, 'Shift+F');
  expect(await ruler.boundingBox()).toEqual(folded);
});

it('a move that changes nothing in folded time is no step for undo', async () => {
  await label(listener).click();
  await press(page, 's', 'a', 'd');
  expect(await headline()).toHaveLength(1);
  await press(page, 'ControlOrMeta+z');
  expect(await headline()).toEqual([]);
});

it('Clocks writes into the picture, and Shift+V takes that back', async () => {
  const before = await picture();
  await chooseFromMenu(page, 'vector clock');
  await waitForPaint(page);
  expect((await picture()) === before).toBe(false);
  await press(page, 'Shift+V');
  expect((await picture()) === before).toBe(true);
  expect(pageErrors).toEqual([]);
});

it('a selected area of a large run has its own swim-lanes, and undo leaves them', async () => {
  const { page: large } = await fixture.openSample({ viewport: { width: 1400, height: 1300 } });
  const before = [await names(large), await windowText(large)];
  const lanes = (await large.locator('.timeline').boundingBox())!;
  const row = (await large.locator('.labels .row', { hasText: 'fetchPage' }).first().boundingBox())!;
  await large.mouse.move(lanes.x + lanes.width * 0.5, row.y + 3);
  await large.mouse.down();
  await large.mouse.move(lanes.x + lanes.width * 0.6, row.y + 6, { steps: 2 });
  await large.mouse.up();
  await large.locator('.views').getByRole('button', { name: 'Lanes' }).click();
  await waitForPaint(large);
  const calls = await large.locator('.swim-lanes .labels [data-kind=tasks] .name').allTextContents();
  expect(new Set(calls.map((name) => name.split(/\W/)[0]))).toEqual(new Set(['fetchPage']));
  expect(await windowText(large)).not.toBe(before[1]);
  await press(large, 'ControlOrMeta+z');
  expect([await names(large), await windowText(large)]).toEqual(before);
});
