// Reads the pixels of the legend, which draws every symbol of the timeline at known coordinates.

import type { Page } from 'playwright-core';
import { type Color, isNear } from './openPage.ts';

interface Sample {
  colorAt(x: number, y: number): Color;
  /** The number of pixels of a color in a column. */
  heightOf(color: Color, x: number): number;
}

/** The legend must be open. Strips and bars cover x from 10 to 90, and y from 10 to 26. */
export async function legendSample(page: Page, meaning: string): Promise<Sample> {
  const { width, height, text } = await page
    .locator('.legend li', { hasText: meaning })
    .locator('canvas')
    .evaluate((canvas: HTMLCanvasElement) => {
      const { width, height, data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height);
      return { width, height, text: data.join() };
    });
  const data = text.split(',').map(Number);
  const colorAt = (x: number, y: number): Color => {
    const at = 4 * (y * width + x);
    return [data[at], data[at + 1], data[at + 2]];
  };
  return { colorAt, heightOf: (color, x) => [...Array(height).keys()].filter((y) => isNear(colorAt(x, y), color, 20)).length };
}
