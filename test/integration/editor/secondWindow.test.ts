// A second VS Code in Restricted Mode and in Portuguese. Its workspace has the folder of the shared window, and one with an odd path.

import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { settingsOfHost } from '../../support/hostTests/bundleHostTests.ts';
import { openDetails } from '../../support/openDetails.ts';
import { installedFolderOf, root } from '../../support/vscode/server.ts';
import { configure, runFile, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { copyRelocated, newProjectPath, storedFolder, storedProject } from '../../support/vscode/stored.ts';
import { waitFor } from '../../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn, waitForPids } from '../../support/vscode/workspaceFiles.ts';

let workbench: Workbench;

const folder = newProjectPath();
/** Spaces, quotes, a dollar sign and non-ASCII letters. It has as many bytes as the folder that a stored trace names. */
const odd = `${dirname(folder)}/o'b "&" $X ç${basename(folder).slice(13)}`;
let first: Workbench;

useSharedWorkbench(async (shared) => {
  first = shared;
  for (const each of [folder, odd]) cpSync(join(root, 'test/fixtures/workspace'), each, { recursive: true });
  copyRelocated(join(storedFolder, 'words.ctrace'), join(odd, 'given.ctrace'), storedProject, odd);
  const file = join(folder, 'both.code-workspace');
  // An untrusted workspace must not choose the executable.
  writeFileSync(
    file,
    JSON.stringify({ folders: [{ path: odd }, { path: workspace }], settings: { 'traceConcurrency.node': '/bin/false' } }),
  );
  const settings = { 'security.workspace.trust.startupPrompt': 'never', 'security.workspace.trust.untrustedFiles': 'open' };
  workbench = await openWorkbench(file, { extension: installedFolderOf(shared.server), trust: true, language: 'pt-br', settings });
});
beforeEach(({ task, onTestFailed }) => onTestFailed(() => workbench.recordFailure(`second ${task.name}`)));
afterAll(async () => {
  await workbench?.stop();
  for (const each of [folder, odd]) rmSync(each, { recursive: true, force: true });
});

it('activates the extension on demand, and keeps the Node.js of the workspace from it', async () => {
  const state = await workbench.evaluate((vscode) => [
    vscode.workspace.isTrusted,
    vscode.extensions.getExtension('trace-concurrency.trace-concurrency')!.isActive,
    vscode.workspace.getConfiguration('traceConcurrency').get('node'),
  ]);
  expect(state).toEqual([false, false, '']);
});

it('opens a trace in the display language, and its source', async () => {
  // A new window registers the custom editors in an idle callback. Before that, it opens a trace as text.
  await workbench.page.evaluate(() => new Promise((resume) => requestIdleCallback(resume)));
  await workbench.open('given.ctrace');
  const timeline = await workbench.timeline('.labels .row:has-text("greet")');
  await openDetails(timeline);
  await timeline.getByRole('tab', { name: 'Tempo' }).click();
  await timeline.locator('summary', { hasText: 'Estatísticas' }).first().waitFor({ state: 'attached' });
  await timeline
    .locator('.link:visible', { hasText: /two words\.ts:\d/ })
    .first()
    .click();
  const sources = () => workbench.evaluate(({ window }) => window.visibleTextEditors.map(({ document }) => document.fileName));
  await expect.poll(sources).toEqual([join(odd, 'two words.ts')]);
});

it('hides the commands that run programs', async () => {
  await workbench.open('slow.ts');
  await workbench.evaluate(({ commands }) => commands.executeCommand('workbench.action.quickOpen', '>Trace Concurrency: '));
  const rows = workbench.page.locator('.quick-input-list .monaco-list-row:visible');
  const titles = await waitFor(async () => {
    const all = (await rows.allInnerTexts()).join('\n');
    return all.includes('Trace Concurrency: Abrir rastro') && all;
  }, 'the palette');
  expect(titles).not.toMatch(/Trace Concurrency: (Executar|Run)/);
  await workbench.execute('workbench.action.closeQuickOpen');
});

it('shows the run of another window, but can’t stop it, not even by closing', async () => {
  await configure(first, { ...settingsOfHost, 'traceConcurrency.heapSnapshot': true });
  await runFile(first, 'family.ts');
  const pids = await waitForPids(workspace);
  await workbench.execute('traceConcurrency.refreshRuns');
  const offered = await workbench.listMenuItems((await workbench.runs()).filter({ hasText: 'family.ts' }));
  expect(offered).toContain('Abrir a linha do tempo');
  for (const item of ['Parar o programa', 'Excluir', 'Renomear…']) expect(offered).not.toContain(item);
  const host = await workbench.evaluate(() => process.pid);
  // Unlike closing the page, this lets VS Code deactivate its extensions.
  await workbench.page.goto('about:blank');
  await waitFor(() => !isRunning(host), 'the extension host of the second window to end');
  expect(pids.filter(isRunning)).toEqual(pids);
  await first.execute('traceConcurrency.stop');
  const trace = await waitFor(() => tracesIn(workspace)[0], 'the trace');
  expect(loadTrace(join(workspace, '.trace-concurrency', trace)).trace.lanes.filter(({ kind }) => kind === 'process')).toHaveLength(3);
});
