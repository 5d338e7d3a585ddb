// The Messages view in VS Code: while a program runs, under the debugger, and with invariants.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { pick, toggleBreakpoint } from '../../support/vscode/debugging.ts';
import { root } from '../../support/vscode/server.ts';
import { closeEditors, configure, runFile, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import { waitForFocus } from '../../support/vscode/waitForFocus.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

const program = readFileSync(join(root, 'test/fixtures/election.mjs'), 'utf8');
const gate = "{ const { existsSync } = await import('node:fs'); while (!existsSync('go')) await new Promise((go) => setTimeout(go, 50)); }";
let workbench: Workbench;
useSharedWorkbench(async (shared) => {
  workbench = shared;
  writeFileSync(join(workspace, 'election.mjs'), program.replace('beat(a, [b, c]);', `$& ${gate}`));
  writeFileSync(
    join(workspace, 'safety.ts'),
    "export const oneLeader = (nodes: object): boolean => Object.values(nodes).filter(({ role }) => role === 'leader').length < 2;",
  );
  await configure(workbench, { 'traceConcurrency.invariants': 'safety.ts' });
  await workbench.open('election.mjs');
});

const press = (key: string): Promise<void> => workbench.page.locator('.part.statusbar').press(key);

it('a run opens in the Messages view, which grows with it', async () => {
  await runFile(workbench, 'election.mjs');
  const view = await workbench.timeline('.message-names li:has-text("80")');
  await workbench.takeScreenshot('messages-live');
  writeFileSync(join(workspace, 'go'), '');
  await view.locator('.message-names li', { hasText: 'voteReply' }).waitFor();
});

it('a violated invariant is a problem that leads to its cut, and from there to its line', async () => {
  // A run that has ended selects its violation by itself.
  const view = await workbench.timeline('.cut-table');
  await view.locator('.diagram').press('Escape');
  await view.locator('.cut-table').waitFor({ state: 'detached' });
  await workbench.execute('workbench.panel.markers.view.focus');
  const problem = workbench.page.locator('.markers-panel .monaco-list-row', { hasText: 'oneLeader' }).first();
  await problem.locator('a', { hasText: 'Show in Timeline' }).click();
  await expect.poll(() => view.locator('.cut-table td', { hasText: 'leader' }).count(), { timeout: timeoutMs }).toBe(2);
  await waitForFocus(view);
  await workbench.takeScreenshot('messages-invariant');
  await view.locator('.diagram').press('Enter');
  await workbench.page.locator('.statusbar-item', { hasText: 'Ln 27, Col' }).waitFor();
});

it('Export… in the palette opens the dialog of the view, where SVG saves the visible part', async () => {
  const view = await workbench.timeline('.cut-table');
  await workbench.page.locator('.tab', { hasText: 'Timeline' }).click();
  await workbench.command('Trace Concurrency: Export…');
  await view.getByRole('button', { name: 'SVG' }).waitFor();
  await workbench.takeScreenshot('messages-export');
  await view.getByRole('button', { name: 'SVG' }).click();
  await workbench.enterPath(join(workspace, 'cut.svg'));
  await workbench.waitForNotification('Exported to cut.svg');
  await workbench.clearNotifications();
  expect(readFileSync(join(workspace, 'cut.svg'), 'utf8')).toContain('leader · term 1');
});

it('the view is still loaded after its tab was hidden, and a command switches it', async () => {
  await (await workbench.timeline('.cut-table')).getByRole('button', { name: 'Real time' }).click();
  const before = await workbench.timeline('[aria-pressed=true]:text("Real time")');
  await workbench.open('safety.ts');
  await workbench.execute('workbench.action.joinAllGroups');
  await workbench.command('Trace Concurrency: Switch Between Timeline and Messages');
  await workbench.timeline('.view:not(.covered):not([aria-busy])');
  await workbench.execute('traceConcurrency.switchView');
  expect((await workbench.timeline('[aria-pressed=true]:text("Real time")')) === before).toBe(true);
});

it('a cluster of npm scripts is saved and runs with the invariants beside it, and a menu kills and restarts a node', async () => {
  await closeEditors(workbench);
  const folder = join(workspace, 'pair');
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ scripts: { a: 'node peer.js 1', b: 'node peer.js 2' } }));
  writeFileSync(join(folder, 'invariants.js'), 'exports.oneNode = (nodes) => Object.keys(nodes).length < 2;');
  const state = "require('node:diagnostics_channel').channel('trace-concurrency').publish({ state: { role: 'leader' } });";
  const vote =
    "const { port1, port2 } = new MessageChannel(); port2.on('message', () => {}); port1.postMessage({ type: 'vote', term: 2, granted: true });";
  writeFileSync(
    join(folder, 'peer.js'),
    `class Peer {\n  start() {\n    this.phase = 'voting';\n  }\n}\nnew Peer().start();\n${state}\n${vote}`,
  );
  await workbench.command('Trace Concurrency: Run Cluster with Timeline');
  await pick(workbench, 'peer.js');
  const view = await workbench.timeline('.violated:has-text("oneNode")');
  await view.getByRole('button', { name: 'Kill or restart peer 2' }).click();
  await workbench.takeScreenshot('messages-cluster');
  await view.getByRole('button', { name: 'Kill', exact: true }).click();
  await view.getByRole('button', { name: 'peer 2 went down' }).waitFor();
  await view.getByRole('button', { name: 'Kill or restart peer 2' }).click();
  await view.getByRole('button', { name: 'Restart', exact: true }).click();
  await view.getByRole('button', { name: 'peer 2 came back' }).waitFor();
  await view.getByRole('button', { name: 'Stop', exact: true }).click();
  await view.locator('.cut-table').waitFor();
  await workbench.takeScreenshot('messages-cluster-ended');
  expect(readFileSync(join(workspace, '.vscode/settings.json'), 'utf8')).toContain('npm run b');
});

it('values are chosen from the fields that were seen, a state in the source, and the cluster runs again with them', async () => {
  const { page } = workbench;
  await (await workbench.timeline('.cut-table')).getByRole('button', { name: 'Choose values…' }).click();
  for (const field of ['term', 'granted']) await pick(workbench, field);
  await workbench.takeScreenshot('messages-choose-values');
  await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
  await workbench.waitForNotification('Values: term, granted. States: none.');
  await closeEditors(workbench);
  await workbench.open('peer.js');
  // The middle of this line is in the word `phase`.
  await page.locator('.view-line > span', { hasText: 'phase' }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Show in Messages' }).hover();
  await workbench.takeScreenshot('messages-show-state');
  await page.keyboard.press('Enter');
  await page.locator('.notification-toast', { hasText: 'States: Peer.phase.' }).getByRole('button', { name: 'Run Again' }).click();
  const view = await workbench.timeline('p:has-text("these values of messages: term, granted.")');
  await view.getByRole('button', { name: 'Kill or restart peer 2' }).waitFor();
  await view.getByRole('button', { name: 'Stop', exact: true }).click();
  await view.getByRole('button', { name: 'Run Again', exact: true }).waitFor();
  await workbench.takeScreenshot('messages-values');
});

it('Export names the values and states, and a state can be taken back', async () => {
  const view = await workbench.timeline('.message-names');
  await view.locator('.diagram').press('Shift+E');
  await view.locator('dialog[open]').waitFor();
  expect(await view.locator('dialog[open]').innerText()).toMatch(/values of messages: term, granted\.\s+.*states of nodes: phase, role\./);
  await workbench.takeScreenshot('messages-share');
  await view.locator('dialog[open]').press('Escape');
  await workbench.clearNotifications();
  await view.getByRole('button', { name: 'Choose values…' }).click();
  await pick(workbench, 'Peer.phase');
  await workbench.page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
  await workbench.waitForNotification('Values: term, granted. States: none.');
  expect(readFileSync(join(workspace, '.vscode/settings.json'), 'utf8')).not.toContain('stateFields');
  await workbench.clearNotifications();
});

it('a JavaScript Debug Terminal is recorded if the setting is on, and the view shows the messages up to each stop', async () => {
  await closeEditors(workbench);
  await workbench.open('election.mjs');
  await toggleBreakpoint(workbench, 23);
  const before = tracesIn(workspace).length;
  await configure(workbench, { 'traceConcurrency.recordDebugSessions': true });
  await workbench.execute('extension.js-debug.createDebuggerTerminal');
  await waitFor(
    () =>
      workbench.evaluate(({ window }, command) => {
        const terminal = window.terminals.find(({ name }) => name.includes('Debug Terminal'));
        terminal?.sendText(command);
        return terminal !== undefined;
      }, `"${process.execPath}" election.mjs`),
    'the terminal',
  );
  const view = await workbench.timeline('.message-names li:has-text("✕ 1")');
  await view.locator('.debug-bar').waitFor();
  expect(await view.locator('.message-names').innerText()).not.toContain('voteReply');
  await workbench.takeScreenshot('messages-debugger');
  await press('F10');
  await view.locator('.message-names li', { hasText: 'voteReply' }).waitFor();
  await press('F5');
  await waitFor(() => tracesIn(workspace).length === before + 1, 'the trace');
});
