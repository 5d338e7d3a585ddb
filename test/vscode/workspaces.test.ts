// Unusual workspaces: several folders, special characters in paths, and a traces folder that can't be written.

import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { readRun } from '../../src/model/stored/recordedRun.ts';
import { root } from '../support/vscode/server.ts';
import { closeEditors, useSharedWorkbench } from '../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../support/vscode/waitFor.ts';
import type { Workbench } from '../support/vscode/workbench.ts';
import { tracesIn } from '../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 6 * timeoutMs, hookTimeout: 3 * timeoutMs });

const folder = mkdtempSync(join(tmpdir(), 'vscode-workspaces-'));
/** Spaces, quotes, a dollar sign and non-ASCII letters. */
const specialFolder = join(folder, 'o\'brien "& filhos" $HOME ação');
const plainFolder = join(folder, 'plain');
const unwritableFolder = join(folder, 'unwritable');
const configuredFolders = [
  { name: 'odd', path: specialFolder },
  { name: 'plain', path: plainFolder },
];

/** Each program gets a name that is unique in the workspace. */
function copyProgram(program: string, folderPath: string, name: string): void {
  cpSync(join(root, 'test/fixtures/workspace', program), join(folderPath, name));
  cpSync(join(root, 'test/fixtures/workspace/package.json'), join(folderPath, 'package.json'));
}

let workbench: Workbench;
useSharedWorkbench(async (shared) => {
  for (const { name, path } of configuredFolders) {
    copyProgram('report.ts', path, `${name}.ts`);
    mkdirSync(join(path, '.vscode'));
    const settings = { 'traceConcurrency.arguments': [`of ${name}`], 'traceConcurrency.tracesFolder': 'traces' };
    writeFileSync(join(path, '.vscode/settings.json'), JSON.stringify(settings));
  }
  copyProgram('two words.ts', specialFolder, 'two words.ts');
  copyProgram('two words.ts', unwritableFolder, 'hello.ts');
  // A file with the name of the folder. Missing permissions would not stop root.
  writeFileSync(join(unwritableFolder, '.trace-concurrency'), '');
  const workspaceFile = join(folder, 'all.code-workspace');
  writeFileSync(workspaceFile, JSON.stringify({ folders: [...configuredFolders, { path: unwritableFolder }] }));
  workbench = await shared.openWorkspace(workspaceFile);
});
afterAll(async () => {
  await workbench?.page.close();
  rmSync(folder, { recursive: true, force: true });
});

describe('workspaces', () => {
  it('with several folders, each run uses the settings of its folder, and the Runs view groups runs by folder', async () => {
    for (const { name, path: folderPath } of configuredFolders) {
      const program = await workbench.findInExplorer(`${name}.ts`);
      await workbench.chooseFromMenu(program, 'Run Current File');
      await waitFor(() => tracesIn(folderPath, 'traces').length > 0, `the trace in ${name}`);
      expect(JSON.parse(readFileSync(join(folderPath, 'report.json'), 'utf8'))).toMatchObject({ words: [`of ${name}`] });
      await closeEditors(workbench);
    }
    const runs = await workbench.runs();
    await waitFor(async () => (await runs.count()) === 4, 'two folders with a run each');
    await expect
      .poll(async () => (await runs.allInnerTexts()).map((text) => text.split('\n')[0]))
      .toEqual(['odd', expect.stringContaining('odd.ts'), 'plain', expect.stringContaining('plain.ts')]);
    await workbench.takeScreenshot('multi-root');
  });

  // The first test also runs a program in that folder, and so do all tests of the extension host.
  it('with special characters in its path, programs run, and the timeline opens their source', async () => {
    await workbench.open('two words.ts');
    await workbench.command('Trace Concurrency: Run Current File');
    const timeline = await workbench.timeline();
    await timeline.locator('.status .recording').waitFor({ state: 'hidden' });
    await timeline.locator('.labels .row', { hasText: 'greet' }).waitFor();
    const [trace] = tracesIn(specialFolder, 'traces').filter((name) => name.includes('two-words'));
    expect(readRun(readFileSync(join(specialFolder, 'traces', trace))).manifest.command[0]).toBe(join(specialFolder, 'two words.ts'));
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
    await workbench.open('hello.ts');
    await workbench.command('Trace Concurrency: Run Current File');
    const notification = await workbench.waitForNotification('Could not write to');
    expect(await notification.innerText()).toMatch(
      /\.trace-concurrency.*a file with this name already exists.*The trace is saved to .*trace-concurrency\.trace-concurrency/s,
    );
    await (await workbench.timeline()).locator('.labels .row', { hasText: 'greet' }).waitFor();
    await (await workbench.runs()).filter({ hasText: 'hello.ts' }).waitFor();
    expect(readdirSync(unwritableFolder).sort()).toEqual(['.trace-concurrency', 'hello.ts', 'package.json']);
    await workbench.takeScreenshot('unwritable');
  });
});
