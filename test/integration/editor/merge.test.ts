// Merging runs, and pulling them from a store, in the editor.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { it, vi } from 'vitest';
import { root } from '../../support/vscode/server.ts';
import { closeEditors, configure, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { addStoredRun } from '../../support/vscode/stored.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench(async (shared) => {
  workbench = shared;
  for (const name of ['words', 'report']) addStoredRun(workspace, name);
  cpSync(join(root, 'test/fixtures/releases/108ee9d4/store'), join(workspace, 'store'), { recursive: true });
  // The Runs view would analyze each trace.
  await configure(workbench, { 'traceConcurrency.findings': 'never' });
  await workbench.execute('traceConcurrency.refreshRuns');
});

async function expectPrograms(tab: string, ...programs: readonly string[]): Promise<void> {
  await workbench.page.locator('.tab.active', { hasText: tab }).waitFor();
  const timeline = await workbench.timeline();
  for (const hasText of programs) await timeline.locator('.labels .row', { hasText }).first().waitFor();
}

it('Merge Traces… opens one timeline of the selected runs', async () => {
  const { page } = workbench;
  await workbench.chooseFromRunsMenu('Merge Traces…');
  await page.getByPlaceholder('Select the runs to merge').waitFor();
  for (const hasText of ['two words.ts', 'report.ts'])
    await page.locator('.quick-input-list .monaco-list-row', { hasText }).first().click();
  await page.locator('.quick-input-widget .monaco-button', { hasText: 'OK' }).click();
  await expectPrograms('merged', 'two words.ts', 'report.ts');
  await workbench.takeScreenshot('merged');
});

it('Pull from Store… asks for a store and a time, and opens what it has', async () => {
  const { page } = workbench;
  await closeEditors(workbench);
  await workbench.chooseFromRunsMenu('Pull from Store…');
  for (const [hasText, answer] of [
    ['The folder of the store', 'store'],
    ['A trace id, or a time', '2026-12-28T12:21:36Z'],
  ]) {
    await page.locator('.quick-input-widget', { hasText }).waitFor();
    await page.locator('.quick-input-widget input[type="text"]').fill(answer);
    await page.keyboard.press('Enter');
  }
  await expectPrograms('pulled', 'shop.mjs');
});
