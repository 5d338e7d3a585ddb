// Cleanup of runs: if the terminal process, the window or the extension host ends, all processes of the run end and its trace is complete.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { isThorough } from '../../support/thorough.ts';
import { findProcesses } from '../../support/vscode/processes.ts';
import { closeEditors, configure, runFile, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn, waitForPids } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
  return configure(workbench, { 'traceConcurrency.findings': 'never' });
});

describe.runIf(process.platform !== 'win32')('process cleanup', () => {
  /** Runs a program that starts two child processes, one of them detached. Resolves with the ids of all three. */
  const startProcessTree = async (): Promise<readonly number[]> => {
    rmSync(join(workspace, 'pids.json'), { force: true });
    await runFile(workbench, 'family.ts');
    await (await workbench.timeline()).locator('.status .recording', { hasText: /^recording/ }).waitFor();
    const pids = await waitForPids(workspace);
    expect(pids.filter(isRunning)).toEqual(pids);
    return pids;
  };

  it('all processes of a run end and its trace is written if the terminal process is killed', async () => {
    const pids = await startProcessTree();
    for (const terminal of findProcesses(workbench.server, 'terminalMain.cjs', 'family.ts')) process.kill(terminal, 'SIGKILL');
    await waitFor(() => !pids.some(isRunning), 'the processes to end');
    await waitFor(() => tracesIn(workspace).length === 1, 'the trace');
    await (await workbench.timeline()).locator('.status .outcome', { hasText: 'stopped by' }).waitFor();
    await workbench.page.locator('.statusbar-item', { hasText: 'family.ts' }).waitFor({ state: 'detached' });
    expect(await workbench.page.locator('.notification-toast', { hasText: 'No trace was recorded' }).count()).toBe(0);
    await closeEditors(workbench);
  });

  // A reload costs as much as ten other tests. webview.test.ts restores a timeline without one.
  if (isThorough)
    it('all processes of a run end and its trace is complete after the window is reloaded', async () => {
      const pids = await startProcessTree();
      await workbench.reload();
      await waitFor(() => !pids.some(isRunning), 'the processes to end');
      await waitFor(() => tracesIn(workspace).length === 2, 'the trace');
      await workbench.execute('traceConcurrency.showTimeline');
      await (await workbench.timeline()).locator('.status .outcome', { hasText: 'stopped by' }).waitFor();
      await closeEditors(workbench);
    });

  // It needs another reload. test/e2e/host/runProcesses.test.ts kills the parent of a run without VS Code.
  if (isThorough)
    it('all processes of a run end and its trace is complete if the extension host is killed', async () => {
      const pids = await startProcessTree();
      // Closed windows leave their extension hosts behind.
      for (const host of findProcesses(workbench.server, '--type=extensionHost')) process.kill(host, 'SIGKILL');
      await waitFor(() => !pids.some(isRunning), 'the processes to end');
      await waitFor(() => tracesIn(workspace).length === 3, 'the trace');
      // Reload the window to restart the extension host. Recently opened tabs are lost, so open the trace from the list of runs.
      await workbench.page.reload();
      await (await workbench.runs()).filter({ hasText: 'family.ts' }).first().click();
      await (await workbench.timeline()).locator('.status .outcome', { hasText: 'stopped by' }).waitFor();
    });
});
