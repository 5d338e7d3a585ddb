// A deadlock is explained in the editor while the program hangs.

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { root } from '../support/vscode/server.ts';
import { useSharedWorkbench, workspace } from '../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../support/vscode/waitFor.ts';
import type { Workbench } from '../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
  copyFileSync(join(root, 'test/programs/running/transfers.mjs'), join(workspace, 'transfers.mjs'));
});

it('the timeline, the source and the Problems panel show a deadlock while the program runs', async () => {
  const { page } = workbench;
  await workbench.open('transfers.mjs');
  await workbench.command('Run Current File with Timeline');
  const timeline = await workbench.timeline('.finding:has-text("Deadlock: 2 calls of transfer")');
  await page.locator('.monaco-editor .squiggly-error').first().waitFor();
  await timeline.locator('.waiting', { hasText: /2 calls of transfer have waited .* at transfers.mjs:20/ }).waitFor({ state: 'attached' });
  await workbench.takeScreenshot('hang');
  await workbench.command('Problems: Focus on Problems View');
  await page.locator('.markers-panel .monaco-list-row', { hasText: /Deadlock.*Ln 20/ }).waitFor();
  expect(await timeline.locator('.status .recording').isVisible()).toBe(true);

  await timeline.getByRole('button', { name: /^Stop/ }).click();
  await timeline.getByRole('button', { name: /^Run Again/ }).click();
  await waitFor(() => timeline.isDetached(), 'the timeline of the next run');
  await workbench.timeline('.status .recording');
});
