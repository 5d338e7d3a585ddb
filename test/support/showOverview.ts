// Asks for the overview of a small run, which opens as swim-lanes.

import type { Frame, Page } from 'playwright-core';

/** Does nothing if the run has opened with its overview. */
export async function showOverview(view: Page | Frame): Promise<void> {
  const button = (name: RegExp) => view.locator('.corner').getByRole('button', { name });
  if ((await button(/^(Overview|Swim-lanes)$/).textContent()) === 'Overview') await button(/^Overview$/).click();
  await button(/^Swim-lanes$/).waitFor();
}
