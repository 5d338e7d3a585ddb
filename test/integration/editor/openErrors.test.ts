// Error messages: for unsupported Node versions, programs that fail to start, and damaged, deleted or invalid traces.

import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { onlyThorough } from '../../support/thorough.ts';
import { selectWithKeys } from '../../support/vscode/selectWithKeys.ts';
import { installedFolderOf, root } from '../../support/vscode/server.ts';
import { closeEditors, configure, runFile, useSharedWorkbench, withoutTimeline, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { copyRelocated, storedFolder, storedProject } from '../../support/vscode/stored.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
  cpSync(join(workspace, 'report.ts'), join(workspace, 'broken.ctrace'));
  writeFileSync(join(workspace, 'empty.ctrace'), '');
  copyRelocated(join(storedFolder, 'words.ctrace'), join(workspace, 'given.ctrace'), storedProject, workspace);
});

describe('error messages', () => {
  it('reports a missing Node executable and does not try another one', async () => {
    await configure(workbench, { 'traceConcurrency.node': '/no/such/node' });
    await runFile(workbench, 'two words.ts');
    expect(await (await workbench.waitForNotification('No supported Node.js')).innerText()).toContain(
      '/no/such/node: not a Node.js executable',
    );
    expect(existsSync(join(workspace, '.trace-concurrency'))).toBe(false);
    await workbench.clearNotifications();
  });

  it('reports that the configured Node is too old, and offers to choose another', async () => {
    const old = join(workspace, 'old-node');
    writeFileSync(old, '#!/bin/sh\necho v18.20.4\n', { mode: 0o755 });
    await configure(workbench, { ...withoutTimeline, 'traceConcurrency.node': old });
    await runFile(workbench, 'slow.ts');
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
    await runFile(workbench, 'two words.ts');
    await waitFor(() => tracesIn(workspace).length === 1, 'the trace');
    await closeEditors(workbench);
  });

  it('one click replaces a Node.js that is too old, names the new one, and runs the program', async () => {
    const old = join(workspace, 'old-node');
    writeFileSync(old, '#!/bin/sh\necho v20.11.0\n', { mode: 0o755 });
    await configure(workbench, { ...withoutTimeline, 'traceConcurrency.node': old });
    await runFile(workbench, 'two words.ts');
    await workbench.page.locator('.notification-toast .monaco-button', { hasText: /^Use Node\.js \d/ }).click();
    await workbench.waitForNotification('Traced programs now run with Node.js');
    await waitFor(() => tracesIn(workspace).length === 2, 'the trace');
    expect(readFileSync(join(workspace, '.vscode', 'settings.json'), 'utf8')).not.toContain(old);
  });

  it('refers to the terminal if a program can’t be started', async () => {
    const settings = { 'traceConcurrency.node': process.execPath, 'traceConcurrency.environment': { PATH: '/no/such/folder' } };
    await configure(workbench, settings);
    await workbench.begin('traceConcurrency.runNpmScript');
    await workbench.page.locator('.quick-input-list .monaco-list-row', { hasText: 'greet' }).click();
    expect(await (await workbench.waitForNotification('No trace was recorded')).innerText()).toContain(
      'No trace was recorded for npm run greet. See the terminal for details.',
    );
    const timeline = await workbench.timeline('[data-state=unreadable]');
    expect(await timeline.locator('.box').innerText()).toMatch(/No trace was recorded[\s\S]*See the terminal/);
    await workbench.takeScreenshot('not-started');
    await workbench.clearNotifications();
    await closeEditors(workbench);
  });

  it('reports if the worker that reads a trace exits, and offers to open the trace again', async ({ onTestFinished }) => {
    const triggerFile = join(workspace, 'deadly');
    const exitOnTrigger = `setInterval(() => require('node:fs').existsSync(${JSON.stringify(triggerFile)}) && process.exit(7), 50);`;
    const worker = join(installedFolderOf(workbench.server), 'dist/timelineWorker.cjs');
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
  });

  it('restores the timeline after its webview was reloaded', async () => {
    const before = await workbench.timeline();
    await before.locator('.labels .row', { hasText: 'greet' }).waitFor();
    await workbench.execute('workbench.action.webview.reloadWebviewAction');
    await waitFor(() => before.isDetached(), 'the webview to close');
    await (await workbench.timeline()).locator('.labels .row', { hasText: 'greet' }).waitFor();
  });

  it('keeps showing a deleted trace until it is opened again', async () => {
    const timeline = await workbench.timeline();
    rmSync(join(workspace, 'given.ctrace'));
    await selectWithKeys(timeline, 'greet');
    await closeEditors(workbench);
    await workbench.execute('workbench.action.reopenClosedEditor');
    const again = await workbench.timeline('[data-state=unreadable]');
    expect(await again.locator('.box').innerText()).toMatch(/no such file[\s\S]*run the program again/);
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
});
