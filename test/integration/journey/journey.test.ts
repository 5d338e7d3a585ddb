// One journey through the packaged extension in VS Code: a project is created from a template and traced, and a program is debugged.

import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { toggleBreakpoint } from '../../support/vscode/debugging.ts';
import { installPackage } from '../../support/vscode/installInWindow.ts';
import { root } from '../../support/vscode/server.ts';
import { slowStartSettings } from '../../support/vscode/slowStart.ts';
import { newProjectPath } from '../../support/vscode/stored.ts';
import { waitFor } from '../../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

const workspace = newProjectPath();
let workbench: Workbench;

beforeAll(async () => {
  cpSync(join(root, 'test/fixtures/debugged.ts'), join(workspace, 'debugged.ts'));
  // This npm installs nothing. The template needs its dependencies only for its type check.
  writeFileSync(join(workspace, 'npm'), '#!/bin/sh\n', { mode: 0o755 });
  vi.stubEnv('PATH', `${workspace}:${process.env.PATH}`);
  // Each repaint of a live timeline is expensive without a GPU, so only the debugged program has one.
  const own = { heapSnapshot: false, timingsInSource: false, findings: 'afterwards', openTimeline: 'afterwards', ...slowStartSettings };
  const settings = Object.fromEntries(Object.entries(own).map(([name, value]) => [`traceConcurrency.${name}`, value]));
  const without = ['json', 'markdown-basics', 'markdown-language-features', 'theme-seti'];
  workbench = await openWorkbench(workspace, { settings, without }).finally(vi.unstubAllEnvs);
  await workbench.evaluate(({ commands }) => void commands.registerCommand('markdown.showPreview', () => {}));
  await installPackage(workbench);
});
beforeEach(({ task, onTestFailed }) => onTestFailed(() => workbench.recordFailure(task.name)));
afterAll(async () => {
  await workbench?.stop();
  rmSync(workspace, { recursive: true, force: true, maxRetries: 5 });
});

it('creates a project from a template of the gallery', async () => {
  const { page } = workbench;
  await workbench.begin('traceConcurrency.newFromTemplate');
  await (await workbench.timeline('button[value=threads]')).locator('button[value=threads]').click();
  const input = page.locator('.quick-input-widget');
  await input.getByText('Select the folder for the new project: Lab: Threads').waitFor();
  // The dialog accepts its folder once it has listed it.
  await input.locator('.label-name', { hasText: /^\s*\.\.\s*$/ }).waitFor();
  await input.getByRole('button', { name: 'Create Here' }).click();
  await input.getByText('Name of the new project').waitFor();
  await workbench.execute('workbench.action.acceptSelectedQuickOpenItem');
  await page.locator('.tab', { hasText: 'experiment.ts' }).waitFor();
});

it('traces the project in a terminal, and shows its timeline', async () => {
  const { page } = workbench;
  const timeline = await workbench.timeline('.status .outcome');
  await timeline.getByRole('button', { name: 'Run Again', exact: true }).waitFor();
  await timeline.locator('.labels .row', { hasText: 'main thread' }).first().waitFor({ state: 'attached' });
  expect(tracesIn(workspace)).toHaveLength(1);
  await workbench.execute('workbench.action.terminal.focus');
  await page.locator('.xterm-rows', { hasText: /Program\sended\s\(0\)/ }).waitFor();
});

it('stops at a breakpoint, where the live timeline shows the paused call and steps it', async () => {
  await workbench.execute('workbench.action.closeAllEditors');
  await workbench.evaluate((vscode) => vscode.workspace.getConfiguration('traceConcurrency').update('openTimeline', 'whileRunning'));
  await workbench.open('debugged.ts');
  await toggleBreakpoint(workbench, 6);
  await workbench.begin('traceConcurrency.debugCurrentFile');
  const timeline = await workbench.timeline('.debug-bar li:first-child:has-text("reserve")');
  const controlsAt = (line: number) => timeline.getByRole('group', { name: 'Paused thread' }).filter({ hasText: `debugged.ts:${line}` });
  await timeline.locator('.details-summary', { hasText: 'reserve' }).waitFor();
  await timeline.locator('.now', { hasText: 'now' }).waitFor();
  await controlsAt(6).getByRole('button', { name: 'Step Over' }).click();
  await controlsAt(7).waitFor();
  await workbench.evaluate(({ debug }) => debug.stopDebugging());
  await waitFor(() => tracesIn(workspace).length === 2, 'the trace');
  await timeline.locator('.debug-bar').waitFor({ state: 'hidden' });
});
