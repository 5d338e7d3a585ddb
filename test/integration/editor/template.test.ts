// A template from its creation in a subfolder to its picture, Break… and F5.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 5 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

async function accept(text: string): Promise<void> {
  await workbench.page.locator('.quick-input-widget').getByText(text).first().waitFor();
  await workbench.execute('workbench.action.acceptSelectedQuickOpenItem');
}

async function expectRunOfApp(window: Workbench, screenshot: string): Promise<void> {
  const timeline = await window.timeline('.status .counts');
  await timeline.getByText('messages among 4 nodes').filter({ visible: true }).first().waitFor();
  await window.takeScreenshot(screenshot);
  expect(await timeline.locator('.status').textContent()).toMatch(/ended normally.*4\sprocesses/s);
}

it('opens the app of a new project, and shows its run after one click', async () => {
  const { page } = workbench;
  await workbench.evaluate(({ commands }) => void commands.executeCommand('traceConcurrency.newFromTemplate', 'raft'));
  await page.locator('.quick-input-widget .label-name', { hasText: /^\s*\.\.\s*$/ }).waitFor();
  await page.getByRole('button', { name: 'Create Here' }).click();
  await accept('Name of the new project');
  await page.locator('.tab.active', { hasText: 'machine.ts' }).waitFor();
  // A notification hides after some seconds, but it stays in the list.
  await workbench.execute('notifications.showList');
  await page.locator('.notifications-center .monaco-button', { hasText: 'Run with Timeline' }).click();
  await workbench.execute('notifications.hideList');
  await expectRunOfApp(workbench, 'template-run');
});

it('finds its cluster with Break…, and shows a run although none has failed', async () => {
  const settings = join(workspace, 'raft/.vscode/settings.json');
  writeFileSync(settings, JSON.stringify({ ...JSON.parse(readFileSync(settings, 'utf8')), 'traceConcurrency.explore.runs': 3 }));
  const before = await workbench.timeline('.status .counts');
  await before.getByRole('button', { name: 'Break…' }).click();
  await accept('three servers');
  await accept('raft/invariants.ts');
  await workbench.timeline('text=No failure in 3 runs');
  const simulated = await workbench.timeline('.status :text("simulated run")');
  await simulated.getByText('messages among 4 nodes').filter({ visible: true }).first().waitFor();
  await workbench.takeScreenshot('template-break');
});

it('runs the app with F5 from the file that was opened first', async () => {
  await workbench.execute('traceConcurrency.closeTimelinePanel');
  await workbench.open('raft/app/machine.ts');
  await workbench.page.locator('.part.statusbar').press('F5');
  await workbench.page.locator('.quick-input-list').getByText('Node.js with Timeline', { exact: true }).click();
  await expectRunOfApp(workbench, 'template-f5-subfolder');
});

it('runs the app with F5 in its own window', async ({ onTestFinished }) => {
  const own = await workbench.openWorkspace(join(workspace, 'raft'));
  onTestFinished(() => own.page.close());
  await own.open('app/machine.ts');
  await own.page.locator('.part.statusbar').press('F5');
  // The question comes only if the Node.js of the login shell is too old.
  const offer = own.page.getByRole('button', { name: /^Use Node\.js/ });
  await offer.or(own.page.locator('.part.panel:visible')).first().waitFor();
  if (await offer.isVisible()) await offer.click();
  await expectRunOfApp(own, 'template-f5');
});
