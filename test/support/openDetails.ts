// Opens the details of a view, which start closed unless it is tall.

import type { Frame, Page } from 'playwright-core';

/** Opens the selected tab. `view`: which of the two views is shown. */
export async function openDetails(page: Page | Frame, view: 'timeline' | 'messages' = 'timeline'): Promise<void> {
  const parent = view === 'messages' ? '.messages' : '.view:not([aria-busy]) > .workspace';
  await page.locator(`${parent} > .details-bar [role=tab][aria-selected=true]`).click();
}
