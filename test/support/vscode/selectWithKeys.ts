// Selects an item of a timeline with the keyboard.

import type { Frame, Locator } from 'playwright-core';
import { waitFor } from './waitFor.ts';

/** Goes down the rows to a call of the function `name`, and returns its details. */
export async function selectWithKeys(timeline: Frame, name: string): Promise<Locator> {
  const details = timeline.locator('[data-page=selection]');
  let presses = 0;
  await waitFor(async () => {
    // Start again at the top, because a late answer can make it miss the row.
    await timeline.locator('.timeline').press(++presses % 10 === 0 ? 'Escape' : 'ArrowDown');
    await details.locator('.headline', { hasText: name }).waitFor({ timeout: 200 * presses });
    return true;
  }, `a call of ${name}`);
  return details;
}
