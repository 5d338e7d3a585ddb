// Counter rows in the timeline of the sample: expanding, tooltips, selection and search.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createUiFixture, timeoutMs, type UiFixture, waitForPaint } from './support/openPage.ts';

describe('counters', () => {
  let fixture: UiFixture;
  let page: Page;
  let pageErrors: readonly string[];
  beforeAll(async () => {
    fixture = await createUiFixture();
    ({ page, pageErrors } = await fixture.openSample({ viewport: { width: 1400, height: 1500 } }));
    // All rows need to be in view.
    await page.locator('.view').evaluate((view) => view.style.setProperty('--panel-height', '60px'));
  });
  afterAll(() => fixture.stop());

  const item = (page: Page, name: string) =>
    page.locator('.labels [role=treeitem]', { has: page.locator('.name', { hasText: new RegExp(`^${name}$`) }) });

  /** Returns a point in the middle of a row. */
  async function pointOn(page: Page, name: string): Promise<readonly [number, number]> {
    const row = (await item(page, name).boundingBox())!;
    const timeline = (await page.locator('.timeline').boundingBox())!;
    return [timeline.x + timeline.width / 2, row.y + row.height - 6];
  }

  it('counters are collapsed at first and expand below the CPU row', async () => {
    expect(await item(page, 'CPU').getAttribute('aria-expanded')).toBe('false');
    expect(await item(page, 'memory').count()).toBe(0);
    await item(page, 'CPU').locator('.twist').click();
    await page.locator('[data-kind=system] .twist').first().click();
    await item(page, 'memory').waitFor();
    expect(await item(page, 'memory').locator('.facts').textContent()).toMatch(/^max [\d.]+ MB$/);
    expect(await item(page, 'CPU · main thread').count()).toBe(1);
    await item(page, 'CPU').locator('.twist').first().click();
    await item(page, 'memory').waitFor({ state: 'detached' });
    expect(pageErrors).toEqual([]);
  });

  it('counters are drawn', async () => {
    const row = (await item(page, 'CPU').boundingBox())!;
    const timeline = (await page.locator('.timeline').boundingBox())!;
    const colors = () =>
      page.evaluate(
        ([y, height]) => {
          const canvas = document.querySelector<HTMLCanvasElement>('.timeline canvas')!;
          const scale = canvas.width / canvas.clientWidth;
          const { data } = canvas.getContext('2d')!.getImageData(canvas.width / 3, y * scale, canvas.width / 3, height * scale);
          return new Set(Array.from({ length: data.length / 4 }, (_, at) => data.slice(at * 4, at * 4 + 3).join())).size;
        },
        [row.y - timeline.y, row.height],
      );
    // An empty row has only the colors of the background and the border.
    await expect.poll(colors, { timeout: timeoutMs }).toBeGreaterThan(3);
  });

  it('the tooltip shows the value of the counter under the pointer', async () => {
    const [x, y] = await pointOn(page, 'CPU');
    // Keep moving, because there is no tooltip until the first tile has loaded.
    let moves = 0;
    const card = async (): Promise<string | null> => {
      await page.mouse.move(x + (moves++ % 2), y);
      await waitForPaint(page);
      return page.locator('.card').textContent();
    };
    await expect.poll(card, { timeout: timeoutMs }).toMatch(/^CPU of all traced processes.*on CPU[\d.]+ CPU/);
  });

  it('a click selects a sample, and the arrow keys select the next one', async () => {
    const point = await pointOn(page, 'CPU');
    const headline = async (): Promise<string> => {
      await page.mouse.click(...point);
      await waitForPaint(page);
      return (await page.locator('.panel .headline:visible').allTextContents()).join();
    };
    await expect.poll(headline, { timeout: timeoutMs }).toContain('CPU');
    const text = async (): Promise<string | null> => page.locator('.panel dl:visible').first().textContent();
    const before = await text();
    expect(before).toContain('average');
    await page.locator('.timeline').focus();
    await page.keyboard.press('ArrowRight');
    await expect.poll(text).not.toBe(before);
    expect(await page.locator('.panel .headline:visible').textContent()).toContain('CPU');
  });

  it('search finds a counter by its name', async () => {
    await page.keyboard.press('/');
    await page.keyboard.type('memory');
    await page.waitForSelector('[role=option]');
    await page.keyboard.press('Enter');
    await item(page, 'memory').waitFor();
  });
});
