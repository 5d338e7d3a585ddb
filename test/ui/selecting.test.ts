// Selection by pointer and keyboard: its page, the chain of causes, the order of two items, the hover card and the tree of events.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { createUiFixture, isNear, pixelRow, themeColor, timeoutMs, type UiFixture, waitForPaint } from './support/openPage.ts';

let fixture: UiFixture;
let page: Page;

const hues: Record<string, string> = { 'reader 1': 'hue-2', 'reader 2': 'hue-3' };
const headline = '[data-page=selection] .headline';
const currentStep = '.chain [aria-current] b';
const textOf = async (selector: string): Promise<string> => (await page.locator(selector).allTextContents()).join('\n');
const poll = <Value>(read: () => Promise<Value>) => expect.poll(read, { timeout: timeoutMs });

async function press(...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

async function middleOfStrip(thread: string): Promise<number> {
  const row = (await page.getByRole('treeitem', { name: thread }).first().boundingBox())!;
  return Math.round(row.y + row.height / 2 - (await page.locator('.timeline').boundingBox())!.y);
}

/** A place where a worker runs user code, after a `fraction` of all such places. */
async function runningIn(thread: string, fraction: number): Promise<{ x: number; y: number }> {
  const y = await middleOfStrip(thread);
  const fill = await themeColor(page, hues[thread]);
  const width = await page.locator('.timeline').evaluate(({ clientWidth }) => clientWidth);
  const find = async (): Promise<number[]> => {
    const isFilled = (await pixelRow(page, 0, y, 0, width)).map((color) => isNear(color, fill));
    return [...isFilled.keys()].filter((x) => isFilled[x - 1] && isFilled[x] && isFilled[x + 1]);
  };
  await poll(find).not.toEqual([]);
  const places = await find();
  return { x: places[Math.floor(places.length * fraction)], y };
}

async function selectHandler(): Promise<void> {
  await page.locator('.timeline').click({ position: await runningIn('reader 1', 0.8) });
  await page.locator(currentStep).waitFor();
  await waitForPaint(page);
}

/** The lengths of the opaque lines in the foreground color at one height of the pointer layer. */
async function strokesAt(y: number): Promise<number[]> {
  return page
    .locator('.timeline canvas')
    .nth(1)
    .evaluate(
      (canvas: HTMLCanvasElement, [top, red]) => {
        const { data } = canvas.getContext('2d')!.getImageData(0, top, canvas.width, 1);
        const pixels = Array.from({ length: canvas.width }, (_, x) =>
          data[4 * x + 3] > 200 && Math.abs(data[4 * x] - red) < 8 ? '#' : ' ',
        );
        return (pixels.join('').match(/#+/g) ?? []).map(({ length }) => length);
      },
      [y, (await themeColor(page, 'foreground'))[0]],
    );
}

describe('selection', () => {
  beforeAll(async () => {
    fixture = await createUiFixture();
    ({ page } = await fixture.openSample({ viewport: { width: 1600, height: 1000 } }));
  });
  beforeEach(async () => {
    await page.locator('.timeline').press('Escape');
    await press('0');
    await page.locator('.lanes').evaluate((lanes) => lanes.scrollTo(0, 0));
    await waitForPaint(page);
  });
  afterAll(() => fixture.stop());

  it('a click on a slice lists and announces its causes', async () => {
    await selectHandler();
    expect(await textOf('.chain .step')).toMatch(/^message from crawler.ts to reader 1.*^renderPage #\d+ waited for a timer$/ms);
    expect(await page.locator('.order').isVisible()).toBe(false);
    await page.getByText('Order relative to the selection').click();
    expect(await textOf('.order tbody th')).toBe('crawler.ts\nreader 1\nreader 2\napi.ts');
    expect(await textOf('#selection-text')).toContain('cause: message from crawler.ts to reader 1');
  });

  it('draws the chain along a thread that waited, and a dashed box on other threads only', async () => {
    await selectHandler();
    expect(Math.max(...(await strokesAt((await middleOfStrip('api.ts')) + 19)))).toBeGreaterThan(10);
    expect((await strokesAt((await middleOfStrip('reader 2')) - 21)).length).toBeGreaterThan(
      (await strokesAt((await middleOfStrip('reader 1')) - 21)).length,
    );
  });

  it('[ walks along the listed causes, and ] walks back', async () => {
    await selectHandler();
    const [start, causes] = [await textOf(currentStep), await page.locator('.chain .step').allTextContents()];
    const timer = causes.findIndex((text) => text.includes('timer'));
    await press(...'['.repeat(timer + 1));
    await poll(() => textOf(currentStep)).toBe(causes[timer]);
    await press(...']'.repeat(timer + 1));
    await poll(() => textOf(currentStep)).toBe(start);
  });

  it('a click on a line between two strips selects its message', async () => {
    const y = Math.round(((await middleOfStrip('reader 1')) + (await middleOfStrip('reader 2'))) / 2);
    const background = await themeColor(page, 'background');
    const findLine = async (): Promise<number> => (await pixelRow(page, 0, y, 0, 900)).findLastIndex((color) => !isNear(color, background));
    await poll(findLine).toBeGreaterThan(0);
    await page.locator('.timeline').click({ position: { x: await findLine(), y } });
    await poll(() => textOf('.properties dt')).toContain('latency');
  });

  it('[ says why the chain ends', async () => {
    await press('ArrowDown');
    await page.locator(currentStep).waitFor();
    await press('[');
    await poll(() => textOf('.toast')).toBe('The chain begins with the start of the program.');
  });

  it('a click on a step selects it, Enter goes to its source, and → to the next item of its task', async () => {
    await selectHandler();
    await page.getByRole('link', { name: /^renderPage/ }).click();
    await poll(() => textOf(headline)).toMatch(/^renderPage #\d+ waited/);
    await page.locator('.timeline').press('Enter');
    await poll(() => textOf('.toast')).toContain('api.ts:12');
    await press('ArrowRight');
    await poll(() => textOf(headline)).toMatch(/^renderPage #\d+$/);
  });

  it('Shift+click compares the order of two items, until a plain click', async () => {
    await selectHandler();
    await page.locator('.timeline').click({ position: await runningIn('reader 2', 0.1), modifiers: ['Shift'] });
    await poll(() => textOf(headline)).toMatch(/^B (happened|ran) first/);
    await selectHandler();
    expect(await page.locator('.letter').count()).toBe(0);
  });

  it('O compares the selection with the next one', async () => {
    await selectHandler();
    await press('o', '[');
    await poll(() => textOf(headline)).toBe('B happened first, by 1 link');
  });

  it('the hover card disappears when the view moves', async () => {
    await page.locator('.timeline').hover({ position: await runningIn('reader 1', 0.5) });
    await page.locator('.timeline .card').waitFor();
    await press('w');
    await waitForPaint(page);
    expect(await page.locator('.timeline .card').isVisible()).toBe(false);
  });

  it('the tree of events leads from a thread to its events, selects them, and repeats no name', async () => {
    const tree = page.getByRole('tree', { name: 'Events in causal order' });
    await tree.focus();
    await press('ArrowDown', 'ArrowRight', 'ArrowDown');
    await poll(() => textOf('[data-page=selection] .subtitle')).toMatch(/^reader 1 · /);
    const names = await tree.getByRole('treeitem').allTextContents();
    expect(names.length).toBeGreaterThan(20);
    expect(new Set(names).size).toBe(names.length);
    await press('ArrowLeft', 'ArrowLeft');
    await poll(() => tree.getByRole('treeitem').count()).toBe(4);
  });

  it('Tab reaches the minimap, lanes, timeline, tree of events and panel', async () => {
    const stops: string[] = [];
    await page.locator('.timeline').press('w');
    await page.locator('.minimap').waitFor();
    await page.getByRole('combobox').focus();
    while (stops.length < 40 && !stops.includes('ASIDE')) {
      await press('Tab');
      stops.push(await page.evaluate(() => document.activeElement?.role ?? document.activeElement?.tagName ?? ''));
    }
    expect(stops).toEqual(expect.arrayContaining(['slider', 'treeitem', 'application', 'tree', 'ASIDE']));
  });
});
