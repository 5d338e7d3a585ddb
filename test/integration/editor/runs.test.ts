// Stored traces in VS Code: the Runs view, export, menus, and several timelines side by side.

import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it, vi } from 'vitest';
import { root } from '../../support/vscode/server.ts';
import { closeEditors, configure, useSharedWorkbench, withoutTimeline, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { addStoredRun } from '../../support/vscode/stored.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench(async (shared) => {
  workbench = shared;
  const whole = readFileSync(addStoredRun(workspace, 'report'));
  writeFileSync(join(workspace, 'half.ctrace'), whole.subarray(0, whole.length - 40));
  cpSync(addStoredRun(workspace, 'words'), join(workspace, 'one.ctrace'));
  addStoredRun(workspace, 'invalid');
  await configure(workbench, { ...withoutTimeline, 'traceConcurrency.findings': 'never' });
  await workbench.execute('traceConcurrency.refreshRuns');
});

describe('runs and traces', () => {
  it('Run Again shows the command and folder of a trace from another machine, and asks before it runs it', async () => {
    const before = tracesIn(workspace).length;
    const dialog = workbench.page.locator('.monaco-dialog-box');
    for (const answer of ['Cancel', 'Run']) {
      await workbench.chooseFromMenu((await workbench.runs()).filter({ hasText: 'two words.ts' }), 'Run Again');
      await dialog.waitFor();
      const text = await dialog.innerText();
      for (const part of ['may come from another machine', '"two words.ts"', `Folder: ${workspace}`]) expect(text).toContain(part);
      await workbench.takeScreenshot('run-again');
      await dialog.locator('.monaco-button', { hasText: answer }).click();
      await dialog.waitFor({ state: 'hidden' });
    }
    await waitFor(() => tracesIn(workspace).length === before + 1, 'one trace, of the run that was confirmed');
    await waitFor(async () => (await (await workbench.runs()).filter({ hasText: 'two words.ts' }).count()) === 2, 'both in the list');
  });

  it('Run Again repeats a run of this machine without a question', async () => {
    const before = tracesIn(workspace).length;
    await workbench.chooseFromMenu((await workbench.runs()).filter({ hasText: 'two words.ts' }).first(), 'Run Again');
    await waitFor(() => tracesIn(workspace).length === before + 1, 'the trace of the third run');
    const ended = (await workbench.runs()).filter({ hasText: 'two words.ts' }).and(workbench.page.getByLabel('ended normally'));
    await waitFor(async () => (await ended.count()) === 3, 'all three in the list');
  });

  it('a click on a run opens its timeline, which shows the error of a program that has failed immediately', async () => {
    await (await workbench.runs()).filter({ hasText: 'invalid.ts' }).click();
    const timeline = await workbench.timeline('.findings:has-text("Expression expected")');
    await timeline.locator('.status .outcome', { hasText: 'exit code 1' }).waitFor();
    await workbench.takeScreenshot('failed-program');
  });

  it('F2 renames the trace file of a run', async () => {
    const box = workbench.page.locator('.quick-input-widget input[type="text"]');
    // The timeline takes the focus when it has loaded, and the list takes it back if it is refreshed. Each of these moves closes the box.
    await waitFor(async () => {
      const soon = { timeout: 5000 };
      if (tracesIn(workspace).includes('the good one.ctrace')) return true;
      if (await box.isHidden()) await workbench.page.locator('.sidebar .monaco-list').press('F2', soon);
      await box.fill('no/such', soon);
      await workbench.page.locator('.quick-input-message', { hasText: 'not a valid file name' }).waitFor(soon);
      await box.fill('the good one', soon);
      await box.press('Enter', soon);
      return waitFor(() => tracesIn(workspace).includes('the good one.ctrace'), 'the file of that name', 20_000);
    }, 'the run to be renamed');
    await (await workbench.runs()).filter({ hasText: 'the good one' }).waitFor();
    await workbench.takeScreenshot('renamed');
  });

  it('Delete asks for confirmation before it deletes a run', async () => {
    const before = tracesIn(workspace);
    const dialog = workbench.page.locator('.monaco-dialog-box');
    const ask = async (answer: string): Promise<void> => {
      await workbench.chooseFromMenu((await workbench.runs()).filter({ hasText: 'the good one' }), 'Delete');
      await dialog.waitFor();
      expect(await dialog.innerText()).toContain('the good one');
      await dialog.locator('.monaco-button', { hasText: answer }).click();
      await dialog.waitFor({ state: 'hidden' });
    };
    await ask('Cancel');
    expect(tracesIn(workspace)).toEqual(before);
    await ask('Delete');
    await waitFor(() => !tracesIn(workspace).includes('the good one.ctrace'), 'the file to be deleted');
    expect(tracesIn(workspace).length).toBe(before.length - 1);
    await (await workbench.runs()).filter({ hasText: 'the good one' }).waitFor({ state: 'detached' });
  });

  it('Reveal in Explorer View selects the trace file of a run', async () => {
    // Try again, because the menu loses its selection if the list is updated while it is open.
    await waitFor(async () => {
      await workbench.chooseFromMenu((await workbench.runs()).first(), 'Reveal in Explorer View');
      await workbench.page.locator('.explorer-folders-view .monaco-list-row.selected', { hasText: '.ctrace' }).waitFor({ timeout: 10_000 });
      return true;
    }, 'the file in the explorer');
  });

  it('Export in the Explorer writes a trace as NDJSON', async () => {
    await workbench.chooseFromMenu(await workbench.findInExplorer('one.ctrace'), 'Export');
    await workbench.page.locator('.quick-input-list', { hasText: /The file contains commands.*check it first/s }).waitFor();
    await workbench.takeScreenshot('export');
    await workbench.page.locator('.quick-input-list .monaco-list-row', { hasText: 'NDJSON' }).click();
    await workbench.enterPath(join(workspace, 'one.ndjson'));
    await (await workbench.waitForNotification('Exported to one.ndjson')).waitFor();
    const [first] = readFileSync(join(workspace, 'one.ndjson'), 'utf8').split('\n');
    expect(JSON.parse(first)).toMatchObject({ type: 'trace', lost: 0 });
    await workbench.takeScreenshot('exported');
    await workbench.clearNotifications();
  });

  it('Other formats… in the export dialog of a timeline writes an HTML file', async () => {
    await closeEditors(workbench);
    await workbench.open('one.ctrace');
    const timeline = await workbench.timeline();
    await timeline.getByRole('button', { name: 'Export…' }).click();
    await timeline.getByRole('button', { name: 'Other formats…' }).click();
    await workbench.page.locator('.quick-input-list .monaco-list-row', { hasText: 'HTML' }).click();
    await workbench.enterPath(join(workspace, 'one.html'));
    await (await workbench.waitForNotification('Exported to one.html')).waitFor();
    expect(readFileSync(join(workspace, 'one.html'), 'utf8')).toMatch(/^<!doctype html>/i);
    await workbench.clearNotifications();
  });

  it('a note is saved, so that a second timeline of the trace shows it', async () => {
    const timeline = await workbench.timeline();
    await timeline.locator('.timeline').press('Shift+M');
    const field = timeline.getByRole('textbox', { name: 'Note' });
    await field.fill('a mistake');
    await field.press('Control+z');
    expect(await field.inputValue()).toBe('');
    await field.fill('look here');
    await field.press('Enter');
    await timeline.locator('.notes', { hasText: 'look here' }).waitFor();
    await workbench.execute('workbench.action.splitEditorRight');
    const shown = await waitFor(async () => {
      const all = await workbench.timelines();
      return all.length === 2 && all;
    }, 'two timelines of one trace');
    await shown
      .find((each) => each !== timeline)!
      .locator('.notes', { hasText: 'look here' })
      .waitFor();
  });

  it('Open Trace opens the first part of a truncated trace beside another trace, and reports what is missing', async () => {
    await workbench.command('Trace Concurrency: Open Trace');
    await workbench.enterPath(join(workspace, 'half.ctrace'));
    const timeline = await workbench.timeline('.view:has(.run-title:has-text("report.ts")) .notice');
    expect(await timeline.locator('.notice').innerText()).toMatch(/damaged|missing|cut/);
    await timeline.locator('.labels .row').first().waitFor();
    await workbench.timeline('.labels .row:has-text("greet")');
    await workbench.takeScreenshot('side-by-side');
    await workbench.execute('workbench.action.closeEditorsInGroup');
    await waitFor(() => timeline.isDetached(), 'the timeline to close');
  });

  it('Export… writes an HTML file that opens with the notes', async () => {
    rmSync(join(workspace, 'one.html'), { force: true });
    const timeline = await workbench.timeline();
    await timeline.getByRole('button', { name: 'Export…', exact: true }).click();
    await workbench.takeScreenshot('share');
    await timeline.getByRole('button', { name: 'Save HTML file' }).click();
    await workbench.enterPath(join(workspace, 'one.html'));
    await workbench.waitForNotification('Exported to one.html');
    const page = await workbench.page.context().newPage();
    await page.goto(pathToFileURL(join(workspace, 'one.html')).href);
    await page.locator('.notes', { hasText: 'look here' }).waitFor();
    await page.close();
    await workbench.clearNotifications();
  });

  it('menus offer to run programs, but not traces', async () => {
    expect(await workbench.listMenuItems(await workbench.findInExplorer('slow.ts'))).toContain('Run Current File with Timeline');
    const traceItems = await workbench.listMenuItems(await workbench.findInExplorer('one.ctrace'));
    expect(traceItems).toContain('Export…');
    expect(traceItems).not.toContain('Run Current File with Timeline');
    expect(await workbench.listMenuItems(await workbench.findInExplorer('package.json'))).toContain('Run npm Script with Timeline…');
    await workbench.open('two words.ts');
    const before = tracesIn(workspace).length;
    await workbench.page.locator('.editor-actions a[aria-label^="Run Current File"]').click();
    await waitFor(() => tracesIn(workspace).length === before + 1, 'the trace');
  });

  it('writes no other files into the workspace', () => {
    expect(existsSync(join(workspace, 'one.ctrace'))).toBe(true);
    const programs = readdirSync(join(root, 'test/fixtures/workspace'));
    const outputFiles = ['.trace-concurrency', 'one.ctrace', 'one.html', 'one.ndjson', 'half.ctrace'];
    expect(readdirSync(workspace).sort()).toEqual(['.vscode', ...programs, ...outputFiles].sort());
  });
});
