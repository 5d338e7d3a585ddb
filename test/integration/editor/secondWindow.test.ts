// A second window, whose workspace has several folders: one with special characters in its path, one whose traces folder can't be
// written, and the folder of the shared window. A window is expensive, so this one also runs the tests of ./host.

import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runTests } from '@vscode/test-electron';
import { build } from 'esbuild';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { isThorough } from '../../support/thorough.ts';
import { root } from '../../support/vscode/server.ts';
import { closeEditors, configure, runFile, useSharedWorkbench, withoutTimeline, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn, waitForPids } from '../../support/vscode/workspaceFiles.ts';
import { agentTests } from './host/agentTests.ts';
import { findingTests } from './host/findingTests.ts';
import { hostTests } from './host/hostTests.ts';
import { limitTests } from './host/limitTests.ts';

vi.setConfig({ testTimeout: 6 * timeoutMs, hookTimeout: 3 * timeoutMs });

const folder = mkdtempSync(join(tmpdir(), 'vscode-workspaces-'));
/** Spaces, quotes, a dollar sign and non-ASCII letters. */
const specialFolder = join(folder, 'o\'brien "& filhos" $HOME ação');
const plainFolder = join(folder, 'plain');
const unwritableFolder = join(folder, 'unwritable');
const bundle = join(folder, 'hostEntry.cjs');
const programs = join(root, 'test/fixtures/workspace');

let first: Workbench;
let workbench: Workbench;
useSharedWorkbench(async (shared) => {
  first = shared;
  cpSync(programs, specialFolder, { recursive: true });
  cpSync(join(programs, 'report.ts'), join(plainFolder, 'plain.mts'));
  mkdirSync(join(plainFolder, '.vscode'));
  const ownSettings = { 'traceConcurrency.arguments': ['of plain'], 'traceConcurrency.tracesFolder': 'traces' };
  writeFileSync(join(plainFolder, '.vscode/settings.json'), JSON.stringify(ownSettings));
  cpSync(join(programs, 'two words.ts'), join(unwritableFolder, 'hello.mts'));
  // A file with the name of the folder. Missing permissions would not stop root.
  writeFileSync(join(unwritableFolder, '.trace-concurrency'), '');
  const folders = [{ name: 'odd', path: specialFolder }, { path: plainFolder }, { path: unwritableFolder }, { path: workspace }];
  const workspaceFile = join(folder, 'all.code-workspace');
  writeFileSync(workspaceFile, JSON.stringify({ folders, settings: withoutTimeline }));
  const entryPoints = [join(root, 'test/integration/editor/host/hostEntry.ts')];
  await build({ entryPoints, outfile: bundle, bundle: true, platform: 'node', external: ['vscode'], logLevel: 'warning' });
  workbench = await shared.openWorkspace(workspaceFile);
});
afterAll(async () => {
  await workbench?.page.close();
  rmSync(folder, { recursive: true, force: true });
});

function runInHost(name: string): Promise<void> {
  return workbench.evaluate(
    (vscode, path, test) => process.getBuiltinModule('node:module').createRequire(path)(path).runTest(vscode, test),
    bundle,
    name,
  );
}

describe('in the extension host', () => {
  const tests = [...hostTests, ...findingTests, ...limitTests].filter(({ isVariant }) => isThorough || !isVariant);
  it.each(tests.map(({ name }) => name))('%s', runInHost);

  const version = process.env.VSCODE_DESKTOP;
  if (version)
    it('all of these tests pass in the desktop version too', async () => {
      const opened = join(folder, 'desktop');
      cpSync(programs, opened, { recursive: true });
      await runTests({ version, extensionDevelopmentPath: root, extensionTestsPath: bundle, launchArgs: [opened] });
    });
});

describe('workspaces', () => {
  it('with several folders, each run uses the settings of its folder, and the Runs view groups runs by folder', async () => {
    await workbench.execute('workbench.action.closeAllEditors', 'workbench.action.closePanel');
    const kept = tracesIn(specialFolder).find((name) => name.includes('two-words'));
    for (const name of tracesIn(specialFolder)) if (name !== kept) rmSync(join(specialFolder, '.trace-concurrency', name));
    await workbench.chooseFromMenu(await workbench.findInExplorer('plain.mts'), 'Run Current File');
    await waitFor(() => tracesIn(plainFolder, 'traces').length > 0, 'the trace');
    expect(JSON.parse(readFileSync(join(plainFolder, 'report.json'), 'utf8'))).toMatchObject({ words: ['of plain'] });
    const runs = await workbench.runs();
    await expect
      .poll(async () => (await runs.allInnerTexts()).map((text) => text.split('\n')[0]))
      .toEqual(['odd', expect.stringContaining('two words.ts'), 'plain', expect.stringContaining('plain.mts')]);
    await workbench.takeScreenshot('multi-root');
  });

  it('with special characters in its path, the timeline opens the source of a program', async () => {
    await (await workbench.runs()).filter({ hasText: 'two words.ts' }).click();
    const timeline = await workbench.timeline('.labels .row:has-text("greet")');
    await waitFor(async () => {
      await timeline.locator('.timeline').press('ArrowDown');
      return /two words\.ts:\d/.test(await timeline.locator('[data-page=selection]').innerText());
    }, 'details with a source location');
    await timeline
      .locator('[data-page=selection] .link', { hasText: /two words\.ts:\d/ })
      .first()
      .click();
    await workbench.page.locator('.statusbar-item', { hasText: /^Ln \d+, Col/ }).waitFor();
    await workbench.takeScreenshot('odd-path');
  });

  it('if the traces folder can’t be written, a notification names the folder that is used instead', async () => {
    await closeEditors(workbench);
    await runFile(workbench, 'hello.mts', unwritableFolder);
    const notification = await workbench.waitForNotification('Could not write to');
    expect(await notification.innerText()).toMatch(
      /\.trace-concurrency.*a file with this name already exists.*The trace is saved to .*trace-concurrency\.trace-concurrency/s,
    );
    await (await workbench.runs())
      .filter({ hasText: 'hello.mts' })
      .locator('.codicon-circle-large-outline, .codicon-warning, .codicon-info')
      .first()
      .waitFor();
    expect(readdirSync(unwritableFolder).sort()).toEqual(['.trace-concurrency', 'hello.mts']);
    await (await workbench.runs()).filter({ hasText: 'hello.mts' }).click();
    await workbench.timeline('.labels .row:has-text("greet")');
    await workbench.takeScreenshot('unwritable');
    await closeEditors(workbench);
  });
});

describe('for agents', () => {
  it.each(agentTests.map(({ name }) => name))('%s', async (name) => {
    // Outside of a chat, VS Code asks in a dialog before it calls a tool.
    const confirm = workbench.page.locator('.monaco-dialog-box .monaco-button', { hasText: 'Yes' });
    let isDone = false;
    const done = runInHost(name).finally(() => (isDone = true));
    await Promise.all([
      done,
      waitFor(
        () => isDone || confirm.isVisible().then((isAsked) => isAsked && confirm.click().then(() => false)),
        'the tools',
        3 * timeoutMs,
      ),
    ]);
  });
});

it('a window shows the run of another one, but can’t stop it, not even by closing', async () => {
  await configure(first, { ...withoutTimeline, 'traceConcurrency.heapSnapshot': true });
  await runFile(first, 'family.ts');
  const pids = await waitForPids(workspace);
  await workbench.execute('traceConcurrency.refreshRuns');
  const listed = (await workbench.runs()).filter({ hasText: 'family.ts' });
  await expect.poll(() => listed.getAttribute('aria-label')).toContain('recording');
  const offered = await workbench.listMenuItems(listed);
  expect(offered).toContain('Open Timeline');
  for (const item of ['Stop Program', 'Delete', 'Rename…']) expect(offered).not.toContain(item);
  await workbench.takeScreenshot('run-of-another-window');

  await runFile(workbench, 'two words.ts');
  await waitFor(() => tracesIn(workspace).length === 1, 'the trace of the second window');
  const host = await workbench.evaluate(() => process.pid);
  // Unlike closing the page, this lets VS Code deactivate its extensions.
  await workbench.page.goto('about:blank');
  await waitFor(() => !isRunning(host), 'the extension host of the second window to end');
  expect(pids.filter(isRunning)).toEqual(pids);

  await first.execute('traceConcurrency.stop');
  await waitFor(() => !pids.some(isRunning), 'the processes to end');
  await waitFor(() => tracesIn(workspace).length === 2, 'both traces');
  const traces = tracesIn(workspace).map((name) => loadTrace(join(workspace, '.trace-concurrency', name)).trace);
  expect(traces.map(({ lanes }) => lanes.filter(({ kind }) => kind === 'process').length).sort()).toEqual([1, 3]);
});
