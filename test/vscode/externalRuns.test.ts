// Runs that were started by another window or by the command line.

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Frame } from 'playwright-core';
import { describe, expect, it, vi } from 'vitest';
import { isRunning } from '../../src/host/runFolder/writers.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { findProcesses } from '../support/vscode/processes.ts';
import { root } from '../support/vscode/server.ts';
import { closeEditors, resetWindow, useSharedWorkbench, workspace } from '../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../support/vscode/waitFor.ts';
import type { Workbench } from '../support/vscode/workbench.ts';
import { tracesIn, waitForPids } from '../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 6 * timeoutMs, hookTimeout: 3 * timeoutMs });

const isRecording = (timeline: Frame): Promise<void> => timeline.locator('.status .recording', { hasText: /^recording/ }).waitFor();

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

describe('external runs', () => {
  // A second window costs as much as ten other tests.
  it('with two windows, each shows the run of the other but can’t stop it', async ({ onTestFinished }) => {
    await workbench.open('family.ts');
    await workbench.command('Trace Concurrency: Run Current File');
    await isRecording(await workbench.timeline());
    await closeEditors(workbench);
    const pids = await waitForPids(workspace);

    const other = await workbench.openWorkspace(workspace);
    onTestFinished(() => other.page.close());
    const listed = (await other.runs()).filter({ hasText: 'family.ts' });
    await listed.waitFor();
    await expect.poll(() => listed.getAttribute('aria-label')).toContain('recording');
    const offered = await other.listMenuItems(listed);
    expect(offered).toContain('Open Timeline');
    for (const item of ['Stop Program', 'Delete', 'Rename…']) expect(offered).not.toContain(item);
    await listed.click();
    await isRecording(await other.timeline());
    await other.takeScreenshot('run-of-another-window');

    await other.command('View: Close All Editors');
    await other.open('two words.ts');
    await other.command('Trace Concurrency: Run Current File');
    await waitFor(() => tracesIn(workspace).length === 1, 'the trace of the other window');
    const hosts = findProcesses(workbench.server, '--type=extensionHost');
    // Unlike closing the page, this lets VS Code deactivate its extensions.
    await other.page.goto('about:blank');
    await waitFor(() => !hosts.every(isRunning), 'the extension host of the other window to end');
    expect(pids.filter(isRunning)).toEqual(pids);

    await workbench.command('Trace Concurrency: Stop Program');
    await waitFor(() => !pids.some(isRunning), 'the processes to end');
    await waitFor(() => tracesIn(workspace).length === 2, 'both traces');
    const found = tracesIn(workspace).map((name) => {
      const { trace } = loadTrace(join(workspace, '.trace-concurrency', name));
      return `${basename(trace.header.command[0])}: ${trace.lanes.filter(({ kind }) => kind === 'process').length}`;
    });
    expect(found.sort()).toEqual(['family.ts: 3', 'two words.ts: 1']);
  });

  it('shows a live run that was started from the command line, and takes a closer look at it', async () => {
    const outside = spawn(process.execPath, [join(root, 'dist/cli.cjs'), 'run', '--quiet', '--level', 'watch', 'slow.ts'], {
      cwd: workspace,
      stdio: 'ignore',
    });
    const listed = (await workbench.runs()).filter({ hasText: 'slow.ts' });
    await waitFor(async () => {
      await resetWindow(workbench);
      await workbench.runs();
      await listed.waitFor({ timeout: 3000 });
      return true;
    }, 'the run in the list');
    await listed.click();
    const timeline = await workbench.timeline();
    await isRecording(timeline);
    await timeline.locator('.labels .row', { hasText: 'step' }).waitFor();
    await timeline.getByRole('button', { name: /^Look closer/ }).click();
    await timeline.locator('.labels .row', { hasText: 'main thread' }).click();
    await timeline
      .locator('.properties', { hasText: /level watch, sampled to 10\.0 ms, starting at .*; closer look on demand, starting at/ })
      .waitFor();
    await workbench.takeScreenshot('closer-look');
    writeFileSync(join(workspace, 'enough'), '');
    await timeline.locator('.status .recording').waitFor({ state: 'hidden' });
    await waitFor(() => outside.exitCode === 0, 'the end of the program');
  });
});
