// Operates the two menus of a view: that of its header, and that of its axis.

import type { Frame, Page } from 'playwright-core';

export async function chooseFromMenu(view: Page | Frame, name: string): Promise<void> {
  await view.locator('.toolbar .more').click();
  await view.locator('.menu:popover-open').getByRole('button', { name }).click();
}

export async function chooseAxis(view: Page | Frame, name: 'Time' | 'Steps'): Promise<void> {
  await view.locator('.axis-choice:visible').click();
  await view.locator('.menu:popover-open').getByRole('button', { name }).click();
}
