// Opens VS Code in a browser whose requests to other machines are blocked and recorded.

import { type BrowserContext, chromium, type Page } from 'playwright-core';
import { leanArguments } from '../leanBrowser.ts';
import { throttlePage } from '../throttlePage.ts';
import { avoidBlobs, removeEffects } from './leanWindow.ts';
import type { Server } from './server.ts';
import { timeoutMs } from './waitFor.ts';

/** Tests save CPU time with `lean`. Benchmarks and pictures use `default`, which is what users have. */
export type Look = 'lean' | 'default';

const launchArguments = [
  '--no-sandbox',
  '--disable-gpu',
  // Without WebGL, the terminal draws with the DOM. Emulated WebGL is so slow that messages from the server queue up for minutes.
  '--disable-3d-apis',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--force-color-profile=srgb',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost',
];

/** Launches a browser with a temporary profile on disk, where it caches the compiled code of VS Code for all windows. */
export async function launchBrowser(look: Look = 'lean'): Promise<BrowserContext> {
  const browser = await chromium.launchPersistentContext('', {
    executablePath: process.env.CHROMIUM_PATH ?? '/usr/bin/chromium',
    args: [...launchArguments, ...(look === 'lean' ? leanArguments : [])],
    // Scrollbars take room from the timeline.
    ignoreDefaultArgs: ['--hide-scrollbars'],
    viewport: { width: 1400, height: 900 },
    reducedMotion: 'reduce',
    // The server would compress all of VS Code for each window.
    extraHTTPHeaders: { 'accept-encoding': 'identity' },
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  browser.setDefaultTimeout(timeoutMs);
  if (look === 'lean') await Promise.all([removeEffects(browser), avoidBlobs(browser)]);
  for (const page of browser.pages()) await throttlePage(page);
  // A page can be closed before it is throttled.
  browser.on('page', (page) => throttlePage(page).catch(() => undefined));
  return browser;
}

/**
 * Returns a list that collects the URLs that the page requests from other machines. The browser can't resolve their names.
 * `page.route` could block them too, but it disables the cache of the browser, so that each window loads VS Code again.
 */
export function recordBlockedRequests(page: Page): readonly string[] {
  const blockedRequests: string[] = [];
  page.on('requestfailed', (request) => {
    if (request.failure()?.errorText === 'net::ERR_NAME_NOT_RESOLVED') blockedRequests.push(request.url());
  });
  return blockedRequests;
}

/** Returns the text of a page and its last errors, for the message of a failure. */
export async function describePage(page: Page): Promise<string> {
  const logged = (await page.consoleMessages()).filter((message) => message.type() === 'error').map((message) => message.text());
  const text = await page.locator('body').innerText({ timeout: 5000 }).catch(String);
  return [`It shows ${JSON.stringify(text)}.`, ...(await page.pageErrors()), ...logged.slice(-10)].join('\n');
}

export interface WorkbenchOptions {
  /** Path of a folder or of a `.code-workspace` file; null for an empty window. */
  readonly workspace: string | null;
}

/** Returns the URL that opens a workbench on `server`. */
export function workbenchAddress(server: Server, { workspace }: WorkbenchOptions): string {
  const payload = [['skipWelcome', 'true']];
  const kind = workspace?.endsWith('.code-workspace') ? 'workspace' : 'folder';
  const opened = workspace === null ? 'ew=true' : `${kind}=${encodeURIComponent(workspace)}`;
  return `${server.url}/?${opened}&payload=${encodeURIComponent(JSON.stringify(payload))}`;
}
