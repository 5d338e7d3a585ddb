// The extension right after it was installed into a running remote window: its commands, its page, its manual and its keys.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { isThorough } from '../../support/thorough.ts';
import { keysToReadDefaults, platforms, readDefaultKeys } from '../../support/vscode/defaultKeys.ts';
import type { FirstSight } from '../../support/vscode/installInWindow.ts';
import { installedFolderOf, root } from '../../support/vscode/server.ts';
import { useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
let firstSight: FirstSight;
useSharedWorkbench((shared, sight) => {
  workbench = shared;
  firstSight = sight;
  cpSync(join(root, 'test/programs/flakyBank'), workspace, { recursive: true });
});

describe('after an installation into a running window', () => {
  it('shows the walkthrough beside the open file, with no step completed', () => {
    expect(firstSight).toEqual({
      expandedStep: expect.stringContaining('Run the Small Sample'),
      completedSteps: 0,
      activeTab: expect.stringContaining('report.ts'),
    });
  });

  it('offers the commands for the open file without a reload', async () => {
    const { page } = workbench;
    // An open palette keeps its list, and the extension can still be reading the file.
    const titles = async (): Promise<string> => {
      await workbench.open('bank.test.js');
      await page.keyboard.press('F1');
      await page.locator('.quick-input-widget input[type="text"]').fill('>Trace Concurrency: Timeline');
      await page.locator('.quick-input-list .monaco-list-row:visible', { hasText: 'Trace Concurrency' }).first().waitFor();
      const text = await page.locator('.quick-input-list').innerText();
      await page.keyboard.press('Escape');
      return text;
    };
    const commands = ['Run Current File', 'Debug Current File', 'Run Test at Cursor', 'Open Latest Timeline'];
    await expect.poll(() => titles().then((text) => commands.filter((title) => !text.includes(title)))).toEqual(['Open Latest Timeline']);
    await expect.poll(() => workbench.listMenuItems(page.locator('.view-line').first())).toContain('Find a Failure');
  });

  it('opens the manual in the editor, with links that work and pictures', async () => {
    await workbench.command('Trace Concurrency: Open Manual');
    const manual = await workbench.timeline('h1:has-text("The manual of Trace Concurrency")');
    await workbench.takeScreenshot('manual');
    await manual.getByRole('link', { name: 'Reading a run' }).click();
    const next = await workbench.timeline('h1:has-text("Reading a run")');
    const loaded = () => next.locator('img').evaluateAll((images: HTMLImageElement[]) => images.map((image) => image.naturalWidth > 0));
    await expect.poll(loaded).toEqual([true, true, true, true]);
    await workbench.takeScreenshot('manual-picture');
  });
});

// The sample would complete steps of the walkthrough in the shared window.
if (isThorough)
  describe('in a VS Code of its own', () => {
    beforeAll(async () => {
      workbench = await openWorkbench(workspace, { extension: installedFolderOf(workbench.server), keybindings: keysToReadDefaults });
      return () => workbench.stop();
    });

    it('has a page that starts with the sample, and has no picture or link that needs an address', async () => {
      await workbench.command('Extensions: Show Installed Extensions');
      await workbench.page.locator('.extension-list-item', { hasText: 'Trace Concurrency' }).locator('.name').first().click();
      const page = await workbench.timeline('h2:has-text("Your first minute")');
      await workbench.takeScreenshot('extension-page');
      expect(await page.locator('img, a:not(#scroll-to-top)').count()).toBe(0);
    });

    it('runs the sample in an empty window, and opens its findings at their lines', async () => {
      const empty = await workbench.openWorkspace(null);
      await empty.page.setViewportSize({ width: 1440, height: 900 });
      await empty.command('Welcome: Open Walkthrough');
      await empty.page.locator('.quick-input-list .monaco-list-row:visible', { hasText: 'Get Started with Trace Concurrency' }).click();
      await empty.takeScreenshot('empty-walkthrough');
      await empty.page.locator('.getting-started-step[data-step-id$="#run"]').click();
      await empty.page.locator('.getting-started-step.expanded .monaco-button', { hasText: 'Run the Sample' }).click();
      const timeline = await empty.timeline('.shown-finding:has-text("An update of total was lost")');
      await (await empty.runs()).filter({ hasText: /crawler\.ts.*\d finding/ }).waitFor();
      await empty.takeScreenshot('empty-sample');
      for (const key of ['n', 'Enter']) await timeline.locator('.timeline').press(key);
      await empty.page.locator('.tab.active', { hasText: /^crawler\.ts/ }).waitFor();
      await empty.takeScreenshot('empty-source');
      await empty.page.close();
    });

    it.each(Object.keys(platforms) as (keyof typeof platforms)[])('takes no key that VS Code uses on %s', async (platform) => {
      const all = await readDefaultKeys(workbench.page.context(), workbench.server, workspace, platform);
      const isOwn = ({ command }: (typeof all)[number]): boolean => command.startsWith('traceConcurrency.');
      // Like those of the Explorer, the keys of the Runs view apply only while it has the focus.
      const keys = all.filter((each) => isOwn(each) && !each.when?.includes('focusedView')).map(({ key }) => key);
      expect(keys).toContain(platform === 'macOS' ? 'cmd+k f5' : 'ctrl+k f5');
      expect(all.filter((each) => !isOwn(each) && keys.includes(each.key))).toEqual([]);
    });
  });
