// Themes and symbols: text is readable, hues differ for everybody, and states differ in shape as well as color.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { grayHue, hueCount } from '../../src/layout/hue.ts';
import { contrastRatio, luminanceOf } from '../../webview/theme/contrast.ts';
import { worstChroma, worstDistance } from './support/colorVision.ts';
import { legendSample } from './support/legendSamples.ts';
import { type Color, createUiFixture, isNear, smallTrace, themeColor, type UiFixture } from './support/openPage.ts';

const contrast = (one: Color, other: Color): number =>
  contrastRatio(luminanceOf(`rgb(${one.join(', ')})`), luminanceOf(`rgb(${other.join(', ')})`));

let fixture: UiFixture;
let page: Page;
beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page } = await fixture.openTrace(smallTrace));
});
afterAll(() => fixture.stop());

const colors = (...names: string[]): Promise<Color[]> => Promise.all(names.map((name) => themeColor(page, name)));

async function openLegend(theme: string): Promise<void> {
  await page.emulateMedia({
    colorScheme: theme.endsWith('light') ? 'light' : 'dark',
    contrast: theme.startsWith('contrast') ? 'more' : 'no-preference',
    forcedColors: theme === 'forced' ? 'active' : 'none',
  });
  await page.waitForSelector(`html[data-theme=${theme}]`);
  if (!(await page.locator('.legend').isVisible())) await page.keyboard.press('l');
}

it('Shift+L switches to the next theme', async () => {
  const seen: (string | null)[] = [];
  for (let i = 0; i < 4; i++) {
    await page.keyboard.press('Shift+L');
    seen.push(await page.locator('html').getAttribute('data-theme'));
  }
  expect(seen).toEqual(['light', 'dark', 'contrast-dark', 'dark']);
});

describe.each(['light', 'dark', 'contrast-light', 'contrast-dark'])('the theme %s', (theme) => {
  beforeAll(() => openLegend(theme));

  it('has enough contrast, and hues that differ with every kind of color blindness', async () => {
    const hues = await colors(...Array.from({ length: hueCount }, (_, hue) => `hue-${hue}`));
    const [background, surface, dim] = await colors('background', 'surface', 'dim');
    expect(contrast(dim, surface)).toBeGreaterThanOrEqual(4.5);
    for (const [at, fill] of hues.entries()) {
      expect(Math.max(contrast(fill, [255, 255, 255]), contrast(fill, [16, 20, 24]))).toBeGreaterThanOrEqual(4.5);
      expect(contrast(fill, background)).toBeGreaterThanOrEqual(3);
      if (at !== grayHue) expect(worstChroma(fill), `${fill} looks gray`).toBeGreaterThan(0.06);
      for (const other of hues.slice(0, at)) expect(worstDistance(fill, other), `${fill} and ${other}`).toBeGreaterThan(0.08);
    }
  });

  it('fills the columns of a thread by its busy share, and outlines the strip only for high contrast', async () => {
    const [[hue], strip] = [await colors('hue-0'), await legendSample(page, 'A thread:')];
    const outline = theme.startsWith('contrast') ? 2 : 0;
    expect([15, 25, 35, 55].map((x) => strip.heightOf(hue, x) - outline)).toEqual([0, 8, 16, 4]);
    expect(strip.colorAt(15, 18)).not.toEqual(strip.colorAt(5, 18));
  });
});

it('forced colors keep running, waiting and the background apart', async () => {
  await openLegend('forced');
  const waiting = await legendSample(page, 'Waiting:');
  expect(new Set([5, 40, 82].map((x) => waiting.colorAt(x, 13).join())).size).toBe(3);
});

describe('symbols', () => {
  beforeAll(() => openLegend('dark'));

  it.each([
    ['Gray:', 'hue-6', 45, 12],
    ['Gray:', 'hue-0', 55, 24],
    ['Event loop blocked', 'foreground', 50, 7],
    ['Garbage collection', 'dim', 50, 27],
    ['Console line', 'foreground', 50, 14],
    ['Interval marked', 'dim', 50, 7],
    ['Uncaught error', 'alarm', 46, 17],
    ['Paused in the debugger', 'foreground', 30, 18],
    ['Message, in the color', 'hue-0', 40, 18],
    ['Message within', 'hue-0', 50, 33],
    ['Unmatched message', 'hue-6', 35, 5],
    ['Unmatched message', 'hue-0', 65, 31],
  ])('"%s" has the color %s at %i, %i', async (meaning, name, x, y) => {
    const [[color], sample] = [await colors(name), await legendSample(page, meaning)];
    expect(sample.colorAt(x, y)).toSatisfy((found: Color) => isNear(found, color, 60));
  });

  it.each([
    ['Ready:', true],
    ['Gap:', true],
    ['Waiting:', false],
  ])('"%s" is hatched: %s', async (meaning, isHatched) => {
    const sample = await legendSample(page, meaning);
    expect(new Set(Array.from({ length: 20 }, (_, x) => sample.colorAt(40 + x, 14).join())).size > 1).toBe(isHatched);
  });
});
