// Drives VS Code as a user does: command palette, editors, menus, themes and timelines.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserContext, Frame, Locator, Page } from 'playwright-core';
import { describePage, type Look, launchBrowser, recordBlockedRequests, workbenchAddress } from './browser.ts';
import { createDriver, type Driver, driverSocketOf } from './driver.ts';
import { leanSettings } from './leanWindow.ts';
import { root, type Server, type ServerOptions, startServer } from './server.ts';
import { waitFor } from './waitFor.ts';

export interface Workbench extends Driver {
  readonly page: Page;
  /** URLs of blocked requests to other machines. */
  readonly blockedRequests: readonly string[];
  readonly server: Server;
  /** Runs a command by its title in the command palette, which shows that it is offered. `execute` is cheaper. */
  command(title: string): Promise<void>;
  /** Waits for a timeline that shows `selector`. */
  timeline(selector?: string): Promise<Frame>;
  /** Returns the visible timelines. */
  timelines(): Promise<readonly Frame[]>;
  /** Sets a color theme by its id and waits for `kind`, the CSS class of the workbench. */
  theme(id: string, kind: string): Promise<void>;
  /** Selects an item of the context menu of `target`. */
  chooseFromMenu(target: Locator, item: string): Promise<void>;
  /** Returns the items of the context menu of `target`. */
  listMenuItems(target: Locator): Promise<readonly string[]>;
  /** Waits for a notification that contains `text`. */
  waitForNotification(text: string | RegExp): Promise<Locator>;
  clearNotifications(): Promise<void>;
  /** Opens the Runs view and returns its rows. */
  runs(): Promise<Locator>;
  /** Returns a file or folder in the Explorer. */
  findInExplorer(name: string): Promise<Locator>;
  reload(): Promise<void>;
  /** Saves a screenshot to build/screenshots if the environment variable SCREENSHOTS is set. */
  takeScreenshot(name: string): Promise<void>;
  /** Saves a screenshot of each window to build/screenshots. */
  recordFailure(testName: string): Promise<void>;
  /** Opens a workspace in another window of the same server; null opens an empty window. */
  openWorkspace(workspace: string | null): Promise<Workbench>;
  stop(): Promise<void>;
}

const screenshotFolder = join(root, 'build/screenshots');

/** Starts a server and a browser, and opens a folder or a `.code-workspace` file. */
export async function openWorkbench(workspace: string, options: ServerOptions, look: Look = 'lean'): Promise<Workbench> {
  // Launch the browser first: unlike the server, it exits with this process if the next step fails.
  const browser = await launchBrowser(look);
  const settings = { ...(look === 'lean' && leanSettings), ...options.settings };
  const server = await startServer({ ...options, hasFewExtensions: true, settings });
  return openWindow(browser, server, workspace);
}

/** The page of a hidden tab stays loaded. */
async function isOnScreen(frame: Frame): Promise<boolean> {
  const webview = frame.parentFrame()?.frameElement();
  return (await webview?.then((element) => element.isVisible()).catch(() => false)) === true;
}

async function openWindow(browser: BrowserContext, server: Server, workspace: string | null): Promise<Workbench> {
  const page = await browser.newPage();
  const blockedRequests = recordBlockedRequests(page);
  const loaded = workspace === null ? '.statusbar-item' : '.explorer-folders-view .monaco-list-row';
  await page.goto(workbenchAddress(server, { workspace }));
  await page
    .locator(`.monaco-workbench ${loaded}`)
    .first()
    .waitFor()
    .catch(async (cause: unknown) => {
      throw new Error(`The window did not load. ${await describePage(page)}`, { cause });
    });

  const socket = driverSocketOf(server, workspace);
  const driver = createDriver(socket);
  const input = page.locator('.quick-input-widget input[type="text"]');
  const rowOf = (text: string): Locator => page.locator('.quick-input-list .monaco-list-row:visible', { hasText: text }).first();
  const shortTimeout = { timeout: 5000 };

  const command = async (title: string): Promise<void> => {
    // Try again, because the list does not update for new commands, and closes when another element takes the focus.
    await waitFor(async () => {
      await driver.evaluate(async ({ commands }, text) => {
        await commands.executeCommand('workbench.action.closeQuickOpen');
        await commands.executeCommand('workbench.action.quickOpen', text);
      }, `>${title}`);
      await rowOf(title).click(shortTimeout);
      return true;
    }, `${title} in the palette`);
    // The command may open a list or a file dialog in the same element, before the palette was seen to close.
    await waitFor(
      async () => !(await input.isVisible()) || !(await input.inputValue(shortTimeout)).startsWith('>'),
      'the palette to close',
    );
  };

  const timelines = async (selector = '.view:not([aria-busy])'): Promise<readonly Frame[]> => {
    const found: Frame[] = [];
    for (const frame of page.frames()) {
      if (!frame.parentFrame()?.url().includes('/webview/browser/pre/')) continue;
      const isShown = await frame
        .locator(selector)
        .isVisible()
        .catch(() => false);
      if (isShown && (await isOnScreen(frame))) found.push(frame);
    }
    return found;
  };

  const menu = page.locator('.monaco-menu .action-item .action-label');
  const openMenu = (target: Locator): Promise<true> =>
    waitFor(async () => {
      // A menu that is still open covers the target.
      if (await menu.first().isVisible()) await page.keyboard.press('Escape');
      await target.click({ button: 'right', ...shortTimeout });
      await menu.first().waitFor(shortTimeout);
      return true as const;
    }, 'the context menu');

  const chooseFromMenu = async (target: Locator, item: string): Promise<void> => {
    // Menus ignore a click whose button is released immediately after they open.
    await waitFor(async () => {
      await openMenu(target);
      await menu
        .filter({ hasText: item })
        .first()
        .click({ ...shortTimeout, delay: 300 });
      await menu.first().waitFor({ state: 'hidden', ...shortTimeout });
      return true as const;
    }, `the menu item ${item}`);
  };

  const workbench: Workbench = {
    page,
    blockedRequests,
    server,
    command,
    ...driver,
    timeline: (selector = '.view:not([aria-busy])') => waitFor(async () => (await timelines(selector))[0], `a timeline with ${selector}`),
    timelines: () => timelines(),
    async theme(id, kind) {
      await driver.evaluate((vscode, theme) => vscode.workspace.getConfiguration('workbench').update('colorTheme', theme, false), id);
      await page.locator(`.monaco-workbench.${kind}`).waitFor();
    },
    chooseFromMenu,
    async listMenuItems(target) {
      await openMenu(target);
      const items = await menu.allInnerTexts();
      await page.keyboard.press('Escape');
      await menu.first().waitFor({ state: 'hidden' });
      return items;
    },
    async waitForNotification(text) {
      const notification = page.locator('.notification-toast', { hasText: text }).first();
      await notification.waitFor();
      return notification;
    },
    clearNotifications: () => driver.execute('notifications.clearAll'),
    async runs() {
      const view = page.locator('.sidebar .composite.title', { hasText: 'Trace Concurrency' });
      await waitFor(async () => {
        if (await view.isVisible()) return true;
        await page.locator('.activitybar .action-item a[aria-label^="Trace Concurrency"]').click(shortTimeout);
        return false;
      }, 'the Runs view');
      return page.locator('.sidebar .monaco-list-row');
    },
    async findInExplorer(name) {
      await driver.execute('workbench.files.action.focusFilesExplorer');
      return page.locator('.explorer-folders-view .monaco-list-row', { has: page.getByText(name, { exact: true }) }).first();
    },
    async reload() {
      // A reload by the browser would not give the workbench time to save its state.
      const loaded = page.waitForEvent('load');
      await driver.begin('workbench.action.reloadWindow');
      // The old extension host can still answer for a while.
      rmSync(socket, { force: true });
      await loaded;
      await page
        .locator('.monaco-workbench .part.sidebar .monaco-list-row, .monaco-workbench .part.sidebar .welcome-view')
        .first()
        .waitFor();
    },
    async takeScreenshot(name) {
      if (process.env.SCREENSHOTS !== undefined) await page.screenshot({ path: join(screenshotFolder, `${name}.png`) });
    },
    async recordFailure(testName) {
      // The first page is the empty one that the browser starts with.
      for (const [index, window] of browser.pages().slice(1).entries()) {
        await window.screenshot({ path: join(screenshotFolder, `failed ${testName.slice(0, 40)} ${index}.png`) });
      }
    },
    openWorkspace: (other) => openWindow(browser, server, other),
    async stop() {
      await browser.close();
      await server.stop();
    },
  };
  return workbench;
}
