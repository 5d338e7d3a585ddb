// Comparing two runs in the editor.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { closeEditors, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { addStoredRun, storedFolder } from '../../support/vscode/stored.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

it('Compare Traces… shows a swap, which leads to its source line and to its wait in a timeline', async () => {
  const { page } = workbench;
  cpSync(join(storedFolder, 'programs/bank.mjs'), join(workspace, 'bank.mjs'));
  for (const name of ['lucky', 'unlucky']) addStoredRun(workspace, name);
  await workbench.execute('traceConcurrency.refreshRuns');
  await workbench.command('Trace Concurrency: Compare Traces…');
  for (const prompt of ['Select the first run', 'Select the run to compare with']) {
    await page.getByPlaceholder(prompt).waitFor();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'bank.mjs' }).first().click();
  }
  const panel = page.locator('.part.panel');
  await panel.getByText('In A, deposit resumed at bank.mjs:3 before withdraw resumed at bank.mjs:7.').click();
  await page.locator('.part.statusbar').getByText('Ln 3, Col 3').waitFor();
  await panel.getByText('B: withdraw resumed at bank.mjs:7').click();
  const timeline = await workbench.timeline();
  await expect.poll(() => timeline.locator('[data-page=selection]').innerText()).toContain('bank.mjs:7');
  await workbench.takeScreenshot('comparison');
  await panel.getByRole('button', { name: 'Close Comparison' }).click();
});

it('Compare… in the header of a timeline asks only for the other run', async () => {
  const { page } = workbench;
  await closeEditors(workbench);
  await workbench.command('Trace Concurrency: Open Latest Timeline');
  await (await workbench.timeline()).getByRole('button', { name: 'Compare…' }).click();
  await page.getByPlaceholder('Select the run to compare with').waitFor();
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'bank.mjs' }).first().click();
  await page.getByText('In A, deposit resumed at bank.mjs:3 before').waitFor();
  await page.getByRole('button', { name: 'Close Comparison' }).click();
});
