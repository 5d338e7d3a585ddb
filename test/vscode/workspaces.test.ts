// Unusual workspaces: several folders, special characters in paths, a read-only traces folder, and two windows.

import { spawn } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { Frame, Locator } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { loadTrace } from '../../src/host/loadTrace.ts';
import { isRunning } from '../../src/host/writers.ts';
import { readRun } from '../../src/model/recordedRun.ts';
import { packExtension } from '../support/vscode/packedExtension.ts';
import { root } from '../support/vscode/server.ts';
import { timeoutMs, waitFor } from '../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 6 * timeoutMs, hookTimeout: 3 * timeoutMs });

describe('workspaces', () => {
  const folder = mkdtempSync(join(tmpdir(), 'vscode-workspaces-'));
  /** Spaces, quotes, a dollar sign and non-ASCII letters. */
  const specialFolder = join(folder, 'o\'brien "& filhos" $HOME ação');
  const plainFolder = join(folder, 'plain');
  const workspaceFile = join(folder, 'both.code-workspace');
  let workbench: Workbench;
  let currentWindow: Workbench;

  const tracesIn = (folderPath: string): readonly string[] =>
    existsSync(folderPath) ? readdirSync(folderPath).filter((name) => name.endsWith('.ctrace')) : [];
  const pidsOf = (folderPath: string): Promise<readonly number[]> =>
    waitFor(
      () => existsSync(join(folderPath, 'pids.json')) && (JSON.parse(readFileSync(join(folderPath, 'pids.json'), 'utf8')) as number[]),
      'the process ids',
    );
  const isRecording = (timeline: Frame): Promise<void> => timeline.locator('.status .recording', { hasText: /^recording/ }).waitFor();

  beforeAll(async () => {
    for (const folderPath of [specialFolder, plainFolder]) cpSync(join(root, 'test/fixtures/workspace'), folderPath, { recursive: true });
    for (const [folderPath, word] of [
      [specialFolder, 'of odd'],
      [plainFolder, 'of plain'],
    ] as const) {
      mkdirSync(join(folderPath, '.vscode'));
      writeFileSync(
        join(folderPath, '.vscode', 'settings.json'),
        JSON.stringify({ 'traceConcurrency.arguments': [word], 'traceConcurrency.tracesFolder': 'traces' }),
      );
    }
    writeFileSync(
      workspaceFile,
      JSON.stringify({
        folders: [
          { path: specialFolder, name: 'odd' },
          { path: plainFolder, name: 'plain' },
        ],
      }),
    );
    workbench = await openWorkbench(workspaceFile, { extension: packExtension() });
    currentWindow = workbench;
  });
  afterAll(async () => {
    await workbench?.stop();
    rmSync(folder, { recursive: true, force: true });
  });
  beforeEach(({ task, onTestFailed }) => {
    onTestFailed(() => currentWindow.takeScreenshot(`failed ${task.name.slice(0, 40)}`));
  });

  /** Closes the window of the previous test, which would go on using the CPU, and opens another one. */
  async function replaceWindow(folderPath: string): Promise<Workbench> {
    await currentWindow.page.context().close();
    currentWindow = await workbench.openWorkspace(folderPath);
    return currentWindow;
  }

  /** Returns a file in the Explorer. Collapses the other workspace folder, which has a file with the same name. */
  async function onlyFileIn(folderName: string, fileName: string): Promise<Locator> {
    await workbench.command('File: Focus on Files Explorer');
    const rows = workbench.page.locator('.explorer-folders-view .monaco-list-row');
    const folders = rows.and(workbench.page.locator('[aria-level="1"]'));
    await waitFor(async () => {
      let isDone = (await folders.count()) === 2;
      for (const row of await folders.all()) {
        const isWanted = (await row.innerText()).includes(folderName);
        if ((await row.getAttribute('aria-expanded')) === String(isWanted)) continue;
        isDone = false;
        await row.click({ timeout: 5000 });
      }
      return isDone && (await rows.filter({ hasText: fileName }).count()) === 1;
    }, `the files of ${folderName} without the other folder`);
    return rows.filter({ hasText: fileName });
  }

  it('with several folders, each run uses the settings of its folder, and the Runs view groups runs by folder', async () => {
    for (const [name, folderPath] of [
      ['odd', specialFolder],
      ['plain', plainFolder],
    ] as const) {
      const program = await onlyFileIn(name, 'report.ts');
      await workbench.chooseFromMenu(program, 'Run Current File');
      await waitFor(() => tracesIn(join(folderPath, 'traces')).length > 0, `the trace in ${name}`);
      expect(JSON.parse(readFileSync(join(folderPath, 'report.json'), 'utf8'))).toMatchObject({ words: [`of ${name}`] });
      await workbench.command('View: Close All Editors');
    }
    const runs = await workbench.runs();
    await waitFor(async () => (await runs.count()) === 4, 'two folders with a run each');
    expect((await runs.allInnerTexts()).map((text) => text.split('\n')[0])).toEqual([
      'odd',
      expect.stringContaining('report.ts'),
      'plain',
      expect.stringContaining('report.ts'),
    ]);
    await workbench.takeScreenshot('multi-root');
  });

  it('with special characters in its path, programs run, and the timeline opens their source', async () => {
    await replaceWindow(specialFolder);
    await currentWindow.open('two words.ts');
    await currentWindow.command('Trace Concurrency: Run Current File');
    const timeline = await currentWindow.timeline();
    await timeline.locator('.status .recording').waitFor({ state: 'hidden' });
    await timeline.locator('.labels .row', { hasText: 'greet' }).waitFor();
    const [trace] = tracesIn(join(specialFolder, 'traces')).filter((name) => name.includes('two-words'));
    expect(readRun(readFileSync(join(specialFolder, 'traces', trace))).manifest.command[0]).toBe(join(specialFolder, 'two words.ts'));
    await waitFor(async () => {
      await timeline.locator('.timeline').press('ArrowDown');
      return /two words\.ts:\d/.test(await timeline.locator('.panel').first().innerText());
    }, 'details with a source location');
    await timeline
      .locator('.panel .link, .panel a', { hasText: /two words\.ts:\d/ })
      .first()
      .click();
    await currentWindow.page.locator('.statusbar-item', { hasText: /^Ln \d+, Col/ }).waitFor();
    await currentWindow.takeScreenshot('odd-path');
  });

  it('if the traces folder can’t be written, a notification names the folder that is used instead', async () => {
    const folderPath = join(folder, 'no-traces');
    cpSync(join(root, 'test/fixtures/workspace'), folderPath, { recursive: true });
    // A file with the name of the folder. Missing permissions would not stop root.
    writeFileSync(join(folderPath, '.trace-concurrency'), '');
    await replaceWindow(folderPath);
    await currentWindow.open('two words.ts');
    await currentWindow.command('Trace Concurrency: Run Current File');
    const notification = await currentWindow.waitForNotification('Could not write to');
    expect(await notification.innerText()).toMatch(
      /\.trace-concurrency.*a file with this name already exists.*The trace is saved to .*trace-concurrency\.trace-concurrency/s,
    );
    await (await currentWindow.timeline()).locator('.labels .row', { hasText: 'greet' }).waitFor();
    await (await currentWindow.runs()).filter({ hasText: 'two words.ts' }).waitFor();
    expect(readdirSync(folderPath).sort()).toEqual(['.trace-concurrency', ...readdirSync(join(root, 'test/fixtures/workspace'))].sort());
    await currentWindow.takeScreenshot('unwritable');
  });

  it('with two windows, each shows the run of the other but can’t stop it', async () => {
    const folderPath = mkdtempSync(join(folder, 'shared-'));
    cpSync(join(root, 'test/fixtures/workspace'), folderPath, { recursive: true });
    const [one, other] = [await replaceWindow(folderPath), await workbench.openWorkspace(folderPath)];
    currentWindow = one;
    await one.open('family.ts');
    await one.command('Trace Concurrency: Run Current File');
    await isRecording(await one.timeline());
    const pids = await pidsOf(folderPath);

    currentWindow = other;
    const listed = (await other.runs()).filter({ hasText: 'family.ts' });
    await listed.waitFor();
    expect(await listed.getAttribute('aria-label')).toContain('recording');
    const offered = await other.listMenuItems(listed);
    expect(offered).toContain('Open Timeline');
    for (const item of ['Stop Program', 'Delete', 'Rename…']) expect(offered).not.toContain(item);
    await listed.click();
    await isRecording(await other.timeline());
    await other.takeScreenshot('run-of-another-window');

    await other.open('two words.ts');
    await other.command('Trace Concurrency: Run Current File');
    await waitFor(() => tracesIn(join(folderPath, '.trace-concurrency')).length === 1, 'the trace of the other window');
    await other.reload();
    await other.page.context().close();
    expect(pids.filter(isRunning)).toEqual(pids);

    currentWindow = one;
    await one.command('Trace Concurrency: Stop Program');
    await waitFor(() => !pids.some(isRunning), 'the processes to end');
    await waitFor(() => tracesIn(join(folderPath, '.trace-concurrency')).length === 2, 'both traces');
    const found = tracesIn(join(folderPath, '.trace-concurrency')).map((name) => {
      const { trace } = loadTrace(join(folderPath, '.trace-concurrency', name));
      return `${basename(trace.header.command[0])}: ${trace.lanes.filter(({ kind }) => kind === 'process').length}`;
    });
    expect(found.sort()).toEqual(['family.ts: 3', 'two words.ts: 1']);
  });

  it('shows a live run that was started from the command line', async () => {
    const folderPath = join(folder, 'outside');
    cpSync(join(root, 'test/fixtures/workspace'), folderPath, { recursive: true });
    const outside = spawn(process.execPath, [join(root, 'dist/cli.cjs'), 'run', '--quiet', 'slow.ts'], {
      cwd: folderPath,
      stdio: 'ignore',
    });
    await replaceWindow(folderPath);
    const listed = (await currentWindow.runs()).filter({ hasText: 'slow.ts' });
    await listed.waitFor();
    await listed.click();
    const timeline = await currentWindow.timeline();
    await isRecording(timeline);
    await timeline.locator('.labels .row', { hasText: 'step' }).waitFor();
    writeFileSync(join(folderPath, 'enough'), '');
    await timeline.locator('.status .recording').waitFor({ state: 'hidden' });
    await waitFor(() => outside.exitCode === 0, 'the end of the program');
    await currentWindow.reload();
    await (await currentWindow.timeline()).locator('.labels .row', { hasText: 'step' }).waitFor();
  });
});
