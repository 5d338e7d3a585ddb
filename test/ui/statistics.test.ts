// The pages of a function and of an area, search and filter, and the statistics.

import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { createUiFixture, isNear, pixelRow, themeColor, timeoutMs, type UiFixture } from './support/openPage.ts';

let fixture: UiFixture;
let page: Page;
let pageErrors: readonly string[];

beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page, pageErrors } = await fixture.openSample({ viewport: { width: 1400, height: 1100 } }));
});
afterEach(async () => {
  await page.getByRole('combobox').fill('');
  await page.locator('.timeline').press('Escape');
  await page.keyboard.press('Home');
  expect(pageErrors).toEqual([]);
});
afterAll(() => fixture.stop());

const eventually = <Value>(read: () => Promise<Value>) => expect.poll(read, { timeout: timeoutMs });
const label = (name: string) => page.locator('.labels').getByText(name, { exact: true }).first();
const areaTitle = () => page.locator('[data-page=area] .headline').textContent();

async function middleOf(name: string): Promise<number> {
  const [row, timeline] = [await label(name).boundingBox(), await page.locator('.timeline').boundingBox()];
  return Math.round(row!.y + row!.height / 2 - timeline!.y);
}

async function countPixels(layer: 0 | 1, name: string, variable: string): Promise<number> {
  const color = await themeColor(page, variable);
  return (await pixelRow(page, layer, await middleOf(name), 0, 900)).filter((pixel) => isNear(pixel, color)).length;
}

it('the figures of one function are gone before the title of the next one appears', async () => {
  await label('fetchPage').click();
  await page.getByRole('toolbar', { name: 'Duration' }).waitFor();
  const left = await label('crawlPage').evaluate((next: HTMLElement) => {
    next.click();
    return document.querySelectorAll('[data-page=selection] .loaded-part > *').length;
  });
  expect(left).toBe(0);
});

it('a bar of a function’s histogram filters by its durations, also by keyboard, until it is pressed again', async () => {
  await label('fetchPage').click();
  const bars = page.getByRole('toolbar', { name: 'Duration' }).getByRole('button');
  await bars.first().press('End');
  await page.keyboard.press('Enter');
  await eventually(() => bars.last().getAttribute('aria-pressed')).toBe('true');
  expect(await page.getByRole('combobox').inputValue()).toMatch(/^lane:fetchPage\S* >= .+ < /);
  expect(await bars.last().getAttribute('aria-label')).toContain(`: ${await page.locator('.search .count').textContent()}`);
  await page.keyboard.press('Enter');
  await eventually(() => page.getByRole('combobox').inputValue()).toBe('');
});

it('a filter dims everything but its matches, and can hide the other rows until it is cleared or one of them is selected', async () => {
  await page.getByRole('combobox').fill('watchForChanges');
  await eventually(() => countPixels(0, 'main', 'hue-0')).toBe(0);
  await page.getByRole('combobox').fill('kind:task main');
  await eventually(() => countPixels(0, 'main', 'hue-0')).toBeGreaterThan(5);
  await page.getByRole('button', { name: 'Hide rows without matches' }).click();
  await label('fetchPage').waitFor({ state: 'hidden' });
  await page.getByRole('button', { name: 'Clear the filter' }).click();
  await label('fetchPage').waitFor();
  await page.getByRole('combobox').fill('fetchPage');
  await label('watchForChanges').waitFor({ state: 'hidden' });
  await page
    .getByRole('button', { name: /watchForChanges never settled/ })
    .last()
    .press('Enter');
  await label('watchForChanges').waitFor();
});

it('search counts its matches, Enter selects the next one, and Escape clears the selection and then the filter', async () => {
  const field = page.getByRole('combobox');
  await field.fill('nothing of this name');
  await page.getByText('No results found for “nothing of this name”.').waitFor();
  await field.fill('crawler.ts:35 kind:wait');
  for (const count of ['1 of 2', '2 of 2']) {
    await field.press('Enter');
    await eventually(() => page.locator('.search .count').textContent()).toBe(count);
  }
  await page.locator('[data-page=selection]').waitFor();
  await page.locator('.timeline').press('Escape');
  expect(await field.inputValue()).not.toBe('');
  await page.keyboard.press('Escape');
  expect(await field.inputValue()).toBe('');
});

it('a drag selects an area, which is outlined on its rows only', async () => {
  const { x, y } = (await page.locator('.timeline').boundingBox())!;
  await page.mouse.move(x + 400, y + (await middleOf('crawlPage')));
  await page.mouse.down();
  await page.mouse.move(x + 600, y + (await middleOf('fetchPage')), { steps: 2 });
  await page.mouse.up();
  await page.mouse.move(0, 0);
  await eventually(areaTitle).toMatch(/ms of crawlPage, fetchPage$/);
  await eventually(() => countPixels(1, 'fetchPage', 'accent')).toBeGreaterThan(190);
  expect(await countPixels(1, 'main', 'accent')).toBeLessThan(5);
});

it('keys select and resize an area, and its statistics follow', async () => {
  await label('crawlPage').click();
  await page.locator('[data-page=selection] .histogram').waitFor();
  await page.locator('.timeline').press('r');
  await page.locator('[data-page=area]').getByText('Statistics').click();
  const functions = async () => (await page.getByRole('region', { name: 'Functions' }).getByRole('rowheader').allTextContents()).sort();
  await eventually(functions).toEqual(['crawlPage']);
  await page.locator('.timeline').press('Shift+ArrowDown');
  await eventually(functions).toEqual(['crawlPage', 'fetchPage']);
  const before = await areaTitle();
  await page.keyboard.press('Shift+ArrowLeft');
  await eventually(areaTitle).not.toBe(before);
});

it('the statistics of the run are drawn when they are opened, and a bar selects an example', async () => {
  const latency = page.locator('[data-page=time] [aria-label="Message latency"]');
  expect(await latency.count()).toBe(0);
  await page.getByRole('tab', { name: 'Time' }).click();
  await page.locator('[data-page=time]').getByText('Statistics').click();
  const countOpaque = (canvas: HTMLCanvasElement): number =>
    canvas
      .getContext('2d')!
      .getImageData(0, 0, canvas.width, canvas.height)
      .data.filter((value, at) => at % 4 === 3 && value === 255).length;
  await eventually(() => latency.locator('canvas').evaluate(countOpaque)).toBeGreaterThan(2000);
  await latency.getByRole('button').last().click();
  await page.locator('[data-page=selection]').waitFor();
});

it('the list of results says how many it omits, and selects one by arrow keys or by click', async () => {
  const selected = () => page.locator('[data-page=selection] .headline').allTextContents();
  await page.getByRole('combobox').fill('kind:task');
  await page.getByText(/^Showing the first 50 of/).waitFor();
  await page.getByRole('combobox').fill('kind:task fetchPage');
  await page.getByText(/^Showing the first 50 of/).waitFor({ state: 'hidden' });
  await page.getByRole('option', { name: 'fetchPage #3 call' }).click();
  await eventually(selected).toEqual(['fetchPage #3']);
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowUp', 'Enter']) await page.keyboard.press(key);
  await eventually(selected).toEqual(['fetchPage #4']);
});

it('a link restores an area with its rows', async () => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await label('crawlPage').click();
  await page.locator('[data-page=selection]').waitFor();
  for (const key of ['r', 'Shift+ArrowDown', 'Shift+E']) await page.locator('.timeline').press(key);
  await page.getByRole('button', { name: 'Copy link' }).click();
  await eventually(areaTitle).toMatch(/of crawlPage, fetchPage$/);
  const title = await areaTitle();
  await page.locator('.timeline').press('Escape');
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await eventually(areaTitle).toBe(title);
});
