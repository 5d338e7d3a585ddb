// Navigation in time and lanes with keys, wheel, pointer, touch and minimap, and its history.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createUiFixture, timeoutMs, type UiFixture, waitForPaint, windowText, windowWidth } from './support/openPage.ts';

describe('navigation', () => {
  let fixture: UiFixture;
  let page: Page;
  beforeAll(async () => {
    fixture = await createUiFixture();
    ({ page } = await fixture.openSample({ hasTouch: true }));
  });
  beforeEach(async () => {
    await page.mouse.move(0, 0);
    for (const key of ['Escape', '0']) await page.locator('.timeline').press(key);
    await waitForPaint(page);
  });
  afterAll(() => fixture.stop());

  const minimapBox = async () => (await page.locator('.minimap').boundingBox())!;

  // The first test, because the history is empty only then.
  it('Ctrl+Z goes back to the previous window, and Ctrl+Shift+Z goes forward, also after keys that move nothing', async () => {
    expect(await page.locator('[data-command=undo]').isDisabled()).toBe(true);
    const start = await windowText(page);
    await page.keyboard.press('w');
    await waitForPaint(page);
    const zoomed = await windowText(page);
    expect(zoomed).not.toBe(start);
    await page.keyboard.press('Control+z');
    await waitForPaint(page);
    expect(await windowText(page)).toBe(start);
    expect(await page.locator('[data-command=undo]').isDisabled()).toBe(true);
    for (const key of ['0', 's', 'a', 'Control+Shift+z']) await page.keyboard.press(key);
    await waitForPaint(page);
    expect(await windowText(page)).toBe(zoomed);
  });

  it('W zooms in and S zooms out', async () => {
    const whole = await windowWidth(page);
    await page.keyboard.press('w');
    await waitForPaint(page);
    expect(await windowWidth(page)).toBeCloseTo(whole / 1.5, -1);
    await page.keyboard.press('s');
    await waitForPaint(page);
    expect(await windowWidth(page)).toBeCloseTo(whole, -1);
  });

  it.each([
    ['Option on a Mac', true, 'MacIntel', { altKey: true }],
    ['AltGr on Windows', true, 'Win32', { altKey: true, ctrlKey: true, modifierAltGraph: true }],
    ['Alt on Linux', false, 'Linux x86_64', { altKey: true }],
    ['Ctrl+Alt on Linux', false, 'Linux x86_64', { altKey: true, ctrlKey: true }],
  ])('[ with %s runs the command of [: %s', async (_, runs, platform, modifiers) => {
    const hasRun = await page.evaluate(
      ({ platform, modifiers }) => {
        Object.defineProperty(navigator, 'platform', { value: platform, configurable: true });
        const event = new KeyboardEvent('keydown', { key: '[', cancelable: true, ...modifiers });
        document.dispatchEvent(event);
        Reflect.deleteProperty(navigator, 'platform');
        return event.defaultPrevented;
      },
      { platform, modifiers },
    );
    expect(hasRun).toBe(runs);
  });

  it('A and D pan', async () => {
    for (const key of ['w', 'w', 'd']) await page.keyboard.press(key);
    await waitForPaint(page);
    const right = await page.locator('.minimap .window').boundingBox();
    await page.keyboard.press('a');
    await waitForPaint(page);
    const left = await page.locator('.minimap .window').boundingBox();
    expect(left!.x).toBeLessThan(right!.x);
    expect(left!.width).toBeCloseTo(right!.width, 0);
  });

  it('Ctrl and the wheel zoom around the time under the pointer', async () => {
    const lanes = (await page.locator('.timeline').boundingBox())!;
    await page.mouse.move(lanes.x + lanes.width / 4, lanes.y + 60);
    await waitForPaint(page);
    await page.keyboard.down('Control');
    await page.mouse.wheel(0, -240);
    await page.keyboard.up('Control');
    await page.mouse.move(lanes.x + lanes.width / 4, lanes.y + 61);
    await waitForPaint(page);
    const zoomed = (await page.locator('.minimap .window').boundingBox())!;
    const minimap = await minimapBox();
    expect(zoomed.x + zoomed.width / 4).toBeCloseTo(minimap.x + minimap.width / 4, -1);
    expect(await windowWidth(page)).toBeLessThan(minimap.width * 0.8);
  });

  it('W zooms around the time that is under the pointer after keys have moved the view', async () => {
    await page.locator('.timeline').hover();
    const centerAfter = async (keys: string): Promise<number> => {
      for (const key of keys) await page.keyboard.press(key);
      await waitForPaint(page);
      const { x, width } = (await page.locator('.minimap .window').boundingBox())!;
      return x + width / 2;
    };
    expect(await centerAfter('wwwddd')).toBeCloseTo(await centerAfter('w'), -1);
  });

  it('the wheel scrolls the lanes', async () => {
    await page.setViewportSize({ width: 1000, height: 480 });
    onTestFinished(() => page.setViewportSize({ width: 1400, height: 860 }));
    await waitForPaint(page);
    const lanes = (await page.locator('.timeline').boundingBox())!;
    await page.mouse.move(lanes.x + 100, lanes.y + 40);
    await page.mouse.wheel(0, 56);
    await waitForPaint(page);
    await expect.poll(() => page.locator('.lanes').evaluate((scroller) => scroller.scrollTop)).toBe(56);
  });

  it('Shift and a drag pan', async () => {
    await page.keyboard.press('w');
    await page.keyboard.press('w');
    await waitForPaint(page);
    const before = (await page.locator('.minimap .window').boundingBox())!;
    const lanes = (await page.locator('.timeline').boundingBox())!;
    await page.keyboard.down('Shift');
    await page.mouse.move(lanes.x + 600, lanes.y + 400);
    await page.mouse.down();
    await page.mouse.move(lanes.x + 400, lanes.y + 400, { steps: 4 });
    await page.mouse.up();
    await page.keyboard.up('Shift');
    await waitForPaint(page);
    const after = (await page.locator('.minimap .window').boundingBox())!;
    expect(after.x - before.x).toBeCloseTo(((200 / lanes.width) * (await minimapBox()).width) / 2.25, -1);
  });

  it('a drag selects an area, and F zooms to it', async () => {
    const lanes = (await page.locator('.timeline').boundingBox())!;
    await page.mouse.move(lanes.x + 300, lanes.y + 400);
    await page.mouse.down();
    await page.mouse.move(lanes.x + 500, lanes.y + 410, { steps: 4 });
    await page.mouse.up();
    await waitForPaint(page);
    await page.keyboard.press('f');
    await waitForPaint(page);
    expect(await windowWidth(page)).toBeCloseTo((200 / lanes.width) * (await minimapBox()).width * 1.2, -1);
  });

  it('dragging the window in the minimap moves it', async () => {
    for (let i = 0; i < 4; i++) await page.keyboard.press('w');
    await waitForPaint(page);
    const box = (await page.locator('.minimap .window').boundingBox())!;
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width / 2 + 150, box.y + box.height / 2, { steps: 3 });
    await page.mouse.up();
    await waitForPaint(page);
    const moved = (await page.locator('.minimap .window').boundingBox())!;
    expect(moved.x - box.x).toBeCloseTo(150, -1);
    expect(moved.width).toBeCloseTo(box.width, 0);
  });

  it('dragging the edge of the window in the minimap resizes it, and arrow keys move it', async () => {
    for (let i = 0; i < 4; i++) await page.keyboard.press('w');
    await waitForPaint(page);
    const box = (await page.locator('.minimap .window').boundingBox())!;
    await page.mouse.move(box.x + box.width + 1, box.y + box.height / 2);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width + 101, box.y + box.height / 2, { steps: 3 });
    await page.mouse.up();
    await waitForPaint(page);
    const wider = (await page.locator('.minimap .window').boundingBox())!;
    expect(wider.width - box.width).toBeCloseTo(100, -1);
    await page.locator('.minimap .window').press('ArrowRight');
    await waitForPaint(page);
    expect((await page.locator('.minimap .window').boundingBox())!.x).toBeGreaterThan(wider.x);
  });

  it('0 shows the whole run', async () => {
    const whole = await windowText(page);
    for (const key of ['w', 'w', 'd', '0']) await page.keyboard.press(key);
    await waitForPaint(page);
    expect(await windowText(page)).toBe(whole);
  });

  it('animated navigation ends at the requested window', async () => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const whole = await windowText(page);
    for (const key of ['w', 'w', 'w', '0']) await page.keyboard.press(key);
    await expect.poll(() => windowText(page), { timeout: timeoutMs }).toBe(whole);
    await page.emulateMedia({ reducedMotion: 'reduce' });
  });

  it('two fingers zoom and one finger pans', async () => {
    const lanes = (await page.locator('.timeline').boundingBox())!;
    const touch = await page.context().newCDPSession(page);
    const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...xs: number[]) =>
      touch.send('Input.dispatchTouchEvent', { type, touchPoints: xs.map((x, id) => ({ x: lanes.x + x, y: lanes.y + 400, id })) });
    const whole = await windowWidth(page);
    await send('touchStart', 500);
    await send('touchStart', 500, 600);
    for (const apart of [140, 180, 200]) await send('touchMove', 550 - apart / 2, 550 + apart / 2);
    await send('touchEnd');
    await waitForPaint(page);
    const zoomed = (await page.locator('.minimap .window').boundingBox())!;
    expect(zoomed.width).toBeCloseTo(whole / 2, -1.5);
    await send('touchStart', 500);
    for (const x of [460, 420, 400]) await send('touchMove', x);
    await send('touchEnd');
    await waitForPaint(page);
    expect((await page.locator('.minimap .window').boundingBox())!.x - zoomed.x).toBeCloseTo(50, -1.5);
  });

  it('Ctrl+Z undoes each selection together with the movement to it', async () => {
    for (const key of 'wwww') await page.keyboard.press(key);
    await page.locator('[data-page=time] .bars').first().waitFor({ state: 'attached' });
    await waitForPaint(page);
    const before = await windowText(page);
    const shows = (name: string) => page.locator(`[data-page=${name}]`).waitFor();
    await page.keyboard.press('n');
    await shows('selection');
    await expect.poll(() => windowText(page), { timeout: timeoutMs }).not.toBe(before);
    await page.keyboard.press('Escape');
    await shows('run');
    await page.keyboard.press('Control+z');
    await shows('selection');
    await page.keyboard.press('Control+z');
    await shows('run');
    await waitForPaint(page);
    expect(await windowText(page)).toBe(before);
  });
});
