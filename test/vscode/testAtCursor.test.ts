// Running a test from the editor, and finding it in the timeline.

import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { createProject } from '../support/runners/checkRunner.ts';
import { nodeTest } from '../support/runners/setups.ts';
import { useSharedWorkbench, workspace } from '../support/vscode/sharedWorkbench.ts';
import { timeoutMs } from '../support/vscode/waitFor.ts';
import type { Workbench } from '../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

it('Run Test at Cursor with Timeline reports a hanging test, and its problem opens it in the timeline', async () => {
  createProject(join(workspace, 'shop'), nodeTest);
  await workbench.open('shop.test.ts');
  await workbench.page.locator('.view-line', { hasText: "describe('shop'" }).click();
  await workbench.command('Trace Concurrency: Run Test at Cursor with Timeline');
  const timeline = await workbench.timeline();
  // The terminal opens at the first output, and would replace the Problems panel.
  await workbench.page.locator('.terminal-wrapper.active .xterm-rows').waitFor();
  await workbench.command('Problems: Focus on Problems View');
  const problem = workbench.page.locator('.markers-panel .monaco-list-row', { hasText: 'Test "shop › hangs" failed' });
  await problem.locator('a', { hasText: 'Show in Timeline' }).click();
  await expect.poll(() => timeline.locator('[data-page=selection]').innerText()).toContain('failed · test timed out');
  await workbench.takeScreenshot('failed-test');
});
