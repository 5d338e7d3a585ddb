// The window is about one run at a time, however that was started or chosen.

import { expect, it } from 'vitest';
import { autoVariable } from '../../src/host/auto/autoRecording.ts';
import { openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { addStoredRun } from '../support/vscode/stored.ts';
import { start } from '../unit/cli/commandLine.ts';

const launch = (w, traceConcurrency: unknown) =>
  w.vscode.debug.startDebugging(w.vscode.workspace.workspaceFolders[0], {
    type: 'trace-concurrency',
    request: 'launch',
    name: 'API',
    traceConcurrency,
  });

const hints = (w) =>
  w.vscode.commands.executeCommand('vscode.executeInlayHintProvider', w.uri('wrong.ts'), new w.vscode.Range(0, 0, 99, 0));

it('a debug session removes the times and the output of the run before it', async () => {
  const w = openWindow({ files: { 'empty.cjs': '' }, settings: { openTimeline: 'never', findings: 'never' } });
  const run = await w.startRun('wrong.ts');
  run.terminal.print(['ok=false\n']);
  await run.end('wrong', { startedAt: '2100-01-01T00:00:00.000Z' });
  await w.statusItem('ok=false');
  await until(async () => (await hints(w)).length > 0);
  await launch(w, true);
  await start(w.folder, process.execPath, ['empty.cjs'], { ...process.env, ...w.debug.sessions[0].configuration.env }).ended;
  await expect.poll(async () => [await hints(w), w.status()]).toEqual([[], []]);
});

it('an old run in the panel hides the times, the output and the finding of the last run, until that is shown again', async () => {
  const w = openWindow();
  addStoredRun(w.folder, 'words');
  const run = await w.startRun('wrong.ts');
  run.terminal.print(['ok=false\n']);
  await run.end('wrong', { startedAt: '2100-01-01T00:00:00.000Z' });
  const shown = async () => [(await hints(w)).length > 0, w.status().length, w.problems('wrong.ts').length];
  await expect.poll(shown).toEqual([true, 2, 3]);
  await w.edit('wrong.ts');
  await w.click(w.rows()[1]);
  expect(await shown()).toEqual([false, 0, 0]);
  await w.click(w.rows()[0]);
  expect(await shown()).toEqual([true, 2, 3]);
});

it('the options of a launch configuration replace their settings', async () => {
  const w = openWindow({ files: { 'lib/a.js': '' }, settings: { level: 'watch', recordArguments: true } });
  await launch(w, ['--level', 'full', '--profile', '--include', 'lib', '--variables']);
  await w.prompt('Choose Run Without Debugging');
  const recording = JSON.parse(w.debug.sessions[0].configuration.env[autoVariable]);
  expect(recording).toMatchObject({
    level: 'full',
    takesCpuSamples: true,
    recordsArguments: true,
    includedPaths: [expect.stringContaining(w.path('lib'))],
  });
});

it.each([
  [['--level', 'loud'], 'loud'],
  [['--levl'], '--levl'],
  [['watch'], 'expected only options'],
  [['--save-on', 'error'], 'needs the command line'],
  [{ level: 'watch' }, 'API: expected true, false or a list'],
])('a launch configuration with %j does not start', async (options, message) => {
  const w = openWindow();
  expect(await launch(w, options)).toBe(false);
  await w.prompt(message);
});

it('Run with Timeline runs an item of the Testing view', async () => {
  const w = openWindow({ files: { 'a.test.mjs': "import test from 'node:test';\ntest('one', () => {});\ntest('two', () => {});" } });
  await w.execute('runTest', { uri: w.uri('a.test.mjs'), range: new w.vscode.Range(2, 0, 2, 0) });
  expect((await w.nextRun()).args).toContain('--test-name-pattern=^two$');
});

it('an old run opens below the source, and Run Again of the palette is about that one', async () => {
  const w = openWindow();
  addStoredRun(w.folder, 'wrong');
  addStoredRun(w.folder, 'words', { startedAt: '2100-01-01T00:00:00.000Z' });
  await w.edit('wrong.ts');
  await w.click(w.rows()[1]);
  expect([w.tabs(), w.contexts.timelineInPanel]).toEqual([[['wrong.ts']], true]);
  void w.execute('runAgain');
  expect(JSON.stringify(await until(() => w.unseen[0]))).toContain('wrong.ts');
});

it('a run that is renamed by appending to the proposed name has that name, and the panel follows it', async () => {
  const w = openWindow();
  const stored = addStoredRun(w.folder, 'wrong');
  await w.edit('wrong.ts');
  await w.click(w.rows()[0]);
  const [, { value }] = await Promise.all([w.execute('renameRun', w.rows()[0].node), w.answer('Renamed runs', 'wrong before')]);
  expect([stored, value]).toEqual([expect.stringMatching(/\d-wrong\.ctrace$/), 'wrong']);
  await until(() => w.views.get('traceConcurrency.timelinePanel').description?.includes('wrong before'));
});

it('the sample opens beside the page that has started it', async () => {
  const w = openWindow();
  await w.edit('wrong.ts');
  await w.execute('runSample', 'walkthrough');
  expect(w.tabs()).toEqual([['wrong.ts'], ['crawler.ts']]);
});

it('the first step of the walkthrough opens the small sample', async () => {
  const w = openWindow();
  await w.execute('runSmallSample');
  expect(w.tabs().flat()).toEqual(['order.ts']);
});
