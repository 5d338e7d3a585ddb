// Programs that the user has started: recorded terminals, attaching to a process, and runs of the command line.

import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { timedRules } from '../../support/anySpeed.ts';
import { root } from '../../support/vscode/server.ts';
import { configure, resetWindow, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';
import { start } from '../../unit/cli/commandLine.ts';

vi.setConfig({ testTimeout: 6 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench(async (shared) => {
  workbench = shared;
  // Any finding replaces the icon that says how a run has ended.
  await configure(workbench, { 'traceConcurrency.ignoredRules': timedRules });
});

async function enterCommand(command: string): Promise<void> {
  // The shell may find an old Node.
  writeFileSync(join(workspace, 'go'), `PATH="${dirname(process.execPath)}:$PATH"; ${command}`);
  await workbench.page.locator('.terminal-wrapper.active .xterm-rows', { hasText: /[$#]/ }).waitFor();
  await workbench.evaluate(({ window }) => window.activeTerminal!.sendText('sh go'));
}

it('records the programs of a terminal until that is turned off in the status bar', async ({ onTestFinished }) => {
  const item = workbench.page.locator('.statusbar-item', { hasText: 'Recording Terminals' });
  const shellFile = join(workbench.server.home, '.zshrc');
  onTestFinished(async () => {
    rmSync(shellFile);
    if (await item.isVisible()) await item.click();
  });
  writeFileSync(shellFile, 'export NODE_OPTIONS=--no-warnings');
  const runs = await workbench.runs();
  await workbench.command('Trace Concurrency: Start Recording Terminals');
  await workbench.waitForNotification('.zshrc overwrites NODE_OPTIONS');
  await (await workbench.waitForNotification('are now recorded')).getByRole('button', { name: 'New Terminal' }).click();
  await workbench.takeScreenshot('terminals-warning');
  await workbench.clearNotifications();
  await enterCommand('npm run greet; node slow.ts');
  await runs.filter({ hasText: /slow\.ts.*recording/ }).waitFor();
  await runs.filter({ hasText: 'two words.ts' }).locator('.codicon-circle-large-outline').waitFor();
  await workbench.takeScreenshot('terminals');
  await workbench.command('Trace Concurrency: Stop Program');
  await runs.filter({ hasText: 'slow.ts' }).locator('.codicon-stop-circle').waitFor();

  await item.click();
  await item.waitFor({ state: 'hidden' });
  writeFileSync(join(workspace, 'check.cjs'), 'require("fs").writeFileSync(typeof __tc$, "")');
  await enterCommand('node check.cjs');
  await waitFor(() => existsSync(join(workspace, 'undefined')), 'the program to run without the tracer');
  expect(tracesIn(workspace)).toHaveLength(2);
});

it('attaches to a process, which keeps running after it is detached', async () => {
  const program = start(workspace, process.execPath, ['--inspect-port=0', 'slow.ts']);
  await program.output('round');
  await workbench.command('Trace Concurrency: Attach to Process…');
  const row = workbench.page.locator('.quick-input-list .monaco-list-row', { hasText: `slow.ts${program.child.pid}` });
  await row.waitFor();
  await workbench.takeScreenshot('attach-list');
  await row.click();
  await workbench.page.locator('.quick-input-list .monaco-list-row', { hasText: 'Record callbacks' }).click();
  await workbench.timeline();
  await workbench.page.locator('.statusbar-item:has(.codicon-terminal)', { hasText: 'Recording process' }).waitFor();
  await workbench.page.locator('.statusbar-item:has(.codicon-record)', { hasText: `Process ${program.child.pid}` }).waitFor();
  await workbench.page.locator('.statusbar-item', { hasText: 'Detach' }).click();
  await (await workbench.runs()).filter({ hasText: '--inspect-port' }).locator('.codicon-stop-circle').first().waitFor();
  await workbench.takeScreenshot('attach');
  writeFileSync(join(workspace, 'enough'), '');
  expect((await program.ended).code).toBe(0);
});

it('shows a live run that was started from the command line, and takes a closer look at it', async () => {
  await resetWindow(workbench);
  rmSync(join(workspace, 'enough'));
  const outside = start(workspace, process.execPath, [join(root, 'dist/cli.cjs'), 'run', '--quiet', '--level', 'watch', 'slow.ts']);
  const listed = (await workbench.runs()).filter({ hasText: /slow\.ts.*recording/ });
  await outside.output('round');
  await workbench.execute('traceConcurrency.refreshRuns');
  await listed.click();
  const timeline = await workbench.timeline();
  await timeline.locator('.status .recording', { hasText: /^recording/ }).waitFor();
  await timeline.locator('.labels .row', { hasText: 'step' }).waitFor();
  await timeline.getByRole('button', { name: /^Look closer/ }).click();
  await timeline.locator('.labels .row', { hasText: 'main thread' }).click();
  await timeline
    .locator('.properties', { hasText: /level watch, sampled to 10\.0 ms, starting at .*; closer look on demand, starting at/ })
    .waitFor();
  await workbench.takeScreenshot('closer-look');
  writeFileSync(join(workspace, 'enough'), '');
  await timeline.locator('.status .recording').waitFor({ state: 'hidden' });
  expect((await outside.ended).code).toBe(0);
});
