// Run, edit, run again: what the run button starts, restarts, what has changed since the last run, and which search fits.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { addStoredRun } from '../support/vscode/stored.ts';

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

it('the timeline of a run says which findings of the last one are gone, and compares the two with the earlier one as A', async () => {
  const w = openWindow();
  const before = await w.startRun('wrong.ts');
  await before.end('wrong', { ...startedOn(1), ended: { atNs: 2e9, code: 1, signal: null } });
  const after = await w.startRun('wrong.ts');
  await after.end('words', startedOn(2));
  const page = await w.timeline();
  await expect.poll(async () => (await page.last('sinceLastRun')).text).toMatch(/^Since the last run · gone: .*never-settled in hang/);
  page.send({ kind: 'compareWithLast' });
  await until(() => w.contexts.hasComparison);
  expect(
    w
      .rows('comparison')
      .slice(0, 2)
      .map(({ tooltip }) => tooltip),
  ).toEqual([before, after].map(({ file }) => expect.stringContaining(file)));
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
    expect(await searchedArguments(w)).toBe('--ask two words.ts');
  });

  it('searches the test at a line, and from the Explorer the whole file', async () => {
    const w = openWindow({ settings: quiet, files: vitestProject });
    void w.execute('findFailure', w.uri('cart.test.js'), 1);
    expect(await searchedArguments(w)).toMatch(/run --testNamePattern=\^removes\$ \.\/cart\.test\.js$/);
    await w.edit('cart.test.js');
    void w.execute('findFailure', w.uri('cart.test.js'), [w.uri('cart.test.js')]);
    expect(await searchedArguments(w)).toMatch(/run \.\/cart\.test\.js$/);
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
