// Starting and ending a run: its terminal, its timeline, the status bar and the trace file.

import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { pauseFileName } from '../../src/model/contract/launch.ts';
import { lookFileName } from '../../src/model/contract/levels.ts';
import { makeProject, openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { addStoredRun } from '../support/vscode/stored.ts';
import { tracesIn } from '../support/vscode/workspaceFiles.ts';

const quiet = { openTimeline: 'never', findings: 'never' };

describe('the choice of the program', () => {
  it('saves the active file, and runs it with the arguments and the environment of the settings', async () => {
    const w = openWindow({ settings: { ...quiet, arguments: ['a b'], environment: { A: '1' }, rate: '5', level: 'watch' } });
    const { document } = await w.edit('report.ts');
    document.edit({ range: new w.vscode.Range(0, 0, 0, 0), text: '// unsaved\n' });
    await w.execute('runCurrentFile');
    const run = await w.nextRun();
    expect(run.args).toEqual(['--level', 'watch', '--rate', '5', w.path('report.ts'), 'a b']);
    expect(run.terminal.creationOptions).toMatchObject({ name: 'report.ts (traced)', cwd: w.folder, env: { A: '1' }, isTransient: true });
    expect(run.file).toMatch(/\/\.trace-concurrency\/\d{4}-[\dT-]+-report\.ctrace$/);
    expect(readFileSync(w.path('report.ts'), 'utf8')).toMatch(/^\/\/ unsaved/);
  });

  it('takes the visible source if a timeline has the focus, and asks if all sources are hidden', async () => {
    const w = openWindow({ settings: quiet });
    const trace = w.uri(addStoredRun(w.folder, 'words'));
    await w.edit('slow.ts');
    await w.edit('report.ts');
    await w.vscode.commands.executeCommand('vscode.open', trace, { viewColumn: 2 });
    await w.execute('runCurrentFile');
    expect((await w.nextRun()).args).toEqual([w.path('report.ts')]);
    await w.vscode.commands.executeCommand('vscode.open', trace, { viewColumn: 1 });
    void w.execute('runCurrentFile');
    expect((await w.answer('Select the file to run', 'slow.ts')).labels).toEqual(['slow.ts', 'report.ts']);
    expect((await w.nextRun()).args).toEqual([w.path('slow.ts')]);
  });

  it('offers the sample if no source is open, and runs a copy of it that keeps its edits', async () => {
    const w = openWindow({ settings: quiet });
    const copy = join(w.storage, 'global/sample/crawler.ts');
    await w.execute('runCurrentFile', w.uri('package.json'));
    await w.answer('Open a TypeScript or JavaScript file', 'Run the Sample');
    const run = await w.nextRun();
    expect([run.args, w.cursor()]).toEqual([[copy], 'crawler.ts:1']);
    await run.end('words');
    expect([w.contexts['completed.run'], w.contexts['completed.own'], w.rows().length]).toEqual([true, undefined, 1]);
    writeFileSync(copy, '// edited');
    await w.execute('runSample');
    expect(readFileSync(copy, 'utf8')).toBe('// edited');
  });

  it('runs the selected npm script in the folder of its package', async () => {
    const files = { 'api/package.json': '{"scripts":{"serve":"node a.js"}}', 'node_modules/x/package.json': '{"scripts":{"x":"x"}}' };
    const w = openWindow({ settings: quiet, files });
    void w.execute('runNpmScript');
    expect((await w.answer('Select the npm script', 'serve')).labels).toEqual(['package.json', 'greet', 'api/package.json', 'serve']);
    const { args, terminal } = await w.nextRun();
    expect([args, terminal.creationOptions.cwd]).toEqual([['--', 'npm', 'run', 'serve'], w.path('api')]);
    await w.execute('runNpmScript', w.uri('report.ts'));
    await w.prompt('No npm scripts were found');
  });

  it('runs the test at the cursor, and says if a file has no test runner', async () => {
    const source = "import { test } from 'node:test';\ntest('one', () => {});\ntest('two', () => {});\n";
    const w = openWindow({ settings: quiet, files: { 'a.test.js': source } });
    await w.edit('a.test.js', 3);
    await w.execute('runTestAtCursor');
    expect((await w.nextRun()).args.join(' ')).toMatch(/^-- node .*--test-name-pattern=\^two\$ \.\/a\.test\.js$/);
    await w.edit('slow.ts');
    await w.execute('runTestAtCursor');
    await w.prompt('No test runner found for slow.ts');
  });

  it('names an invalid limit, and runs without it', async () => {
    const w = openWindow({ settings: { ...quiet, rate: 'much' } });
    expect((await w.startRun('slow.ts')).args).toEqual([w.path('slow.ts')]);
    await w.answer('Invalid value for traceConcurrency.rate: "much"', 'Open Settings');
    await expect.poll(() => w.calls('workbench.action.openSettings')).toEqual([['traceConcurrency.rate']]);
  });
});

describe('the terminal', () => {
  it('stays hidden for a program that prints nothing, until it fails', async () => {
    const w = openWindow({ settings: quiet });
    const [good, bad] = [await w.startRun('report.ts'), await w.startRun('slow.ts')];
    await good.end('report');
    expect([good.terminal.isShown, bad.terminal.isShown]).toEqual([false, false]);
    await bad.end('invalid', { code: 1 });
    expect(bad.terminal.isShown).toBe(true);
  });

  it('leaves one line of output to the status bar, and opens at a click on it or at the second line', async () => {
    const w = openWindow({ settings: quiet });
    const one = await w.startRun('report.ts');
    one.terminal.print(['ready $(x)\r\n']);
    const item = await w.statusItem('$(terminal) ready \\$(x)');
    expect(one.terminal.isShown).toBe(false);
    await w.click(item);
    expect([one.terminal.isShown, w.statusItems.has(item)]).toEqual([true, false]);
    const two = await w.startRun('slow.ts');
    two.terminal.print(['one\r\n', 'two\r\n']);
    await until(() => two.terminal.isShown);
  });

  it('opens for output that the shell integration does not report, and for a program that reads its input', async () => {
    const w = openWindow({ settings: quiet, files: { 'asks.js': 'process.stdin.resume();' } });
    const run = await w.startRun('slow.ts');
    run.reportOutput();
    await until(() => w.elapse(10_000) ?? run.terminal.isShown);
    expect((await w.startRun('asks.js')).terminal.isShown).toBe(true);
  });

  it('prints the error of a failed program with its line, and no ignored finding', async () => {
    const w = openWindow({ settings: { openTimeline: 'never', ignoredRules: ['never-settled', 'event-loop-blocked'] } });
    expect(await (await w.startRun('wrong.ts')).end('wrong')).toBe(
      '\r\n\u001b[33mwarning\u001b[39m: Unhandled rejection in fails: Error: boom\r\n  wrong.ts:16 (unhandled-rejection)',
    );
  });

  it('is named in the notification and in the timeline if a program could not be started', async () => {
    const w = openWindow();
    const run = await w.startRun('slow.ts');
    await run.end(null, { code: 127 });
    await w.answer('No trace was recorded for slow.ts. See the terminal', 'Show Terminal');
    const timeline = await w.timeline();
    expect(await timeline.last('error')).toMatchObject({
      message: 'No trace was recorded.',
      advice: expect.stringContaining('See the terminal'),
    });
    timeline.send({ kind: 'runAgain' });
    expect((await w.nextRun()).args).toEqual([w.path('slow.ts')]);
  });
});

describe('the timeline of a run', () => {
  it('opens in the panel, where the next run replaces it and the terminal, and gets its view', async () => {
    const w = openWindow({ settings: { findings: 'never' } });
    await w.edit('report.ts');
    const first = await w.startRun('report.ts');
    expect([w.tabs(), w.cursor()]).toEqual([[['report.ts']], 'report.ts:1']);
    await first.end('report');
    await expect.poll(() => w.panelView().description).toMatch(/^Timeline: report\.ts \(\d+:\d\d/);
    const page = await w.timeline();
    page.send({ kind: 'handOver', view: 'zoomed' });
    const second = await w.startRun('report.ts');
    await second.end('report');
    expect(w.vscode.window.terminals).toEqual([second.terminal]);
    await expect.poll(async () => (await page.last('opened')).handedOver).toEqual({ view: 'zoomed', isSameTrace: false });
  });

  it('is covered by the terminal for a prompt, but not for lines of output or a failure', async () => {
    const w = openWindow({ settings: { findings: 'never' } });
    const failing = await w.startRun('report.ts');
    failing.terminal.print(['one\r\n', 'two\r\n']);
    await w.statusItem('$(terminal) two');
    await failing.end('invalid', { code: 1 });
    expect(failing.terminal.isShown).toBe(false);
    const asking = await w.startRun('slow.ts');
    asking.terminal.print(['Your name? ']);
    await until(() => w.elapse(500) ?? asking.terminal.isShown);
  });

  it('stays in a locked group once the user has moved it to a tab, unless that is pinned', async () => {
    const w = openWindow({ settings: { findings: 'never' } });
    await w.edit('report.ts');
    const first = await w.startRun('report.ts');
    await first.end('report');
    await w.execute('moveTimelineToEditor');
    expect(w.calls('workbench.action.lockEditorGroup')).toEqual([[w.uri(first.file)]]);
    await w.edit('report.ts');
    const second = await w.startRun('report.ts');
    await second.end('report');
    expect([w.tabs(), w.contexts.timelineInPanel]).toEqual([[['report.ts'], [basename(second.file)]], false]);
    w.findTab(second.file).isPinned = true;
    await w.startRun('report.ts');
    expect([w.tabs(), w.contexts.timelineInPanel]).toEqual([[['report.ts'], [basename(second.file)]], true]);
    await w.vscode.window.tabGroups.close(w.findTab(second.file));
    expect(w.calls('workbench.action.unlockEditorGroup')).toHaveLength(1);
  });

  it('opens at the end if the setting says so', async () => {
    const w = openWindow({ settings: { findings: 'never', openTimeline: 'afterwards' } });
    const run = await w.startRun('report.ts');
    expect(w.panelView()).toBeUndefined();
    await run.end('report');
    await w.timeline();
  });
});

describe('a running program', () => {
  it('is in the status bar, where a click shows its timeline and another one stops it', async () => {
    const w = openWindow({ settings: quiet });
    const run = await w.startRun('slow.ts');
    expect([w.status(), w.contexts.recording]).toEqual([['$(record) slow.ts', '$(debug-stop) Stop', '$(debug-restart) Restart'], true]);
    await w.click(await w.statusItem('slow.ts'));
    await w.timeline();
    await w.click(await w.statusItem('Stop'));
    expect(run.isStopped()).toBe(true);
    await run.end('words', { code: null, signal: 'SIGTERM' });
    expect([w.status(), w.contexts.recording, run.terminal.isShown]).toEqual([[], false, false]);
    expect([w.vscode.window.terminals, w.contexts['completed.own']]).toEqual([[run.terminal], true]);
  });

  it('is chosen from a list if there are two, and ends with the window', async () => {
    const w = openWindow({ settings: quiet });
    const runs = [await w.startRun('slow.ts'), await w.startRun('wrong.ts')];
    expect(w.status()).toEqual(['$(record) wrong.ts +1', '$(debug-stop) Stop…', '$(debug-restart) Restart…']);
    await Promise.all([w.execute('stop'), w.answer('Select the program to stop', 'slow.ts')]);
    expect(runs.map((run) => run.isStopped())).toEqual([true, false]);
    w.deactivate();
    expect(runs[1].isStopped()).toBe(true);
  });

  it('is paused and resumed, and says if that fails', async () => {
    const w = openWindow({ settings: quiet });
    const run = await w.startRun('slow.ts');
    rmSync(run.folder, { recursive: true });
    await w.execute('pauseRecording');
    await w.prompt('Could not pause the recording of slow.ts');
    run.begin();
    const state = () => [existsSync(join(run.folder, pauseFileName)), w.status()[0], w.rows()[0].contextValue, w.contexts.canResume];
    await w.execute('pauseRecording');
    expect(state()).toEqual([true, '$(debug-pause) slow.ts', 'run paused', true]);
    await w.execute('resumeRecording');
    expect(state()).toEqual([false, '$(record) slow.ts', 'run recording', false]);
  });

  it.each([
    ['watch', true, 'Recording in full detail for'],
    ['full', false, 'This run is already recorded in full detail'],
  ])('at level %s, is asked by its timeline for full detail: %s', async (level, looks, message) => {
    const w = openWindow({ settings: { findings: 'never' } });
    const run = await w.startRun('slow.ts');
    run.begin({ level });
    (await w.timeline()).send({ kind: 'lookCloser' });
    expect([existsSync(join(run.folder, lookFileName)), w.statusMessages]).toEqual([looks, [expect.stringContaining(message)]]);
  });

  it('runs again with --deep after Record More…, and shows which package is being prepared', async () => {
    const w = openWindow({ settings: { findings: 'never' } });
    const first = await w.startRun('slow.ts');
    void w.execute('runAgainWith');
    await w.answer('Record More: slow.ts', ['Variables and packages']);
    await until(first.isStopped);
    await first.end('words');
    const deep = await w.nextRun();
    expect(deep.args).toEqual(['--deep', w.path('slow.ts')]);
    mkdirSync(deep.folder, { recursive: true });
    writeFileSync(join(deep.folder, 'preparing'), 'zod\n\npg\n');
    expect((await w.prompt('Preparing packages')).reports[0]).toEqual({ message: 'file 2, in pg' });
  });

  it('is stopped by the buttons of its timeline, and runs again only when it has ended', async () => {
    const w = openWindow({ settings: { findings: 'never' } });
    const first = await w.startRun('slow.ts');
    (await w.timeline()).send({ kind: 'recordMore', suggestion: 'profile' });
    await w.answer('Record More: slow.ts', ['CPU samples']);
    await until(first.isStopped);
    expect(w.vscode.window.terminals).toEqual([first.terminal]);
    await first.end('words');
    const second = await w.nextRun();
    expect(second.args).toEqual(['--profile', w.path('slow.ts')]);
    (await w.timeline()).send({ kind: 'stop' });
    await until(second.isStopped);
  });
});

describe('the trace file', () => {
  it('replaces the oldest of its own traces as configured, but none that it has not recorded or that was renamed', async () => {
    const foreign = '2020-01-01T00-00-00-app.on-slow-request.ctrace';
    const w = openWindow({ settings: { ...quiet, keepRuns: 1 }, files: { [`.trace-concurrency/${foreign}`]: 'x' } });
    const record = async (program, stored) => {
      const run = await w.startRun(program);
      await run.end(stored);
      return run.file;
    };
    const first = await record('report.ts', 'report');
    const renamed = first.replace('.ctrace', '-KEEP.ctrace');
    renameSync(first, renamed);
    await record('two words.ts', 'words');
    const last = await record('report.ts', 'report');
    expect(tracesIn(w.folder).sort()).toEqual([foreign, basename(renamed), basename(last)].sort());
  });

  it('goes to the storage of the extension if the traces folder can’t be written', async () => {
    const w = openWindow({ settings: { openTimeline: 'never' }, files: { '.trace-concurrency': '' } });
    const run = await w.startRun('two words.ts');
    const { text } = await w.prompt('Could not write to the folder .trace-concurrency (a file with this name already exists');
    expect([dirname(run.file), text]).toEqual([join(w.storage, 'workspace'), expect.stringContaining(`saved to ${dirname(run.file)}`)]);
    await run.end('words');
    expect(w.rows().map(({ label, iconPath }) => [label, iconPath.id])).toEqual([['two words.ts', 'pass']]);
  });

  it('follows the settings of its folder, and the Runs view groups the runs by folder', async () => {
    const folders = [makeProject(), makeProject(), makeProject()];
    const w = openWindow({ settings: quiet, folders });
    w.settings[folders[1]] = { 'traceConcurrency.arguments': ['own'], 'traceConcurrency.tracesFolder': 'traces' };
    addStoredRun(folders[0], 'words');
    const run = await w.startRun(join(folders[1], 'report.ts'));
    expect([dirname(run.file), run.args.at(-1)]).toEqual([join(folders[1], 'traces'), 'own']);
    await run.end('report', { command: ['report.ts'] });
    expect(w.rows().map(({ label, node }) => [label, ...w.rows('runs', node).map((row) => row.label)])).toEqual([
      [basename(folders[0]), `${basename(folders[0])}: two words.ts`],
      [basename(folders[1]), `${basename(folders[1])}: report.ts`],
    ]);
  });
});
