// The terminals of VS Code: that of a run, recorded ones, and the JavaScript Debug Terminal.

import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { toggleBreakpoint } from '../../support/vscode/debugging.ts';
import { root } from '../../support/vscode/server.ts';
import {
  configure,
  openDebugWindow,
  resetWindow,
  runFile,
  useSharedWorkbench,
  withoutTimeline,
  workspace,
} from '../../support/vscode/sharedWorkbench.ts';
import { waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

let workbench: Workbench;

useSharedWorkbench((shared) => {
  workbench = shared;
  return configure(workbench, withoutTimeline);
});

const waitForOutput = (hasText: RegExp) => workbench.page.locator('.terminal-wrapper.active .xterm-rows', { hasText }).waitFor();

it('a program that prints nothing opens no terminal until it fails, and its error stays in view above its findings', async () => {
  const { page } = workbench;
  // The path has spaces, quotes, a dollar sign and non-ASCII letters.
  const folder = join(workspace, 'o\'b "&" $X ç');
  mkdirSync(folder);
  const program = `const { existsSync, writeFileSync } = require('node:fs');
writeFileSync('started', '');
setInterval(() => { if (existsSync('enough')) throw new Error('out of stock'); }, 50);`;
  writeFileSync(join(folder, 'quiet.cjs'), program);
  await runFile(workbench, 'quiet.cjs', folder);
  await waitFor(() => existsSync(join(workspace, 'started')), 'the program');
  const unfolded = await page.locator('.explorer-folders-view .monaco-list-row', { hasText: '.ctrace' }).count();
  expect({ unfolded, hasPanel: await page.locator('.part.panel').isVisible() }).toEqual({ unfolded: 0, hasPanel: false });
  writeFileSync(join(workspace, 'enough'), '');
  await waitForOutput(/Node\.js\sv[\d.]+.*error:.*stock.*quiet\.cjs:3\s\(uncaught-exception\).*Program\sended\s\(1\)/s);
  expect(await page.locator('.terminal-wrapper .xterm.focus').count()).toBe(0);
});

it('records the programs of a new terminal, also those of npm', async ({ onTestFinished }) => {
  onTestFinished(() => workbench.execute('traceConcurrency.stopRecordingTerminals'));
  await resetWindow(workbench);
  await workbench.execute('traceConcurrency.startRecordingTerminals');
  await (await workbench.waitForNotification('are now recorded')).getByRole('button', { name: 'New Terminal' }).click();
  await waitForOutput(/[$#]\s*$/);
  // The shell may find an old Node.js.
  const command = `PATH="${dirname(process.execPath)}:$PATH" npm run greet`;
  await workbench.evaluate(({ window }, text) => window.activeTerminal!.sendText(text), command);
  await (await workbench.runs()).filter({ hasText: 'two words.ts' }).and(workbench.page.getByLabel('ended normally')).waitFor();
});

it('a JavaScript Debug Terminal is recorded if the setting is on, and the view shows the messages up to each stop', async ({
  onTestFinished,
}) => {
  const window = await openDebugWindow(workbench, { 'traceConcurrency.recordDebugSessions': true, 'traceConcurrency.findings': 'never' });
  onTestFinished(window.close);
  const own = window.workbench;
  cpSync(join(root, 'test/fixtures/election.mjs'), join(window.workspace, 'election.mjs'));
  await own.open('election.mjs');
  await toggleBreakpoint(own, 23);
  await own.execute('extension.js-debug.createDebuggerTerminal');
  const enter = () =>
    own.evaluate((vscode, command) => {
      const terminal = vscode.window.terminals.find(({ name }) => name.includes('Debug Terminal'));
      terminal?.sendText(command);
      return terminal !== undefined;
    }, `"${process.execPath}" election.mjs`);
  await waitFor(enter, 'the terminal');
  const view = await own.timeline('.diagram');
  await view.locator('.message-names li', { hasText: '✕ 1' }).waitFor({ state: 'attached' });
  await view.locator('.debug-bar').waitFor();
  expect(await view.locator('.message-names').last().textContent()).not.toContain('voteReply');
  await own.execute('workbench.action.debug.stepOver');
  await view.locator('.message-names li', { hasText: 'voteReply' }).waitFor({ state: 'attached' });
});
