// The swim-lanes in logical time on the page: stepping, the panel of a step, and the lanes of a race.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { chooseAxis } from '../support/pageMenus.ts';
import { storedPathOf } from '../support/storedRuleTraces.ts';
import { createUiFixture, type UiFixture, waitForPaint } from './support/openPage.ts';

let fixture: UiFixture;
let page: Page;
let pageErrors: readonly string[];
beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page, pageErrors } = await fixture.openTrace(storedPathOf('read-await-write/example.ts')));
  await page.locator('.finding-number').first().waitFor();
});
beforeEach(() => press('Escape', 'Escape', '0'));
afterAll(() => fixture.stop());

const isLogical = () => page.locator('.corner [data-axis=logical]').getAttribute('aria-pressed');
const title = () => page.locator('.step-heading h2').allTextContents();
const names = () => page.locator('.labels .name').allTextContents();

async function press(...keys) {
  for (const key of keys) {
    await page.locator('.timeline').press(key);
    await waitForPaint(page);
  }
}

it('the run opens in logical time, and real time has the same rows and selection', async () => {
  await press('ArrowRight', 'ArrowRight');
  const state = async () => [await names(), await page.locator('[data-page=selection] .headline').textContent()];
  const before = await state();
  expect(await isLogical()).toBe('true');
  await press('Shift+R');
  expect([await isLogical(), await title(), await state()]).toEqual(['false', [], before]);
  await press('Shift+R');
  expect(await title()).toEqual([expect.stringMatching(/^Step 2 of/)]);
});

it('the arrows take steps after a click on Steps', async () => {
  await chooseAxis(page, 'Steps');
  await page.keyboard.press('ArrowRight');
  await waitForPaint(page);
  expect(await title()).toEqual([expect.stringMatching(/^Step 1 of/)]);
});

it('the keys go through all steps, and the panel has the waits and the output so far', async () => {
  await press('ArrowRight', 'ArrowRight');
  expect(await page.locator('.step-state').innerText()).toMatch(/script.*Waiting.*await/s);
  expect(await page.locator('.step-state pre').count()).toBe(0);
  const count = Number((await title())[0].split(' ').at(-1));
  await press(...Array(count - 2).fill('ArrowRight'));
  expect([await title(), await page.locator('.step-state pre').count()]).toEqual([[`Step ${count} of ${count}`], 1]);
  await page.getByRole('button', { name: 'Previous step' }).click();
  await page.getByText(`Step ${count - 1} of ${count}`, { exact: true }).waitFor();
});

it('a click picks the step where the ruler has shown it, and playing goes on from there', async () => {
  await press('ArrowRight', 'ArrowRight', 'm', 'm');
  const { x, width } = await page.locator('.ruler').boundingBox();
  const row = await page.locator('.labels .row').nth(2).boundingBox();
  await press('Escape', 'Escape');
  await page.mouse.click(x + width / 2, row.y + row.height / 2);
  await page.getByText(/^Step 2 of \d+$/).waitFor();
  await press('Shift+P', 'Shift+P');
  expect(Number((await title())[0].split(' ')[1])).toBeGreaterThan(2);
});

it('a race has the lanes of its calls, which the dialog exports, and Escape leads back', async () => {
  const all = await names();
  await press('n');
  expect(await names()).toEqual(all.filter((name) => name !== 'top-level code'));
  await press('Shift+E');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'SVG' }).click()]);
  expect(
    readFileSync(await download.path(), 'utf8')
      .match(/(?<=>)(reads|writes)/g)
      .sort(),
  ).toEqual(['reads', 'reads', 'writes', 'writes']);
  await press('Escape');
  expect([await names(), pageErrors]).toEqual([all, []]);
});
