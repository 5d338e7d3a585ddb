// Findings in VS Code: the Problems panel, navigation between source and timeline, and the code lens.

import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame, Locator } from 'playwright-core';
import { describe, expect, it, vi } from 'vitest';
import { closeEditors, useSharedWorkbench, workspace } from '../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../support/vscode/waitFor.ts';
import type { Workbench } from '../support/vscode/workbench.ts';
import { tracesIn } from '../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

describe('findings', () => {
  const pollOptions = { timeout: 40_000, interval: 300 };

  const status = (text: string | RegExp): Locator => workbench.page.locator('.statusbar-item', { hasText: text });
  const detailOf = (timeline: Frame): Promise<string> => timeline.locator('[data-page=selection]').innerText();
  const pressChord = async (second: string): Promise<void> => {
    for (const key of ['Control+K', second]) await workbench.page.keyboard.press(key);
  };
  /** Moves the cursor of the active editor to a line. */
  const goToLine = async (line: number): Promise<void> => {
    // Try again, because an editor that was just opened may still take the focus.
    await waitFor(async () => {
      await workbench.page.keyboard.press('Control+G');
      await workbench.page.keyboard.type(`${line}`);
      await workbench.page.keyboard.press('Enter');
      await status(new RegExp(`^Ln ${line}, `)).waitFor({ timeout: 5000 });
      return true;
    }, `line ${line}`);
  };

  it('the code lens runs a program, and the status bar names it', async () => {
    await workbench.open('wrong.ts');
    const lens = workbench.page.locator('.codelens-decoration a', { hasText: 'Run with Timeline' });
    await lens.waitFor();
    await workbench.takeScreenshot('lens');
    await lens.click();
    await status(/^\s*wrong\.ts$/).waitFor();
    await workbench.takeScreenshot('recording');
  });

  it('the Problems panel shows errors and stalls while the program runs, and unsettled tasks at the end', async () => {
    await workbench.command('Problems: Focus on Problems View');
    const problems = workbench.page.locator('.markers-panel .monaco-list-row');
    await problems.filter({ hasText: 'Unhandled rejection in fails: Error: boom' }).waitFor();
    await problems.filter({ hasText: 'busy blocked the event loop for' }).waitFor();
    expect(await problems.filter({ hasText: 'never settled' }).count()).toBe(0);
    writeFileSync(join(workspace, 'enough'), '');
    await problems.filter({ hasText: '2 calls of hang never settled' }).waitFor();
    await waitFor(async () => tracesIn(workspace).length === 1, 'the trace');
    await workbench.takeScreenshot('problems');
  });

  it('the status bar shows the most important finding, and a click selects its evidence', async () => {
    await status('Unhandled rejection in fails').click();
    await expect.poll(async () => detailOf(await workbench.timeline()), pollOptions).toContain('boom');
  });

  it('Show in Timeline selects the evidence of a problem', async () => {
    await workbench.command('Problems: Focus on Problems View');
    const problem = workbench.page.locator('.markers-panel .monaco-list-row', { hasText: 'hang never settled' });
    await problem.locator('a', { hasText: 'Show in Timeline' }).click();
    const timeline = await workbench.timeline();
    await expect.poll(() => detailOf(timeline), pollOptions).toContain('hang #1 has been waiting');
    await expect.poll(() => detailOf(timeline)).toContain('2 calls of hang never settled');
    await workbench.takeScreenshot('evidence');
  });

  it('Ctrl+K J selects the calls of the function at the cursor one by one', async () => {
    // Open the source in the first group, so that the timeline in the second one stays visible.
    await workbench.command('View: Focus First Editor Group');
    await workbench.open('wrong.ts');
    await goToLine(7);
    await pressChord('J');
    await status('wrong.ts:7: match 1 of 2').waitFor();
    const timeline = await workbench.timeline();
    await expect.poll(() => detailOf(timeline), pollOptions).toContain('hang #1');
    await pressChord('J');
    await status('wrong.ts:7: match 2 of 2').waitFor();
    await expect.poll(() => detailOf(timeline), pollOptions).toContain('hang #2');
    await workbench.takeScreenshot('from-line');
    await pressChord('Shift+J');
    await status('wrong.ts:7: match 1 of 2').waitFor();
    expect(await workbench.page.locator('.tab', { hasText: 'Timeline: wrong.ts' }).count()).toBe(1);
  });

  it('Ctrl+K J opens the latest run if no timeline is open, and reports if nothing ran at the line', async () => {
    await closeEditors(workbench);
    await workbench.open('wrong.ts');
    await goToLine(11);
    await pressChord('J');
    const timeline = await workbench.timeline();
    await expect.poll(() => detailOf(timeline), pollOptions).toContain('waits');
    await goToLine(1);
    await pressChord('J');
    await workbench.page.locator('.notification-toast', { hasText: 'No task ran at wrong.ts:1 in wrong.ts.' }).waitFor();
    await workbench.takeScreenshot('nothing-ran');
  });

  it('Ctrl+K J opens the timeline beside the source if its tab is hidden', async () => {
    await closeEditors(workbench);
    await workbench.command('Trace Concurrency: Open Latest Timeline');
    await workbench.timeline();
    // Quick Open lists the timeline under the same name.
    await (await workbench.findInExplorer('wrong.ts')).dblclick();
    await goToLine(7);
    await pressChord('J');
    await expect.poll(async () => detailOf(await workbench.timeline()), pollOptions).toContain('hang #1');
    await workbench.page.locator('.view-line', { hasText: 'async function hang' }).waitFor();
  });

  it('the editor menu has Show Line in Timeline, and commands hide and show the findings', async () => {
    await workbench.command('Notifications: Clear All Notifications');
    await workbench.page.locator('.view-line', { hasText: 'async function waits' }).click({ button: 'right' });
    await workbench.page.locator('.context-view .action-label', { hasText: 'Show Line in Timeline' }).waitFor();
    await workbench.page.keyboard.press('Escape');
    await workbench.command('Trace Concurrency: Clear Findings');
    await workbench.command('Problems: Focus on Problems View');
    await workbench.page.locator('.markers-panel', { hasText: 'No problems' }).waitFor();
    await workbench.command('Trace Concurrency: Show Findings');
    await workbench.page.locator('.markers-panel .monaco-list-row', { hasText: 'hang never settled' }).waitFor();
  });

  it('the source shows the times of the last run, which lead to the timeline, until it is edited', async () => {
    await closeEditors(workbench);
    await workbench.open('wrong.ts');
    const lens = (text: string | RegExp): Locator => workbench.page.locator('.codelens-decoration', { hasText: text }).first();
    const hint = workbench.page.locator('.view-line', { hasText: /sleep\(5\);\s*waited\s[\d.]+\sm?s/ });
    await hint.waitFor();
    await lens(/1.call.·.ran.+waited/)
      .locator('a')
      .click();
    await expect.poll(async () => detailOf(await workbench.timeline()), pollOptions).toMatch(/fails|busy/);
    await workbench.takeScreenshot('timings');
    appendFileSync(join(workspace, 'wrong.ts'), '// edited');
    await lens('this file has changed').waitFor();
    await hint.waitFor({ state: 'detached' });
  });

  it('the Runs view shows the number of findings and the duration', async () => {
    await workbench.page.locator('.activitybar .action-item a[aria-label^="Trace Concurrency"]').click();
    const row = workbench.page.locator('.sidebar .monaco-list-row', { hasText: 'wrong.ts' });
    await expect.poll(() => row.innerText(), pollOptions).toMatch(/\d findings · [\d.]+ s · /);
    await workbench.takeScreenshot('runs-counts');
  });
});
