// Imports in the editor: by Open With, and by dropping a file on the Runs view.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { closeEditors, configure, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { addStoredRun } from '../../support/vscode/stored.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
  const log = 'client {"client":1}\nping\nserver {"client":1, "server":1}\npong\nclient {"client":2, "server":1}\ndone\n';
  for (const name of ['hosts.log', 'dropped.log']) writeFileSync(join(workspace, name), log);
});

it('opens a log as text, and imports it by Open With', async () => {
  const { page } = workbench;
  await workbench.open('hosts.log');
  await expect.poll(() => page.locator('.editor-instance .view-lines').innerText()).toContain('pong');
  await workbench.begin('workbench.action.reopenWithEditor');
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Import as Concurrency Trace' }).click();
  await page.locator('.tab.active[data-resource-name="hosts.log.ctrace"]').waitFor();
  await workbench.waitForNotification('was guessed');
  await workbench.clearNotifications();
  await closeEditors(workbench);
});

it('imports a file that is dropped on the Runs view', async () => {
  const { page } = workbench;
  // An analysis of the trace would replace its row during the drag.
  await configure(workbench, { 'traceConcurrency.findings': 'never' });
  addStoredRun(workspace, 'words');
  await workbench.execute('traceConcurrency.refreshRuns');
  await workbench.open('dropped.log');
  const run = (await workbench.runs()).filter({ hasText: 'two words.ts' }).first();
  await run.waitFor();
  await page.locator('.tab[data-resource-name="dropped.log"]').hover();
  await page.mouse.down();
  // The pointer moves in steps, because one jump does not always start a drag, and a list accepts a drop only after a move over it.
  const { x, y, width, height } = (await run.boundingBox())!;
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 20 });
  await page.locator('.sidebar .monaco-list-row.drop-target').waitFor();
  await page.mouse.up();
  await page.locator('.tab[data-resource-name="dropped.log.ctrace"]').waitFor();
  await workbench.clearNotifications();
});
