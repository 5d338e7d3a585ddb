// Merging runs, and pulling them from a store, in the editor.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it, vi } from 'vitest';
import { commandLine, run } from '../e2e/support/runs.ts';
import { closeEditors, useSharedWorkbench, workspace } from '../support/vscode/sharedWorkbench.ts';
import { timeoutMs } from '../support/vscode/waitFor.ts';
import type { Workbench } from '../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
let startedAt: string;
useSharedWorkbench(async (shared) => {
  workbench = shared;
  startedAt = new Date().toISOString();
  for (const name of ['left', 'right']) {
    writeFileSync(join(workspace, `${name}.mjs`), `async function ${name}Work() { await null; }\nawait ${name}Work();`);
    await run(process.execPath, [commandLine, 'run', '--store', 'store', '--store-all', `${name}.mjs`], {
      cwd: workspace,
    });
  }
});

async function expectBothPrograms(tab: string): Promise<void> {
  await workbench.page.locator('.tab.active', { hasText: tab }).waitFor();
  const timeline = await workbench.timeline();
  for (const hasText of ['left.mjs', 'right.mjs']) await timeline.locator('.labels .row', { hasText }).first().waitFor();
}

it('Merge Traces… opens one timeline of the selected runs', async () => {
  const { page } = workbench;
  await workbench.chooseFromRunsMenu('Merge Traces…');
  await page.getByPlaceholder('Select the runs to merge').waitFor();
  for (const hasText of ['left.mjs', 'right.mjs']) await page.locator('.quick-input-list .monaco-list-row', { hasText }).first().click();
  await page.locator('.quick-input-widget .monaco-button', { hasText: 'OK' }).click();
  await expectBothPrograms('merged');
  await workbench.takeScreenshot('merged');
});

it('Pull from Store… asks for a store and a time, and opens what it has', async () => {
  const { page } = workbench;
  await closeEditors(workbench);
  await workbench.chooseFromRunsMenu('Pull from Store…');
  for (const [hasText, answer] of [
    ['The folder of the store', 'store'],
    ['A trace id, or a time', startedAt],
  ]) {
    await page.locator('.quick-input-widget', { hasText }).waitFor();
    await page.locator('.quick-input-widget input[type="text"]').fill(answer);
    await page.keyboard.press('Enter');
  }
  await expectBothPrograms('pulled');
});
