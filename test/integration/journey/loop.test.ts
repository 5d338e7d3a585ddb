// The everyday loop in VS Code, on a server with tests: run, send a request, edit, restart, run the tests, and mend a finding.

import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { chooseFromMenu } from '../../support/pageMenus.ts';
import { ensureRunners } from '../../support/runners/packages.ts';
import { installPackage } from '../../support/vscode/installInWindow.ts';
import { root } from '../../support/vscode/server.ts';
import { slowStartSettings } from '../../support/vscode/slowStart.ts';
import { newProjectPath } from '../../support/vscode/stored.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

const workspace = newProjectPath();
let workbench: Workbench;
let timeline: Frame;

beforeAll(async () => {
  cpSync(join(root, 'test/fixtures/loop'), workspace, { recursive: true });
  symlinkSync(join(ensureRunners('current'), 'node_modules'), join(workspace, 'node_modules'), 'junction');
  // A busy machine causes findings of these rules.
  const own = { heapSnapshot: false, ignoredRules: ['event-loop-blocked', 'slow-await'], ...slowStartSettings };
  const settings = Object.fromEntries(Object.entries(own).map(([name, value]) => [`traceConcurrency.${name}`, value]));
  workbench = await openWorkbench(workspace, { settings });
  await workbench.page.setViewportSize({ width: 1440, height: 900 });
  await installPackage(workbench);
});
beforeEach(({ task, onTestFailed }) => onTestFailed(() => workbench.recordFailure(task.name)));
afterAll(async () => {
  await workbench?.stop();
  rmSync(workspace, { recursive: true, force: true, maxRetries: 5 });
});

const poll = <Value>(read: () => Promise<Value>) => expect.poll(read, { timeout: timeoutMs });
const clickRunButton = (): Promise<void> =>
  workbench.page
    .locator('.editor-actions')
    .getByLabel(/^Run Current File with Timeline/)
    .first()
    .click();
const problems = (): Promise<string[]> =>
  workbench.evaluate(({ languages }) => languages.getDiagnostics().flatMap(([, list]) => list.map(({ message }) => message)));

function request(): Promise<string> {
  return waitFor(async () => {
    const port = readFileSync(join(workspace, 'port'), 'utf8');
    return Number(port) > 0 && (await fetch(`http://127.0.0.1:${port}/`)).text();
  }, 'an answer of the server');
}

/** Changes a file in its editor, and does not save it. */
async function edit(name: string, from: string, to: string): Promise<void> {
  await workbench.open(name);
  const isDirty = await workbench.evaluate(
    async ({ window, Range }, old, text) => {
      const editor = window.activeTextEditor!;
      const { document } = editor;
      const start = document.getText().indexOf(old);
      await editor.edit((change) => change.replace(new Range(document.positionAt(start), document.positionAt(start + old.length)), text));
      return document.isDirty;
    },
    from,
    to,
  );
  expect(isDirty).toBe(true);
}

/** The next run replaces the page in the panel. */
async function nextTimeline(selector: string): Promise<void> {
  await waitFor(() => timeline.isDetached(), 'the next run');
  timeline = await workbench.timeline(selector);
}

it('starts the server with the run button, and finds the race of a request', async () => {
  await workbench.open('server.js');
  await workbench.runs();
  await clickRunButton();
  expect(await request()).toBe('left: 9');
  timeline = await workbench.timeline('.shown-finding:has-text("stock.books")');
  await workbench.takeScreenshot('loop-running');
});

it('reveals the line of the finding, and leaves the focus in the timeline', async () => {
  await timeline.locator('.shown-finding .text', { hasText: 'stock.books' }).click();
  await workbench.page.locator('.tab.active', { hasText: 'stock.js' }).waitFor();
  expect(await timeline.evaluate(() => document.hasFocus())).toBe(true);
  await workbench.takeScreenshot('loop-finding');
});

it('restarts the server with an unsaved edit, also of a module, on the same port', async () => {
  await edit('server.js', 'left:', 'in stock:');
  await clickRunButton();
  await nextTimeline('.status .recording');
  expect(await request()).toBe('in stock: 9');

  await edit('server.js', 'in stock:', 'books:');
  await timeline.getByRole('button', { name: 'Restart' }).click();
  await nextTimeline('.status .recording');
  expect(await request()).toBe('books: 9');
  await timeline.locator('.since-last-run').waitFor();
  await workbench.takeScreenshot('loop-restarted');

  await edit('stock.js', 'books: 10', 'books: 20');
  await clickRunButton();
  await nextTimeline('.status .recording');
  expect(await request()).toBe('books: 19');
  await workbench.takeScreenshot('loop-module');

  await timeline.getByRole('button', { name: 'Stop' }).click();
  await timeline.locator('.status .outcome', { hasText: /^stopped/ }).waitFor();
});

it('runs a test file under Vitest with the run button, and reveals the line of a failed test', async () => {
  await workbench.open('stock.test.js');
  await clickRunButton();
  await nextTimeline('.status .outcome');
  await poll(problems).toContainEqual(expect.stringContaining('reserves two books at once'));
  const lenses = workbench.page.locator('.codelens-decoration', { hasText: /1.call/ });
  await poll(() => lenses.first().innerText()).toMatch(/^\s*Run.with.Timeline/);
  await workbench.takeScreenshot('loop-tests');

  await workbench.open('server.js');
  await timeline.locator('.shown-finding .text', { hasText: 'reserves two books at once' }).click();
  await workbench.page.locator('.tab.active', { hasText: 'stock.test.js' }).waitFor();
});

it('says after Run Again that the mended findings are gone, selects the new run, and compares it with the last one', async () => {
  await edit('stock.js', 'books - 1', 'stock.books - 1');
  await timeline.getByRole('button', { name: 'Run Again', exact: true }).click();
  await nextTimeline('.status .outcome:has-text("ended normally")');
  const line = timeline.locator('.since-last-run', { hasText: /gone: .*error in/ });
  await line.waitFor();
  await poll(problems).toEqual([]);

  const rows = await workbench.runs();
  await poll(() => rows.locator('.label-name').allInnerTexts()).toEqual(['stock.test.js', 'server.js']);
  await rows.and(workbench.page.locator('.selected')).locator('.codicon-pass').waitFor();
  await workbench.takeScreenshot('loop-mended');

  await line.getByRole('button', { name: 'Compare the two runs' }).click();
  await poll(async () => {
    const links = workbench.page.frames().map((frame) =>
      frame
        .getByRole('link', { name: 'A: stock.test.js' })
        .count()
        .catch(() => 0),
    );
    return (await Promise.all(links)).includes(1);
  }).toBe(true);
  await workbench.takeScreenshot('loop-compared');
});

it('shows no check mark for a deadlock with the exit code 0', async () => {
  const waitsForEachOther = [
    'const first = (async () => { await null; await second; })();',
    'const second = (async () => { await null; await first; })();',
  ];
  writeFileSync(join(workspace, 'stuck.js'), waitsForEachOther.join('\n'));
  await workbench.open('stuck.js');
  await clickRunButton();
  await nextTimeline('.status .outcome:has-text("errors found")');
  expect(await timeline.locator('.status .icon-check').count()).toBe(0);
  await (await workbench.runs()).filter({ hasText: 'stuck.js' }).locator('.codicon-error').waitFor();
  await workbench.takeScreenshot('loop-deadlock');
});

it('records variables after Enter in Record More…, where they are highlighted', async () => {
  await chooseFromMenu(timeline, 'Record More…');
  await workbench.page.locator('.quick-input-list .monaco-list-row').first().waitFor();
  await workbench.page.keyboard.press('ArrowDown');
  await workbench.page.locator('.quick-input-list .monaco-list-row.focused', { hasText: 'Variables' }).waitFor();
  await workbench.page.keyboard.press('Enter');
  await nextTimeline('.holds-values:visible');
});
