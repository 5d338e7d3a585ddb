// Error messages: for unsupported Node versions, programs that fail to start, and damaged, deleted or invalid traces.

import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { onlyThorough } from '../support/thorough.ts';
import { selectWithKeys } from '../support/vscode/selectWithKeys.ts';
import { root } from '../support/vscode/server.ts';
import { closeEditors, configure, useSharedWorkbench, workspace } from '../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../support/vscode/waitFor.ts';
import type { Workbench } from '../support/vscode/workbench.ts';
import { tracesIn } from '../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
  cpSync(join(workspace, 'report.ts'), join(workspace, 'broken.ctrace'));
  writeFileSync(join(workspace, 'empty.ctrace'), '');
  const cliArguments = ['run', '--quiet', '--out', join(workspace, 'given.ctrace'), 'two words.ts'];
  execFileSync(process.execPath, [join(root, 'dist/cli.cjs'), ...cliArguments], { cwd: workspace, stdio: 'ignore' });
  writeFileSync(join(workspace, 'wrong words.ts'), 'const half: string = ;\n');
  const whole = readFileSync(join(workspace, 'given.ctrace'));
  writeFileSync(join(workspace, 'half.ctrace'), whole.subarray(0, whole.length - 40));
});

describe('error messages', () => {
  it('reports a missing Node executable and does not try another one', async () => {
    await configure(workbench, { 'traceConcurrency.node': '/no/such/node' });
    await workbench.open('two words.ts');
    await workbench.command('Trace Concurrency: Run Current File');
    expect(await (await workbench.waitForNotification('No supported Node.js')).innerText()).toContain(
      '/no/such/node: not a Node.js executable',
    );
    expect(existsSync(join(workspace, '.trace-concurrency'))).toBe(false);
    await workbench.clearNotifications();
  });

  it('reports that the configured Node is too old, and offers to choose another', async () => {
    const old = join(workspace, 'old-node');
    writeFileSync(old, '#!/bin/sh\necho v18.20.4\n', { mode: 0o755 });
    await configure(workbench, { 'traceConcurrency.node': old });
    await workbench.open('slow.ts');
    await workbench.command('Trace Concurrency: Run Current File');
    const toast = workbench.page.locator('.notification-toast', { hasText: 'No supported Node.js' });
    await toast.waitFor();
    const message = await toast.innerText();
    for (const part of ['Expected 22.18', 'old-node: 18.20.4', 'Choose Node.js…', 'Open Settings']) expect(message).toContain(part);
    expect(existsSync(join(workspace, '.trace-concurrency'))).toBe(false);
    await workbench.takeScreenshot('old-node');
  });

  it('runs programs with the Node that the user chooses in the error message', async () => {
    await workbench.page.locator('.notification-toast .monaco-button', { hasText: 'Choose Node.js…' }).click();
    await workbench.enterPath(process.execPath);
    await workbench.waitForNotification(`Node.js ${process.versions.node}`);
    await workbench.clearNotifications();
    expect(readFileSync(join(workspace, '.vscode', 'settings.json'), 'utf8')).toContain(process.execPath);
    await workbench.open('two words.ts');
    await workbench.command('Trace Concurrency: Run Current File');
    await waitFor(() => tracesIn(workspace).length === 1, 'the trace');
    await closeEditors(workbench);
  });

  it('refers to the terminal if a program can’t be started', async () => {
    const settings = { 'traceConcurrency.node': process.execPath, 'traceConcurrency.environment': { PATH: '/no/such/folder' } };
    await configure(workbench, settings);
    await workbench.command('Trace Concurrency: Run npm Script');
    await workbench.page.locator('.quick-input-list .monaco-list-row', { hasText: 'greet' }).click();
    expect(await (await workbench.waitForNotification('No trace was recorded')).innerText()).toContain(
      'No trace was recorded for npm run greet. See the terminal for details.',
    );
    const timeline = await workbench.timeline('[data-state=unreadable]');
    expect(await timeline.locator('.box').innerText()).toMatch(/No trace was recorded[\s\S]*See the terminal/);
    await workbench.takeScreenshot('not-started');
    await configure(workbench, {});
    await closeEditors(workbench);
  });

  it('shows the error of a program that fails immediately', async () => {
    await workbench.open('wrong words.ts');
    await workbench.command('Trace Concurrency: Run Current File');
    const timeline = await workbench.timeline('.headline:has-text("Expression expected")');
    await timeline.locator('.status .outcome', { hasText: 'exit code 1' }).waitFor();
    await workbench.takeScreenshot('failed-program');
    await closeEditors(workbench);
  });

  it('opens the first part of a truncated trace and reports what is missing', async () => {
    await workbench.open('half.ctrace');
    const timeline = await workbench.timeline('.notice');
    expect(await timeline.locator('.notice').innerText()).toMatch(/damaged|missing|cut/);
    await timeline.locator('.labels .row').first().waitFor();
    await workbench.takeScreenshot('half');
    await closeEditors(workbench);
  });

  it('restores the timeline after its webview was reloaded', async () => {
    await workbench.open('given.ctrace');
    const before = await workbench.timeline();
    await before.locator('.labels .row', { hasText: 'greet' }).waitFor();
    await workbench.command('Developer: Reload Webviews');
    await waitFor(() => before.isDetached(), 'the webview to close');
    await (await workbench.timeline()).locator('.labels .row', { hasText: 'greet' }).waitFor();
    await closeEditors(workbench);
  });

  it('reports if the worker that reads a trace exits, and offers to open the trace again', async ({ onTestFinished }) => {
    const extensions = join(workbench.server.home, 'extensions');
    const installed = readdirSync(extensions).find((name) => name.startsWith('trace-concurrency'))!;
    const triggerFile = join(workspace, 'deadly');
    const exitOnTrigger = `setInterval(() => require('node:fs').existsSync(${JSON.stringify(triggerFile)}) && process.exit(7), 50);`;
    const worker = join(extensions, installed, 'dist/timelineWorker.cjs');
    onTestFinished(() => cpSync(join(root, 'dist/timelineWorker.cjs'), worker));
    appendFileSync(worker, `\n${exitOnTrigger}\n`);
    await workbench.open('given.ctrace');
    await (await workbench.timeline()).locator('.labels .row', { hasText: 'greet' }).waitFor();
    writeFileSync(triggerFile, '');
    const timeline = await workbench.timeline('[data-state=unreadable]');
    expect(await timeline.locator('.box').innerText()).toMatch(/exited unexpectedly with code 7[\s\S]*open it again/);
    await workbench.takeScreenshot('reader-died');
    rmSync(triggerFile);
    await timeline.locator('.retry').click();
    await (await workbench.timeline()).locator('.labels .row', { hasText: 'greet' }).waitFor();
    await closeEditors(workbench);
  });

  it.each([
    ['broken.ctrace', /expected a trace[\s\S]*Run the program again/],
    ...onlyThorough(['empty.ctrace', /empty file[\s\S]*Run the program again/]),
  ] as const)('explains why %s can’t be opened and what to do', async (name, expected) => {
    await workbench.open(name);
    const timeline = await workbench.timeline('[data-state=unreadable]');
    expect(await timeline.locator('.box').innerText()).toMatch(expected);
    await workbench.takeScreenshot(name);
    await closeEditors(workbench);
  });

  it('keeps showing a deleted trace until it is opened again', async () => {
    await workbench.open('given.ctrace');
    const timeline = await workbench.timeline();
    rmSync(join(workspace, 'given.ctrace'));
    await selectWithKeys(timeline, 'greet');
    await closeEditors(workbench);
    await workbench.command('View: Reopen Closed Editor');
    const again = await workbench.timeline('[data-state=unreadable]');
    expect(await again.locator('.box').innerText()).toMatch(/no such file[\s\S]*run the program again/);
  });
});
