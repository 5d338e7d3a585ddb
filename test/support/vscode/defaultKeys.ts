// Reads the default keybindings of VS Code for a platform. In a browser, VS Code takes the platform from the user agent.

import type { BrowserContext } from 'playwright-core';
import { workbenchAddress } from './browser.ts';
import type { Server } from './server.ts';
import { waitFor } from './waitFor.ts';

export interface Keybinding {
  readonly key: string;
  readonly command: string;
  readonly when?: string;
}

export const platforms = {
  Linux: { agent: 'X11; Linux x86_64', modifier: 'Control' },
  Windows: { agent: 'Windows NT 10.0; Win64; x64', modifier: 'Control' },
  macOS: { agent: 'Macintosh; Intel Mac OS X 10_15_7', modifier: 'Meta' },
} as const;

/** The server must have this entry in its keybindings.json. */
export const keysToReadDefaults: readonly Keybinding[] = [{ key: 'f7', command: 'editor.action.clipboardCopyAction' }];

/** Includes the keybindings of the installed extensions. */
export async function readDefaultKeys(
  browser: BrowserContext,
  server: Server,
  workspace: string,
  platform: keyof typeof platforms,
): Promise<readonly Keybinding[]> {
  const { agent, modifier } = platforms[platform];
  const page = await browser.newPage();
  await page.addInitScript((system) => {
    const value = navigator.userAgent.replace(/\(.*?\)/, `(${system})`);
    Object.defineProperty(navigator, 'userAgent', { value });
  }, agent);
  await page.goto(workbenchAddress(server, { workspace }));
  await page.locator('.activitybar .action-item a[aria-label^="Trace Concurrency"]').waitFor();
  await page.locator('.part.statusbar').press('F1');
  await page.locator('.quick-input-widget input[type="text"]').fill('>Open Default Keyboard Shortcuts');
  await page.locator('.quick-input-list .monaco-list-row:visible', { hasText: 'Open Default Keyboard Shortcuts' }).first().click();
  await page.locator('.view-line', { hasText: '"command"' }).first().click();
  await page.keyboard.press(`${modifier}+A`);
  await page.keyboard.press('F7');
  const text = await waitFor(() => page.evaluate(() => navigator.clipboard.readText()), 'the keybindings');
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await page.close();
  return JSON.parse(text.replaceAll(/^\/\/.*$/gm, '')) as Keybinding[];
}
