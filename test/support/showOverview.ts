// Asks for the overview of a run that opens with its lanes.

import type { Frame, Page } from 'playwright-core';

/** Does nothing if the run has opened with its overview. */
export async function showOverview(view: Page | Frame): Promise<void> {
  const views = view.locator('.view:not([aria-busy]) .views');
  const overview = views.locator('button', { hasText: 'Overview' });
  if ((await overview.getAttribute('aria-pressed')) !== 'true') await overview.click();
  await views.locator('[aria-pressed=true]', { hasText: 'Overview' }).waitFor({ state: 'attached' });
}
