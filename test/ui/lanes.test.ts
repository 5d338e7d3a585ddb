// The rows of the sample: their labels, their colors, collapsing and pinning.

import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { type Color, createUiFixture, isNear, pixelRow, themeColor, timeoutMs, type UiFixture } from './support/openPage.ts';

let page: Page;
const poll = <Value>(read: () => Promise<Value>) => expect.poll(read, { timeout: timeoutMs });
const item = (name: string): Locator =>
  page.locator('.labels [role=treeitem]', { has: page.locator('.name', { hasText: new RegExp(`^${name}$`) }) }).first();

/** The x of the pixels along the middle of a row that have a strength of a hue. */
async function findPixels(name: string, hue: number, strength?: 'calling' | 'waiting'): Promise<number[]> {
  const [row, timeline] = [(await item(name).boundingBox())!, (await page.locator('.timeline').boundingBox())!];
  const [fill, background] = [await themeColor(page, `hue-${hue}`), await themeColor(page, 'background')];
  const percent = await page.evaluate((name) => getComputedStyle(document.body).getPropertyValue(`--tc-${name}`), strength);
  const mix = (at: number): number => background[at] + ((fill[at] - background[at]) * Number.parseFloat(percent || '100')) / 100;
  const color: Color = [mix(0), mix(1), mix(2)];
  const pixels = await pixelRow(page, 0, Math.round(row.y - timeline.y + row.height / 2), 0, Math.floor(timeline.width));
  return pixels.flatMap((pixel, x) => (isNear(pixel, color, 3) ? [x] : []));
}

const countPixels = async (...query: Parameters<typeof findPixels>): Promise<number> => (await findPixels(...query)).length;

describe('lanes', () => {
  let fixture: UiFixture;
  beforeAll(async () => {
    fixture = await createUiFixture();
    ({ page } = await fixture.openSample({ viewport: { width: 1400, height: 1300 } }));
    await page.getByRole('button', { name: 'Close the details' }).click();
  });
  afterEach(async () => {
    await page.setViewportSize({ width: 1400, height: 1300 });
    await page.getByRole('combobox').fill('');
    for (const key of ['Escape', '0']) await page.locator('.timeline').press(key);
    await page.locator('.lanes').evaluate((lanes) => lanes.scrollTo(0, 0));
  });
  afterAll(() => fixture.stop());

  it('running, calling and waiting have three strengths of one hue, and many calls are a chart', async () => {
    for (const strength of [undefined, 'calling', 'waiting'] as const)
      await poll(() => countPixels('main', 0, strength)).toBeGreaterThan(30);
    await page.getByRole('button', { name: 'Expand Node and libraries' }).first().click();
    await poll(() => countPixels('promise callback', 6, 'waiting')).toBeGreaterThan(30);
    await page.getByRole('button', { name: 'Show promise callback on tracks' }).click();
    await poll(async () => (await item('promise callback').boundingBox())?.height).toBeGreaterThan(60);
    await page.getByRole('button', { name: 'Collapse Node and libraries' }).first().click();
  });

  it('ArrowLeft collapses the focused function and keeps the focus', async () => {
    await item('crawl').press('ArrowDown');
    await page.keyboard.press('ArrowLeft');
    await item('fetchPage').waitFor({ state: 'detached' });
    expect(await page.locator(':focus').textContent()).toBe('crawlPage +4 functions');
    expect(await page.locator(':focus').getAttribute('aria-expanded')).toBe('false');
    await page.keyboard.press('ArrowRight');
    await item('fetchPage').waitFor();
  });

  it('a click selects a function, and zooming to it dims the functions that ran at other times', async () => {
    await item('ReaderPool.close').locator('.name').click();
    await poll(() => item('ReaderPool.close').getAttribute('aria-selected')).toBe('true');
    await page.keyboard.press('f');
    await poll(() => item('fetchPage').getAttribute('class')).toContain('empty');
    expect(await item('main').getAttribute('class')).not.toContain('empty');
  });

  it('P pins a row, which stays visible and clickable when it is scrolled away', async () => {
    await item('main').press('p');
    await page.setViewportSize({ width: 1400, height: 280 });
    await poll(async () => (await item('reader 1').boundingBox())?.height).toBeLessThan(50);
    await poll(() => item('main').getAttribute('class')).toContain('stuck');
    await page.locator('.lanes').evaluate((lanes) => lanes.scrollTo(0, lanes.scrollHeight));
    await item('CPU').waitFor();
    await poll(() => countPixels('main', 0)).toBeGreaterThan(30);
    await page.locator('.timeline').click({ position: { x: (await findPixels('main', 0)).at(-20)!, y: 12 } });
    await poll(() => item('main').getAttribute('aria-selected')).toBe('true');
    await item('main').press('p');
  });

  it('I hides the lanes in which nothing ran, until one of them is selected', async () => {
    await page.getByRole('combobox').fill('SignalInspector');
    await page.keyboard.press('Enter');
    await item('SignalInspector').waitFor();
    await page.locator('.timeline').press('i');
    await item('SignalInspector').waitFor({ state: 'detached' });
    await page.getByRole('combobox').press('Enter');
    await item('SignalInspector').waitFor();
  });

  it('the arrow keys resize the label column', async () => {
    const width = () => page.locator('.labels').evaluate((column) => column.clientWidth);
    const before = await width();
    await page.getByRole('separator', { name: 'Label column width' }).press('ArrowRight');
    await poll(width).toBe(before + 16);
  });
});
