// Opens the details of a view, which start closed if it is wide and low.

import type { Frame, Page } from 'playwright-core';

/** Does nothing if they are open. `view`: which of the two views is shown. */
export async function openDetails(page: Page | Frame, view: 'timeline' | 'messages' = 'timeline'): Promise<void> {
  const parent = view === 'messages' ? '.messages' : '.view:not([aria-busy]) > .workspace';
  const opener = page.locator(`${parent} > .details-bar .details-opener`);
  if ((await opener.getAttribute('aria-expanded')) === 'false') await opener.click();
}
