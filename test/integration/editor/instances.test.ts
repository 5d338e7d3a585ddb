// From an empty Messages view to a row for each instance, and back.

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { pick } from '../../support/vscode/debugging.ts';
import { root } from '../../support/vscode/server.ts';
import { closeEditors, configure, runFile, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench(async (shared) => {
  workbench = shared;
  for (const name of ['runners.cjs', 'relay.cjs']) copyFileSync(join(root, 'test/programs/nodes/runners.cjs'), join(workspace, name));
  await workbench.open('runners.cjs');
});

it('an empty Messages view runs the program again with its likely class', async () => {
  await configure(workbench, { 'traceConcurrency.instances': ['OfAnotherProgram'] });
  await runFile(workbench, 'runners.cjs');
  const view = await workbench.timeline('.views');
  await view.getByRole('button', { name: 'Messages', exact: true }).click();
  expect(await view.locator('.node-offer code').innerText()).toBe('--instances Runner --state phase');
  await view.locator('.page > p:visible', { hasText: 'matched nothing' }).waitFor();
  await workbench.takeScreenshot('messages-empty');
  expect(await view.locator('.page:visible').innerText()).toContain('To take one back, clear it in Choose values…');
  await view.locator('.node-offer button').click();
  await workbench.timeline('.message-names li:has-text("takeBaton")');
});

it('the chooser offers a field that changes, and the menu of a class takes its nodes back', async () => {
  const { page } = workbench;
  const view = await workbench.timeline('.message-names');
  await view.getByRole('button', { name: 'Run Again', exact: true }).waitFor();
  await view.getByRole('button', { name: 'Choose values…' }).click();
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'handovers' }).getByText('changed in this run').waitFor();
  await pick(workbench, 'handovers');
  await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
  await workbench.waitForNotification('States: phase, handovers. Nodes: the instances of Runner.');
  await workbench.clearNotifications();
  await closeEditors(workbench);
  await workbench.open('relay.cjs');
  await page.locator('.view-line > span', { hasText: /class\sRunner/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Show Instances as Nodes' }).hover();
  await page.keyboard.press('Enter');
  await page
    .locator('.notification-toast', { hasText: 'States: phase', hasNotText: 'instances of' })
    .getByRole('button', { name: 'Run Again: runners.cjs' })
    .waitFor();
  await page.getByRole('button', { name: 'Run relay.cjs' }).hover();
  await workbench.takeScreenshot('messages-run-again');
});
