// Run, edit, run again: what the run button starts, restarts, what has changed since the last run, and which search fits.

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openWindow } from '../../support/standIn/openWindow.ts';
import { until } from '../../support/standIn/prompts.ts';
import { addStoredRun } from '../../support/vscode/stored.ts';

const quiet = { openTimeline: 'never', findings: 'never' };
const tests = "test('adds', async () => {});\ntest('removes', async () => {});\n";
const vitestProject = { 'package.json': '{"devDependencies":{"vitest":"4"}}', 'node_modules/vitest/vitest.mjs': '', 'cart.test.js': tests };
const startedOn = (day: number) => ({ startedAt: `2026-01-0${day}T00:00:00Z`, runId: `run${day}` });

describe('the run button', () => {
  it('runs a test file under the runner of its project, and the first lens runs one test', async () => {
    const w = openWindow({ settings: quiet, files: vitestProject });
    const runner = ['--', 'node', w.path('node_modules/vitest/vitest.mjs'), 'run'];
    expect((await w.startRun('cart.test.js')).args).toEqual([...runner, './cart.test.js']);
    const lenses = await w.vscode.commands.executeCommand('vscode.executeCodeLensProvider', w.uri('cart.test.js'));
    await w.click(lenses.find(({ range }) => range.start.line === 1));
    expect((await w.nextRun()).args).toEqual([...runner, '--testNamePattern=^removes$', './cart.test.js']);
  });

  it('runs a script with a test function of its own as a program', async () => {
    const w = openWindow({ settings: quiet, files: { ...vitestProject, 'own.js': `function test() {}\n${tests}` } });
    expect((await w.startRun('own.js')).args).toEqual([w.path('own.js')]);
  });

  it('saves the edits and ends a program that still runs before it starts it again, and leaves other programs alone', async () => {
    const w = openWindow({ settings: quiet });
    const [first, other] = [await w.startRun('slow.ts'), await w.startRun('report.ts')];
    const { document } = await w.edit('slow.ts');
    document.edit({ range: new w.vscode.Range(0, 0, 0, 0), text: '// edited\n' });
    void w.execute('runCurrentFile');
    await until(first.isStopped);
    expect(w.vscode.window.terminals).toEqual([first.terminal, other.terminal]);
    await first.end('words');
    expect((await w.nextRun()).args).toEqual([w.path('slow.ts')]);
    expect([readFileSync(w.path('slow.ts'), 'utf8').split('\n')[0], other.isStopped()]).toEqual(['// edited', false]);
  });

  it.each(['server.cjs', 'npm run dev'])('restarts %s, which has loaded the file, and runs another file beside it', async (name) => {
    const files = {
      'package.json': '{"scripts":{"dev":"node server.cjs"}}',
      'server.cjs': "require('fs').appendFileSync('starts', require('./answer.cjs'));\nsetTimeout(() => {}, 120_000);",
      'answer.cjs': "module.exports = 'a';",
      'other.cjs': "require('fs').writeFileSync('other', '');",
    };
    const w = openWindow({ settings: quiet, files, isLive: true });
    const starts = () => readFileSync(w.path('starts'), 'utf8');
    if (name === 'server.cjs') await w.execute('runCurrentFile', w.uri(name));
    else await Promise.all([w.execute('runNpmScript'), w.answer('script', 'dev')]);
    await until(starts);
    await w.execute('showTimeline');
    const page = await w.timeline();
    const source = await page.read();
    await until(async () => {
      await source.advance();
      return (await source.recordedFiles()).files.some(({ path }) => path.endsWith('answer.cjs'));
    });

    await w.execute('runCurrentFile', w.uri('other.cjs'));
    await until(() => existsSync(w.path('other')));
    const { document } = await w.edit('answer.cjs');
    document.edit({ range: new w.vscode.Range(0, 18, 0, 19), text: 'b' });
    await w.execute('runCurrentFile');
    expect(w.vscode.window.terminals.at(-1).creationOptions.name).toBe(`${name} (traced)`);
    await until(() => starts() === 'ab');
    if (name !== 'server.cjs') return;

    // A typo ends the server, and its correction starts it again.
    const restarted = await (await w.timeline()).read();
    await until(async () => {
      await restarted.advance();
      return (await restarted.recordedFiles()).files.some(({ path }) => path.endsWith('answer.cjs'));
    });
    document.edit({ range: new w.vscode.Range(0, 0, 0, 0), text: '(' });
    await w.execute('runCurrentFile', w.uri('answer.cjs'));
    await until(() => w.contexts.recording === false);
    document.edit({ range: new w.vscode.Range(0, 0, 0, 1), text: '' });
    await w.execute('runCurrentFile', w.uri('answer.cjs'));
    expect(w.vscode.window.terminals.at(-1).creationOptions.name).toBe(`${name} (traced)`);
    await until(() => starts() === 'abb');
  });

  it('does not wait for a run that has no records', async () => {
    const w = openWindow({ settings: quiet });
    (await w.startRun('slow.ts')).begin();
    expect((await w.startRun('report.ts')).args).toEqual([w.path('report.ts')]);
  });

  it('is the first lens of a line that has times too', async () => {
    const w = openWindow({ settings: quiet });
    await (await w.startRun('wrong.ts')).end('wrong', { startedAt: '2100-01-01T00:00:00Z' });
    const lenses = () => w.vscode.commands.executeCommand('vscode.executeCodeLensProvider', w.uri('wrong.ts'));
    await until(async () => (await lenses()).some(({ command }) => command.title.includes('1 call')));
    expect((await lenses())[0].command.title).toContain('Run with Timeline');
  });

  it('never has two copies after two clicks', async () => {
    const w = openWindow({ settings: quiet });
    const first = await w.startRun('slow.ts');
    const clicks = [w.execute('runCurrentFile', w.uri('slow.ts')), w.execute('runCurrentFile', w.uri('slow.ts'))];
    await until(first.isStopped);
    await first.end('words');
    await Promise.all(clicks);
    await expect.poll(w.status).toEqual(['$(record) slow.ts', '$(debug-stop) Stop', '$(debug-restart) Restart']);
  });
});

it('Restart in the status bar ends the program and starts it again', async () => {
  const w = openWindow({ settings: quiet });
  const first = await w.startRun('slow.ts');
  void w.click(await w.statusItem('Restart'));
  await until(first.isStopped);
  await first.end('words');
  expect((await w.nextRun()).args).toEqual([w.path('slow.ts')]);
});

it('the timeline of a run says which findings of the last one it lacks, and compares the two with the earlier one as A', async () => {
  const w = openWindow();
  const before = await w.startRun('wrong.ts');
  await before.end('wrong', { ...startedOn(1), ended: { atNs: 2e9, code: 1, signal: null } });
  const after = await w.startRun('wrong.ts');
  await after.end('words', startedOn(2));
  const page = await w.timeline();
  // The later trace is that of other code, so it does not show that anything is gone.
  await expect.poll(async () => (await page.last('sinceLastRun')).text).toMatch(/^Since the last run · not seen again: .*warning in hang/);
  page.send({ kind: 'compareWithLast' });
  await until(w.comparison);
  for (const name of ['A: ', 'B: ']) await w.comparison().click(name);
  const opened = w.calls('traceConcurrency.openRun').map(([{ run }]) => run.file);
  expect(opened).toEqual([before.file, after.file]);
});

describe('Runs', () => {
  it('has one row for each program, with its earlier runs below it, and names a test run after its tests', () => {
    const w = openWindow({ settings: quiet });
    const first = addStoredRun(w.folder, 'words', { ...startedOn(1), command: ['node', 'a.js'] });
    const latest = addStoredRun(w.folder, 'invalid', { ...startedOn(3), command: [w.path('a.js')] });
    addStoredRun(w.folder, 'report', {
      ...startedOn(2),
      command: ['node', w.path('node_modules/vitest/vitest.mjs'), 'run', './cart.test.js'],
    });
    expect(w.rows().map(({ label }) => label)).toEqual(['a.js', 'cart.test.js']);
    const [{ id, node }] = w.rows();
    expect([id, w.rows('runs', node)]).toMatchObject([latest, [{ id: first, iconPath: { id: 'pass' } }]]);
  });

  it.each([
    ['Jest', ['node_modules/jest/bin/jest.js', '--runTestsByPath'], ['node_modules/jest/bin/jest.js', '--ci', '--runTestsByPath']],
    ['node:test', [], []],
  ])('keeps one row for a test file of %s when its options change, and another for one of its tests', (runner, before, after) => {
    const w = openWindow({ settings: quiet });
    const filter = runner === 'Jest' ? '--testNamePattern=^adds$' : '--test-name-pattern=^adds$';
    addStoredRun(w.folder, 'words', { ...startedOn(1), command: ['node', ...before, './a.test.js'] });
    addStoredRun(w.folder, 'report', { ...startedOn(2), command: ['node', '--experimental-vm-modules', ...after, './a.test.js'] });
    addStoredRun(w.folder, 'invalid', { ...startedOn(3), command: ['node', ...before, filter, './a.test.js'] });
    expect(w.rows().map(({ node }) => node.earlier.length)).toEqual([0, 1]);
  });

  it('does not say that a run with an error among its findings has ended normally', async () => {
    const w = openWindow({ settings: { openTimeline: 'never' } });
    const file = addStoredRun(w.folder, 'words', startedOn(1));
    const state = { ...w.state, workspace: new Map([['runFindings', [[`run1 ${file}`, [{ rule: 'deadlock', severity: 'error' }]]]]]) };
    const [{ iconPath, accessibilityInformation }] = openWindow({ folders: w.folders, state }).rows();
    expect([iconPath.id, accessibilityInformation.label]).toEqual(['error', expect.stringContaining('errors found')]);
  });

  it('selects a new run, but waits until the user shows the view', async () => {
    const w = openWindow({ settings: quiet });
    const tree = w.trees.get('traceConcurrency.runs');
    const run = await w.startRun('slow.ts');
    await run.end('words');
    expect(tree.selection).toEqual([]);
    tree.show();
    expect(tree.selection).toMatchObject([{ run: { file: run.file } }]);
  });
});

describe('Find a Failure', () => {
  async function searchedArguments(w) {
    const search = await w.nextProcess();
    search.end(undefined, 2);
    await w.prompt('explore ended with 2');
    return search.args.join(' ').split('--seed 0 ')[1];
  }

  it('searches the schedules of a run with one thread, without a list', async () => {
    const w = openWindow({ settings: quiet });
    void w.execute('findFailure', w.uri(addStoredRun(w.folder, 'words')));
    await w.answer('may come from another machine', 'Run');
    expect(await searchedArguments(w)).toBe('--all-if-small two words.ts');
  });

  it('searches the test at a line, and from the Explorer the whole file', async () => {
    const w = openWindow({ settings: quiet, files: vitestProject });
    void w.execute('findFailure', w.uri('cart.test.js'), 1);
    expect(await searchedArguments(w)).toMatch(/run --testNamePattern=\^removes\$ \.\/cart\.test\.js$/);
    await w.edit('cart.test.js');
    void w.execute('findFailure', w.uri('cart.test.js'), [w.uri('cart.test.js')]);
    expect(await searchedArguments(w)).toMatch(/run \.\/cart\.test\.js$/);
  });

  it('gives the searches of two windows different files in the same second', async () => {
    vi.useFakeTimers({ toFake: ['Date'] });
    onTestFinished(() => void vi.useRealTimers());
    const first = openWindow({ settings: quiet });
    const outs = new Set();
    for (const w of [first, openWindow({ settings: quiet, folders: first.folders })]) {
      void w.execute('findFailure', w.uri('report.ts'));
      const search = await w.nextProcess();
      outs.add(search.args[search.args.indexOf('--out') + 1]);
      search.end(undefined, 2);
      await w.prompt('explore ended with 2');
    }
    expect(outs.size).toBe(2);
  });

  it('says why a server cannot be searched', async () => {
    const w = openWindow({ settings: quiet, files: { 'server.js': 'app.listen(80);' } });
    await w.execute('findFailure', w.uri('server.js'));
    await w.prompt('server.js waits for requests and does not end');
    expect(w.played).toEqual([]);
  });
});

it('Record More… replaces the level of the settings by full detail', async () => {
  const w = openWindow({ settings: { ...quiet, level: 'watch' } });
  void w.execute('runAgainWith', w.uri(addStoredRun(w.folder, 'words')));
  await w.answer('may come from another machine', 'Run');
  await w.answer('Record More: two words.ts', ['Full detail']);
  expect((await w.nextRun()).args).toEqual(['--level', 'full', 'two words.ts']);
});

it.for([
  [null, '--variables'],
  ['CPU samples', '--profile'],
])('Record More… takes the highlighted item if nothing is ticked, and else Variables: %s', async ([highlighted, option]) => {
  const w = openWindow({ settings: quiet });
  void w.execute('runAgainWith', w.uri(addStoredRun(w.folder, 'words')));
  await w.answer('may come from another machine', 'Run');
  const list = await w.prompt('Record More: two words.ts');
  if (highlighted !== null) list.onDidSelectItem(list.items.find(({ label }) => label === highlighted));
  list.answer([]);
  expect((await w.nextRun()).args).toEqual([option, 'two words.ts']);
});

it('Record More… turns off the only choice when its tick is removed', async () => {
  const w = openWindow({ settings: { ...quiet, profile: true } });
  void w.execute('runAgainWith', w.uri(addStoredRun(w.folder, 'words')));
  await w.answer('may come from another machine', 'Run');
  await w.answer('Record More: two words.ts', []);
  expect((await w.nextRun()).args).toEqual(['two words.ts']);
});
