// The journey of scaffolding, live: from the gallery to the timeline of the new project.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it, vi } from 'vitest';
import { closeEditors, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 5 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

describe('New from Template', () => {
  it('creates a project from the template that the user selects, installs its dependencies and runs it', async () => {
    const { page } = workbench;
    await workbench.command('Trace Concurrency: New from Template…');
    const gallery = await workbench.timeline('button[value=actors]');
    await workbench.takeScreenshot('templates-gallery');
    await gallery.locator('button[value=actors]').click();

    const input = page.locator('.quick-input-widget input[type="text"]');
    await page.locator('.quick-input-widget', { hasText: 'Select the folder for the new project: Actors' }).waitFor();
    const namePrompt = page.locator('.quick-input-widget', { hasText: 'Name of the new project' });
    // Try again, because the dialog may still be loading its first folder.
    await waitFor(async () => {
      if (await namePrompt.isVisible()) return true;
      await input.fill(`${workspace}/`, { timeout: 10_000 });
      await page.locator('.quick-input-widget .monaco-button', { hasText: 'Create Here' }).click({ timeout: 10_000 });
      await namePrompt.waitFor({ timeout: 10_000 });
      return true;
    }, 'the question for the name');
    await input.fill('My Shop');
    await page.locator('.quick-input-widget', { hasText: 'Use lowercase letters' }).waitFor();
    await input.fill('my-shop');
    await page.keyboard.press('Enter');

    await workbench.waitForNotification('Installing the dependencies of my-shop');
    await page.locator('.notification-toast', { hasText: 'my-shop was created.' }).waitFor({ timeout: 3 * timeoutMs });
    await workbench.takeScreenshot('templates-created');
    await page.locator('.tab', { hasText: 'Preview README.md' }).waitFor();
    await page.locator('.tab', { hasText: 'actor.ts' }).waitFor();

    // The notification may have been hidden after some seconds, but it stays in the list.
    await workbench.execute('notifications.showList');
    await page.locator('.notifications-center .monaco-button', { hasText: 'Run with Timeline' }).click();
    await workbench.timeline();
    await waitFor(async () => existsSync(join(workspace, 'my-shop/.trace-concurrency')), 'the trace');
    await (await workbench.runs()).first().waitFor();
    await workbench.takeScreenshot('templates-timeline');
    await workbench.execute('workbench.action.terminal.killAll');
  });

  it('offers each lab in a walkthrough, with its picture', async () => {
    const { page } = workbench;
    await closeEditors(workbench);
    await workbench.begin('welcome.showAllWalkthroughs');
    await page.locator('.quick-input-widget .monaco-list-row', { hasText: 'Distributed Systems Lab' }).click();
    const picture = page.locator('.getting-started-media img');
    await waitFor(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth > 0), 'the picture of the lab');
    await workbench.takeScreenshot('labs-walkthrough');
    await page.locator('.getting-started-step.expanded .monaco-button', { hasText: 'Create the Lab' }).click();
    await page.locator('.quick-input-widget', { hasText: 'Select the folder for the new project: Lab: Threads' }).waitFor();
    await page.keyboard.press('Escape');
  });
});
