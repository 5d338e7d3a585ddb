// Window sizes, from a narrow panel to a tall one, and the toolbar with its dialogs.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { commands } from '../../webview/input/commands.ts';
import { measureRoom } from '../support/timelineRoom.ts';
import { createUiFixture, timeoutMs, type UiFixture } from './support/openPage.ts';

describe('window sizes and toolbar', () => {
  let fixture: UiFixture;
  let page: Page;
  const boxOf = async (selector: string) => (await page.locator(selector).boundingBox())!;
  beforeAll(async () => {
    fixture = await createUiFixture();
    ({ page } = await fixture.openSample());
  });
  beforeEach(async () => {
    await page.keyboard.press('Escape');
    await page.setViewportSize({ width: 1400, height: 860 });
  });
  afterAll(() => fixture.stop());

  it.each([
    [320, 640],
    [700, 450],
    [1000, 860],
  ])('at %d × %d pixels, the tabs are in sight below the timeline, which keeps its room', async (width, height) => {
    await page.setViewportSize({ width, height });
    await page.locator('.panel').waitFor({ state: height >= 860 ? 'visible' : 'hidden' });
    const [timeline, tabs] = [await boxOf('.timeline'), await boxOf('.tabs')];
    expect(tabs.y).toBeGreaterThan(timeline.y);
    expect(tabs.y + tabs.height).toBeLessThanOrEqual(height);
    expect(Math.min(timeline.width / width, timeline.height / height)).toBeGreaterThan(0.4);
  });

  it('a view that opens at 700 × 450 pixels shows all threads and the line of the first finding, at the resolution of the screen', async () => {
    const { page: low } = await fixture.openSample({ viewport: { width: 700, height: 450 }, deviceScaleFactor: 2 });
    const bottomOf = (selector: string) => low.locator(selector).evaluate((part) => part.getBoundingClientRect().bottom);
    expect(await bottomOf('.shown-finding [data-link=source]')).toBeLessThanOrEqual(450);
    expect(await bottomOf('.row[data-kind=thread] >> nth=3')).toBeLessThan(await bottomOf('.lanes-frame'));
    const canvas = low.locator('.timeline canvas').first();
    expect(await canvas.evaluate((each: HTMLCanvasElement) => each.width / each.clientWidth)).toBe(2);
    await low.close();
  });

  it.each([
    [649, 480, 'beside the source and above the terminal'],
    [541, 480, 'beside the views of the debugger'],
    [649, 777, 'without the terminal'],
  ])('at %d × %d pixels, %s, the lanes have 60 percent, with six functions and the first finding', async (width, height) => {
    await page.setViewportSize({ width, height });
    await expect.poll(async () => (await measureRoom(page)).functions.length, { timeout: timeoutMs }).toBeGreaterThanOrEqual(6);
    const { lanes, findingLine } = await measureRoom(page);
    expect(lanes).toBeGreaterThanOrEqual(0.6);
    expect(findingLine).toMatch(/\.ts:\d+$/);
  });

  it('beside the source and above the terminal, a selected finding has its advice in sight, and its row stays in view', async () => {
    await page.setViewportSize({ width: 541, height: 480 });
    await page.locator('.shown-finding .text').click();
    await page.locator('.details-summary', { hasText: /^Check the code/ }).waitFor();
    await expect.poll(async () => (await measureRoom(page)).functions, { timeout: timeoutMs }).toContain('watchForChanges');
  });

  it('an exported page has no buttons to stop, run again or maximize', async () => {
    expect(await page.getByRole('button', { name: /^(Stop|Run Again|Maximize)/ }).count()).toBe(0);
  });

  it('the strips of threads shrink when the view becomes low, and grow when it becomes tall', async () => {
    const stripHeight = () => expect.poll(async () => (await boxOf('.row[data-kind=thread] >> nth=1')).height, { timeout: timeoutMs });
    await stripHeight().toBeGreaterThan(50);
    await page.setViewportSize({ width: 700, height: 450 });
    await stripHeight().toBeLessThan(50);
    await page.setViewportSize({ width: 700, height: 1700 });
    await stripHeight().toBeGreaterThan(100);
  });

  it('the panel can be resized and hidden with the keyboard', async () => {
    const { height } = await boxOf('.panel');
    await page.getByRole('separator', { name: 'Panel height' }).press('ArrowUp');
    expect((await boxOf('.panel')).height).toBeCloseTo(height + 16, 0);
    await page.keyboard.press('v');
    expect(await page.locator('.panel').isVisible()).toBe(false);
    await page.keyboard.press('v');
  });

  it('on a narrow page, the menu works with the arrow keys', async () => {
    await page.setViewportSize({ width: 400, height: 700 });
    await page.getByRole('button', { name: 'More', exact: true }).focus();
    for (const key of ['Enter', 'ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await page.getByRole('dialog', { name: 'Export' }).waitFor();
    expect(await page.locator('.toolbar .menu').isVisible()).toBe(false);
  });

  it('? lists the keyboard shortcuts, and Escape closes the list', async () => {
    await page.keyboard.press('?');
    const dialog = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
    expect(await dialog.locator('dt').allTextContents()).toEqual(expect.arrayContaining(commands.map(({ title }) => title)));
    await page.keyboard.press('Escape');
    expect(await dialog.count()).toBe(0);
  });

  it('a key works immediately after Escape has closed a dialog with a text field', async () => {
    await page.keyboard.press('Shift+M');
    await page.getByRole('dialog', { name: 'Note' }).waitFor();
    // Together, so that the page draws no frame between them.
    await Promise.all([page.keyboard.press('Escape'), page.keyboard.press('l')]);
    expect(await page.getByRole('dialog', { name: 'Legend' }).isVisible()).toBe(true);
  });

  it('L shows a legend with all symbols', async () => {
    await page.keyboard.press('l');
    const dialog = page.getByRole('dialog', { name: 'Legend' });
    expect(await dialog.locator('canvas').count()).toBeGreaterThan(10);
    const blank = await dialog.locator('canvas').evaluateAll(
      (canvases) =>
        canvases.filter((canvas) => {
          const { width, height } = canvas as HTMLCanvasElement;
          const data = (canvas as HTMLCanvasElement).getContext('2d')!.getImageData(0, 0, width, height).data;
          return new Set(new Uint32Array(data.buffer)).size < 2;
        }).length,
    );
    expect(blank).toBe(0);
  });
});
