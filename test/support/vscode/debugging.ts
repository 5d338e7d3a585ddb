// Drives the debugger of VS Code: sets breakpoints and picks from lists.

import { waitFor } from './waitFor.ts';
import type { Workbench } from './workbench.ts';

/** Toggles a breakpoint in the first editor. With a column, adds an inline breakpoint. */
export async function toggleBreakpoint({ page }: Workbench, line: number, column?: number): Promise<void> {
  // Try again, because an editor that was just opened may still take the focus.
  await waitFor(async () => {
    await page.locator('.part.editor .tab').first().click();
    await page.keyboard.press('Control+G');
    await page.locator('.quick-input-widget input[type="text"]').fill(`:${line}:${column ?? 1}`, { timeout: 5000 });
    await page.keyboard.press('Enter');
    await page.locator('.statusbar-item', { hasText: `Ln ${line}, Col ${column ?? 1}` }).waitFor({ timeout: 5000 });
    return true;
  }, `line ${line}`);
  await page.keyboard.press(column === undefined ? 'F9' : 'Shift+F9');
}

/** Selects an item of the open quick pick. */
export async function pick({ page }: Workbench, text: string | RegExp): Promise<void> {
  await page.locator('.quick-input-list .monaco-list-row', { hasText: text }).first().click();
}
