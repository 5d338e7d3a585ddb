// Findings in VS Code: the Problems panel, navigation between source and timeline, and the code lens.

import { appendFileSync, copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame, Locator } from 'playwright-core';
import { describe, expect, it, vi } from 'vitest';
import { createProject } from '../../support/runners/checkRunner.ts';
import { nodeTest } from '../../support/runners/setups.ts';
import { root } from '../../support/vscode/server.ts';
import { configure, resetWindow, runFile, useSharedWorkbench, withoutTimeline, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import { waitForFocus } from '../../support/vscode/waitForFocus.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench(async (shared) => {
  workbench = shared;
  await configure(workbench, withoutTimeline);
});

describe('findings', () => {
  const pollOptions = { timeout: 40_000, interval: 300 };

  const status = (text: string | RegExp): Locator => workbench.page.locator('.statusbar-item', { hasText: text });
  const detailOf = (timeline: Frame): Promise<string> => timeline.locator('[data-page=selection]').innerText();
  const pressChord = async (second: string): Promise<void> => {
    for (const key of ['Control+K', second]) await workbench.page.keyboard.press(key);
  };
  /** Shows wrong.ts in the first group, with the cursor in a line. */
  const goToLine = (line: number): Promise<void> =>
    workbench.evaluate(
      async ({ window, Range, Uri }, path, row) => {
        await window.showTextDocument(Uri.file(path), { viewColumn: 1, selection: new Range(row, 0, row, 0) });
      },
      join(workspace, 'wrong.ts'),
      line - 1,
    );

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
    await workbench.execute('workbench.panel.markers.view.focus');
    const problems = workbench.page.locator('.markers-panel .monaco-list-row');
    await problems.filter({ hasText: 'Unhandled rejection in fails: Error: boom' }).waitFor();
    await problems.filter({ hasText: 'busy blocked the event loop for' }).waitFor();
    expect(await problems.filter({ hasText: 'never settled' }).count()).toBe(0);
    writeFileSync(join(workspace, 'enough'), '');
    await problems.filter({ hasText: '2 calls of hang never settled' }).waitFor();
    await waitFor(async () => tracesIn(workspace).length === 1, 'the trace');
    await workbench.takeScreenshot('problems');
  });

  it('Ctrl+K J opens the latest run if no timeline is open, and reports if nothing ran at the line', async () => {
    await goToLine(11);
    await pressChord('J');
    const timeline = await workbench.timeline();
    await expect.poll(() => detailOf(timeline), pollOptions).toContain('waits');
    await goToLine(1);
    await pressChord('J');
    await workbench.page.locator('.notification-toast', { hasText: 'No task ran at wrong.ts:1 in wrong.ts.' }).waitFor();
    await workbench.takeScreenshot('nothing-ran');
  });

  it('the status bar shows the most important finding, and a click selects its evidence', async () => {
    await status('Unhandled rejection in fails').click();
    await expect.poll(async () => detailOf(await workbench.timeline()), pollOptions).toContain('boom');
  });

  it('Show in Timeline selects the evidence of a problem', async () => {
    await workbench.execute('workbench.panel.markers.view.focus');
    const problem = workbench.page.locator('.markers-panel .monaco-list-row', { hasText: 'hang never settled' });
    await problem.locator('a', { hasText: 'Show in Timeline' }).click();
    const timeline = await workbench.timeline();
    await expect.poll(() => detailOf(timeline), pollOptions).toContain('hang #1 has been waiting');
    await expect.poll(() => detailOf(timeline)).toContain('2 calls of hang never settled');
    await waitForFocus(timeline);
    await workbench.takeScreenshot('evidence');
  });

  it('Ctrl+K J selects the calls of the function at the cursor one by one', async () => {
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

  it('Ctrl+K J opens the timeline beside the source if its tab is hidden', async () => {
    await workbench.execute('workbench.action.joinAllGroups');
    await workbench.page.locator('.editor-group-container.locked').waitFor({ state: 'detached' });
    await goToLine(7);
    await pressChord('J');
    await expect.poll(async () => detailOf(await workbench.timeline()), pollOptions).toContain('hang #1');
    await workbench.page.locator('.view-line', { hasText: 'async function hang' }).waitFor();
  });

  it('the editor menu has Show Line in Timeline, and commands hide and show the findings', async () => {
    await workbench.execute('notifications.clearAll');
    await workbench.page.locator('.view-line', { hasText: 'async function waits' }).click({ button: 'right' });
    await workbench.page.locator('.context-view .action-label', { hasText: 'Show Line in Timeline' }).waitFor();
    await workbench.page.keyboard.press('Escape');
    await workbench.command('Trace Concurrency: Clear Findings');
    await workbench.execute('workbench.panel.markers.view.focus');
    await workbench.page.locator('.markers-panel', { hasText: 'No problems' }).waitFor();
    await workbench.command('Trace Concurrency: Show Findings');
    await workbench.page.locator('.markers-panel .monaco-list-row', { hasText: 'hang never settled' }).waitFor();
  });

  it('the source shows the times of the last run, which lead to the timeline, until it is edited', async () => {
    await workbench.execute('workbench.action.closePanel');
    await goToLine(14);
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
    await expect.poll(() => row.innerText(), pollOptions).toMatch(/\d findings · [\d.]+ m?s · /);
    await workbench.takeScreenshot('runs-counts');
  });
});

it('Run Test at Cursor with Timeline reports a hanging test, and its problem opens it in the timeline', async () => {
  await resetWindow(workbench);
  createProject(join(workspace, 'shop'), nodeTest);
  await workbench.open('shop.test.ts');
  await workbench.page.locator('.view-line', { hasText: "describe('shop'" }).click();
  await workbench.command('Trace Concurrency: Run Test at Cursor with Timeline');
  // The terminal opens at the first output, and would replace the Problems panel.
  await workbench.page.locator('.terminal-wrapper.active .xterm-rows').waitFor();
  await workbench.execute('workbench.panel.markers.view.focus');
  const problem = workbench.page.locator('.markers-panel .monaco-list-row', { hasText: 'Test "shop › hangs" failed' });
  await problem.locator('a', { hasText: 'Show in Timeline' }).click();
  const timeline = await workbench.timeline();
  await timeline.locator('.headline:visible', { hasText: 'hangs' }).waitFor();
  await timeline.locator('.current-finding', { hasText: 'test timed out' }).waitFor();
  await expect.poll(async () => (await timeline.locator('aside.panel').innerText()).match(/test timed out/g)).toHaveLength(1);
  await workbench.takeScreenshot('failed-test');
});

it('the timeline, the source and the Problems panel show a deadlock while the program runs', async () => {
  const { page } = workbench;
  await resetWindow(workbench);
  await configure(workbench, {});
  copyFileSync(join(root, 'test/programs/running/transfers.mjs'), join(workspace, 'transfers.mjs'));
  await workbench.open('transfers.mjs');
  await runFile(workbench, 'transfers.mjs');
  const timeline = await workbench.timeline('.finding:has-text("Deadlock: 2 calls of transfer")');
  await page.locator('.monaco-editor .squiggly-error').first().waitFor();
  await timeline.locator('.waiting', { hasText: /2 calls of transfer have waited .* at transfers.mjs:20/ }).waitFor({ state: 'attached' });
  await workbench.takeScreenshot('hang');
  await workbench.execute('workbench.panel.markers.view.focus');
  await page.locator('.markers-panel .monaco-list-row', { hasText: /Deadlock.*Ln 20/ }).waitFor();
  expect(await timeline.locator('.status .recording').isVisible()).toBe(true);
});

it('the buttons of a timeline stop its program and run it again', async () => {
  const timeline = await workbench.timeline();
  const running = workbench.page.locator('.statusbar-item:has(.codicon-record)', { hasText: 'transfers.mjs' });
  await timeline.getByRole('button', { name: /^Stop/ }).click();
  await running.waitFor({ state: 'detached' });
  await timeline.getByRole('button', { name: 'Run Again', exact: true }).click();
  await running.waitFor();
  await expect.poll(() => timeline.isDetached()).toBe(true);
});
