// Slows down the CPU of a page, so that a fast machine shows what a slow one would.

import type { Page } from 'playwright-core';

const testSlowdown = Number(process.env.TEST_BROWSER_SLOWDOWN || 1);

/**
 * Returns a function that ends the throttling.
 * Chromium slows down only the main thread of the page, and not its workers. By default, `slowdown` is TEST_BROWSER_SLOWDOWN.
 */
export async function throttlePage(page: Page, slowdown: number = testSlowdown): Promise<() => Promise<unknown>> {
  if (!(slowdown >= 1)) throw new Error(`The slowdown of the browser must be a number of at least 1, but is ${slowdown}.`);
  if (slowdown === 1) return async () => undefined;
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  return () => session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
}
