// The steps of the tutorial that finds the race of the shop, for its picture.

import type { Locator } from 'playwright-core';
import type { Workbench } from './workbench.ts';

function debugRow({ page }: Workbench, view: 'variables' | 'call-stack', hasText: string | RegExp): Locator {
  return page.locator(`.debug-${view} .monaco-list-row`, { hasText }).first();
}

function clickDebugAction({ page }: Workbench, label: string): Promise<void> {
  return page.locator(`.action-label[class*="codicon-debug-"][aria-label^="${label}"]:visible`).first().click();
}

/** From the start of a session to the line of `ordersFile` that computes the total of order 12. */
export async function continueToWrongTotal(workbench: Workbench, ordersFile: string): Promise<void> {
  await debugRow(workbench, 'call-stack', 'catalog.ts').waitFor();
  await workbench.evaluate(({ debug, SourceBreakpoint, Location, Position, Uri }, path) => {
    debug.addBreakpoints([new SourceBreakpoint(new Location(Uri.file(path), new Position(12, 0)), true, 'order.id === 12')]);
  }, ordersFile);
  await workbench.page.locator('.debug-breakpoints .codicon-debug-breakpoint-conditional').waitFor();
  await clickDebugAction(workbench, 'Continue');
  await debugRow(workbench, 'call-stack', 'PUT /orders/12').waitFor();
}

export async function reverseToLastWrite(workbench: Workbench): Promise<void> {
  await debugRow(workbench, 'variables', /^terms.*discount: 0\.5/).click();
  await workbench.chooseFromMenu(debugRow(workbench, 'variables', /^discount/), 'Break on Value Change');
  await workbench.page.locator('.debug-breakpoints .codicon-debug-breakpoint-data').waitFor();
  await clickDebugAction(workbench, 'Reverse');
  await debugRow(workbench, 'variables', /^coupon.*HALF/).waitFor();
}
