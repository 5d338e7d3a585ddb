// The debugger of VS Code on compiled TypeScript, on the replay of a failure, and on a recording.

import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { toggleBreakpoint } from '../../support/vscode/debugging.ts';
import { installedFolderOf, root } from '../../support/vscode/server.ts';
import { openDebugWindow, useSharedWorkbench } from '../../support/vscode/sharedWorkbench.ts';
import { addStoredRun, addStoredSearch, storedFolder } from '../../support/vscode/stored.ts';
import { waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

let shared: Workbench;
let workbench: Workbench;
let workspace: string;

useSharedWorkbench((opened) => {
  shared = opened;
});
beforeEach(async ({ onTestFinished }) => {
  const window = await openDebugWindow(shared, { 'traceConcurrency.findings': 'never' });
  ({ workbench, workspace } = window);
  onTestFinished(window.close);
});

const stackFrame = (hasText: RegExp) => workbench.page.locator('.debug-call-stack .monaco-list-row', { hasText }).first().waitFor();

it('stops in the source of TypeScript that the tracer compiles to CommonJS, and the timeline shows its task', async () => {
  const files = {
    'package.json': '{}',
    'tsconfig.json': '{"compilerOptions":{"module":"commonjs","experimentalDecorators":true}}',
    'service.ts': `import { setTimeout } from 'node:timers/promises';
const marked = (_: unknown) => {};
@marked
class Service {
  async start(): Promise<void> {
    await setTimeout(20);
    console.log('require:', typeof require);
  }
}
new Service().start();
`,
  };
  mkdirSync(join(workspace, 'compiled'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(workspace, 'compiled', name), text);
  await workbench.open('service.ts');
  await toggleBreakpoint(workbench, 7);
  await workbench.begin('traceConcurrency.debugCurrentFile');
  const timeline = await workbench.timeline('.debug-bar li:first-child:has-text("Service.start")');
  const controls = timeline.getByRole('group', { name: 'Paused thread' }).filter({ hasText: 'service.ts:7' });
  await stackFrame(/service\.ts\s*7:5/);
  await controls.getByRole('button', { name: 'Continue' }).click();
  const trace = await waitFor(() => tracesIn(workspace)[0], 'the trace');
  expect(loadTrace(join(workspace, '.trace-concurrency', trace)).trace.strings).toContainEqual(
    expect.stringContaining('require: function'),
  );
});

it('at a breakpoint in a generator, the timeline shows that coroutine', async () => {
  const source = `function* player(name) {
  yield;
  if (name === 'pong')
    console.log(name);
  yield;
}
const ready = [player('ping'), player('pong')];
for (const task of ready) if (!task.next().done) ready.push(task);
`;
  writeFileSync(join(workspace, 'players.mjs'), source);
  await workbench.open('players.mjs');
  await toggleBreakpoint(workbench, 4);
  await workbench.begin('traceConcurrency.debugCurrentFile');
  const timeline = await workbench.timeline('.debug-bar li:first-child:has-text("player #2")');
  await stackFrame(/players\.mjs\s*4:5/);
  await timeline.getByRole('group', { name: 'Paused thread' }).getByRole('button', { name: 'Continue' }).click();
  await waitFor(() => tracesIn(workspace).find((name) => name.includes('players')), 'the trace');
});

it('Debug This Failure stops at an event of the failure, and then fails in the same order', async ({ onTestFinished }) => {
  cpSync(join(root, 'test/programs/flakyBank'), join(workspace, 'bank'), { recursive: true });
  const commandLine = join(installedFolderOf(workbench.server), 'dist/cli.cjs');
  const restore = () => cpSync(join(root, 'dist/cli.cjs'), commandLine);
  onTestFinished(restore);
  const report = addStoredSearch(workspace, 'race');
  writeFileSync(
    commandLine,
    `console.log(${JSON.stringify(JSON.stringify({ ...report, failure: { ...report.failure, timelines: null } }))})`,
  );
  await workbench.evaluate(
    ({ commands, Uri }, path) => commands.executeCommand('traceConcurrency.findFailure', Uri.file(path), 8),
    join(workspace, 'bank/bank.test.js'),
  );
  restore();
  await (await workbench.timeline('text=It fails in this order')).getByText('Debug This Failure').click();
  await workbench.timeline('.debug-bar li:first-child:has-text("deposit")');
  await stackFrame(/deposit/);
  await workbench.execute('workbench.debug.viewlet.action.removeAllBreakpoints');
  await waitFor(() => workbench.evaluate(({ debug }) => debug.breakpoints.length === 0), 'the breakpoints to be removed');
  await workbench.execute('workbench.action.debug.continue');
  await workbench.page.locator('.repl').getByText('The same failure, in the same order').waitFor();
});

it('Debug This Recording runs to a breakpoint, where Ctrl+K F10 steps back and the timeline follows', async () => {
  const { page } = workbench;
  cpSync(join(storedFolder, 'programs/terms.mjs'), join(workspace, 'terms.mjs'));
  await workbench.open('terms.mjs');
  await toggleBreakpoint(workbench, 9);
  await workbench.evaluate(
    ({ commands, Uri }, path) => commands.executeCommand('traceConcurrency.debugRecording', Uri.file(path)),
    addStoredRun(workspace, 'values'),
  );
  await stackFrame(/terms\.mjs/);
  await workbench.execute('workbench.action.debug.continue');
  await stackFrame(/placeOrder.*terms\.mjs\s*9:/);
  await page.locator('.debug-variables .monaco-list-row', { hasText: /^order.*id: 12/ }).waitFor();
  const cursor = (await workbench.timeline('.details-summary:has-text("placeOrder")')).locator('.now:visible');
  await cursor.waitFor();
  await page.locator('.part.statusbar').press('ControlOrMeta+K');
  await page.keyboard.press('F10');
  await stackFrame(/placeOrder.*terms\.mjs\s*8:/);
  await workbench.execute('workbench.action.debug.stop');
  await cursor.waitFor({ state: 'hidden' });
});
