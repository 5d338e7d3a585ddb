// Cleanup of runs: if the terminal process, the window or the extension host ends, all processes of the run end and its trace is complete.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { descendantsOf } from '../../src/host/processTree.ts';
import { isRunning } from '../../src/host/writers.ts';
import { packExtension } from '../support/vscode/packedExtension.ts';
import { root } from '../support/vscode/server.ts';
import { timeoutMs, waitFor } from '../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

describe.runIf(process.platform !== 'win32')('process cleanup', () => {
  const folder = mkdtempSync(join(tmpdir(), 'vscode-ending-'));
  const tracesFolder = join(folder, '.trace-concurrency');
  let workbench: Workbench;

  const traces = (): readonly string[] =>
    existsSync(tracesFolder) ? readdirSync(tracesFolder).filter((name) => name.endsWith('.ctrace')) : [];
  const commandOf = (pid: number): string => spawnSync('ps', ['-o', 'args=', '-ww', '-p', String(pid)], { encoding: 'utf8' }).stdout;
  /** Returns the descendants of the server whose command line contains a text. Reads /proc if it exists, because `ps` may be missing. */
  const findServerProcesses = (text: string): readonly number[] =>
    descendantsOf(workbench.server.pid)
      .map(({ pid }) => pid)
      .filter((pid) => {
        const file = `/proc/${pid}/cmdline`;
        return (existsSync(file) ? readFileSync(file, 'utf8') : commandOf(pid)).includes(text);
      });
  /** Runs a program that starts two child processes, one of them detached. Resolves with the ids of all three. */
  const startProcessTree = async (): Promise<readonly number[]> => {
    rmSync(join(folder, 'pids.json'), { force: true });
    await workbench.open('family.ts');
    await workbench.command('Trace Concurrency: Run Current File');
    await (await workbench.timeline()).locator('.status .recording', { hasText: /^recording/ }).waitFor();
    const pids = await waitFor(
      () => existsSync(join(folder, 'pids.json')) && (JSON.parse(readFileSync(join(folder, 'pids.json'), 'utf8')) as number[]),
      'the process ids',
    );
    expect(pids.filter(isRunning)).toEqual(pids);
    return pids;
  };

  beforeAll(async () => {
    cpSync(join(root, 'test/fixtures/workspace'), folder, { recursive: true });
    workbench = await openWorkbench(folder, { extension: packExtension() });
  });
  afterAll(async () => {
    await workbench?.stop();
    rmSync(folder, { recursive: true, force: true });
  });
  beforeEach(({ task, onTestFailed }) => {
    onTestFailed(() => workbench.takeScreenshot(`failed ${task.name.slice(0, 40)}`));
  });

  it('all processes of a run end and its trace is written if the terminal process is killed', async () => {
    const pids = await startProcessTree();
    const [terminal] = findServerProcesses('terminalMain.cjs');
    process.kill(terminal, 'SIGKILL');
    await waitFor(() => !pids.some(isRunning), 'the processes to end');
    await waitFor(() => traces().length === 1, 'the trace');
    await (await workbench.timeline()).locator('.banner', { hasText: 'killed by' }).waitFor();
    await workbench.page.locator('.statusbar-item', { hasText: 'family.ts' }).waitFor({ state: 'detached' });
    expect(await workbench.page.locator('.notification-toast', { hasText: 'No trace was recorded' }).count()).toBe(0);
    await workbench.command('View: Close All Editors');
  });

  it('all processes of a run end and its tab shows the complete trace after the window is reloaded', async () => {
    const pids = await startProcessTree();
    await workbench.reload();
    await waitFor(() => !pids.some(isRunning), 'the processes to end');
    await waitFor(() => traces().length === 2, 'the trace');
    await (await workbench.timeline()).locator('.banner', { hasText: 'killed by' }).waitFor();
    await workbench.command('View: Close All Editors');
  });

  it('all processes of a run end and its trace is complete if the extension host is killed', async () => {
    const pids = await startProcessTree();
    const [host] = findServerProcesses('--type=extensionHost');
    process.kill(host, 'SIGKILL');
    await waitFor(() => !pids.some(isRunning), 'the processes to end');
    await waitFor(() => traces().length === 3, 'the trace');
    // Reload the window to restart the extension host. Recently opened tabs are lost, so open the trace from the list of runs.
    await workbench.page.reload();
    await (await workbench.runs()).filter({ hasText: 'family.ts' }).first().click();
    await (await workbench.timeline()).locator('.banner', { hasText: 'killed by' }).waitFor();
  });
});
