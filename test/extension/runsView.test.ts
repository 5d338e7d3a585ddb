// The Runs view and the commands of its rows.

import { existsSync, rmSync, utimesSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openCacheFolder } from '../../src/host/files/cacheFolder.ts';
import { rememberRun } from '../../src/host/traces/runHistory.ts';
import { openWindow } from '../support/standIn/openWindow.ts';
import { addStoredRun, storedFolder } from '../support/vscode/stored.ts';

const quiet = { openTimeline: 'never', findings: 'never' };

it('lists the runs from the newest, with how each has ended', () => {
  const w = openWindow({ settings: quiet, files: { '.trace-concurrency/broken.ctrace': 'x' } });
  utimesSync(w.path('.trace-concurrency/broken.ctrace'), 0, 0);
  addStoredRun(w.folder, 'words', { startedAt: '2026-01-01T00:00:00Z' });
  addStoredRun(w.folder, 'invalid', { startedAt: '2026-01-03T00:00:00Z' });
  addStoredRun(w.folder, 'report', { startedAt: '2026-01-02T00:00:00Z', ended: { atNs: 2e9, code: null, signal: 'SIGTERM' } });
  expect(w.rows().map(({ label, contextValue, iconPath, description }) => [label, contextValue, iconPath.id, description])).toEqual([
    ['invalid.ts', 'run failed', 'error', expect.stringMatching(/^\d+ ms · 1\/\d\/2026/)],
    ['report.ts', 'run stopped', 'stop-circle', expect.stringMatching(/^2\.00 s · /)],
    ['two words.ts', 'run ended', 'pass', expect.any(String)],
    ['broken', 'run unfinished', 'issues', 'cannot be read'],
  ]);
  expect(w.rows()[0].tooltip.split('\n').slice(0, 3)).toEqual(['invalid.ts', w.folder, 'exit code 1']);
});

it('counts the findings of a trace that was recorded elsewhere, and remembers them after a reload', async () => {
  const w = openWindow();
  addStoredRun(w.folder, 'wrong');
  await expect.poll(() => w.rows()[0].description).toMatch(/^3 findings · [\d.]+ m?s · /);
  expect(w.rows()[0].iconPath).toEqual({ id: 'warning', color: { id: 'problemsWarningIcon.foreground' } });
  const again = openWindow({ folders: w.folders, state: w.state, settings: { ignoredRules: ['never-settled', 'unhandled-rejection'] } });
  expect(again.rows()[0].description).toMatch(/^1 finding · /);
});

it('gives a run the verdict of its timeline, also if the rule of its error is ignored', () => {
  const w = openWindow();
  const file = addStoredRun(w.folder, 'words', { runId: 'run1' });
  const state = { ...w.state, workspace: new Map([['runFindings', [[`run1 ${file}`, [{ rule: 'deadlock', severity: 'error' }]]]]]) };
  const [shown, ignored] = [[], ['deadlock']].map(
    (ignoredRules) => openWindow({ folders: w.folders, state, settings: { ignoredRules } }).rows()[0],
  );
  expect(shown.iconPath.id).not.toBe('pass');
  expect([ignored.iconPath, ignored.tooltip]).toEqual([shown.iconPath, shown.tooltip]);
  expect(ignored.description).not.toContain('finding');
});

it('notices a new and a deleted trace, and a click opens its timeline', async () => {
  const w = openWindow({ settings: quiet });
  expect([w.rows(), w.contexts.noTrace]).toEqual([[], true]);
  const file = addStoredRun(w.folder, 'words');
  w.noticeFile(file);
  expect([w.trees.get('traceConcurrency.runs').refreshes, w.contexts.noTrace]).toEqual([1, false]);
  await w.click(w.rows()[0]);
  expect(w.tabs()).toEqual([[basename(file)]]);
  await w.execute('revealRun', w.rows()[0].node);
  expect(w.calls('revealInExplorer')).toEqual([[w.uri(file)]]);
  rmSync(file);
  w.noticeFile(file);
  expect(w.contexts.noTrace).toBe(true);
});

it('offers to open a trace if there are no runs', async () => {
  const w = openWindow();
  void w.execute('showTimeline');
  await w.answer('No runs in this workspace yet.', 'Open Trace…');
  await w.answer('Open: Open Trace', join(storedFolder, 'words.ctrace'));
  await w.timeline('words');
});

it('renames the selected run, but not to an invalid or a taken name', async () => {
  const w = openWindow({ settings: quiet, files: { '.trace-concurrency/taken.ctrace': '' } });
  const file = addStoredRun(w.folder, 'words');
  w.trees.get('traceConcurrency.runs').selection = [w.rows().find(({ id }) => id === file).node];
  const [, { validateInput }] = await Promise.all([w.execute('renameRun'), w.answer('Renamed runs', 'taken')]);
  await w.prompt('Could not rename two words.ts');
  for (const name of ['no/such', '..', '']) expect(validateInput(name)).toContain('not a valid file name');
  await Promise.all([w.execute('renameRun'), w.answer('Renamed runs', 'the good one')]);
  expect(
    w
      .rows()
      .map(({ label }) => label)
      .sort(),
  ).toEqual(['taken', 'the good one']);
});

it('deletes a run only after a confirmation that shows its path', async () => {
  const w = openWindow({ settings: quiet });
  const file = addStoredRun(w.folder, 'words');
  for (const choice of [undefined, 'Delete']) {
    const [, asked] = await Promise.all([w.execute('deleteRun', w.rows()[0].node), w.answer('Delete the trace of two words.ts?', choice)]);
    expect([asked.modal, asked.detail, existsSync(file)]).toEqual([true, file, choice === undefined]);
  }
});

it.each(['menu', 'key'])('deletes all selected runs by the %s, and closes their timelines', async (way) => {
  const w = openWindow({ settings: { findings: 'never' } });
  const inTab = addStoredRun(w.folder, 'wrong');
  await w.vscode.commands.executeCommand('vscode.open', w.uri(inTab));
  await (await w.startRun('slow.ts')).end('words');
  const selection = w.rows().map(({ node }) => node);
  Object.assign(w.trees.get('traceConcurrency.runs'), { selection });
  expect([w.tabs().flat().length, w.contexts.timelineInPanel]).toEqual([1, true]);
  await Promise.all([w.execute('deleteRun', ...(way === 'menu' ? [selection[0], selection] : [])), w.answer('traces of 2 runs', 'Delete')]);
  expect([w.rows(), w.tabs().flat(), w.contexts.timelineInPanel]).toEqual([[], [], false]);
});

describe('Run Again', () => {
  function withRun(changes = {}, settings = {}, files = {}) {
    const w = openWindow({ files, settings: { ...quiet, ...settings } });
    const manifest = { runId: crypto.randomUUID(), cwd: w.folder, command: ['two words.ts'], ...changes };
    const file = addStoredRun(w.folder, 'words', manifest);
    return {
      ...w,
      file,
      remember: () => rememberRun(openCacheFolder(process.env), manifest),
      again: () => w.execute('runAgain', w.rows()[0].node),
    };
  }

  it('shows the command and the folder of a trace from another machine, and asks before it runs it', async () => {
    const w = withRun();
    const [, asked] = await Promise.all([w.again(), w.answer('may come from another machine')]);
    expect([asked.modal, asked.detail, w.vscode.window.terminals]).toEqual([true, `"two words.ts"\n\nFolder: ${w.folder}`, []]);
    await Promise.all([w.again(), w.answer('may come from another machine', 'Run')]);
    expect((await w.nextRun()).args).toEqual(['two words.ts']);
  });

  it('refuses a foreign command that is too long to be shown', async () => {
    const w = withRun({ command: ['a.js', ...Array(20).fill('x'.repeat(60))] });
    await w.again();
    await w.prompt('too long to be checked here');
    expect(w.vscode.window.terminals).toEqual([]);
  });

  it('repeats a run of this machine without a question, except for its secrets', async () => {
    const w = withRun({ command: ['a.js', '--token=***'] });
    w.remember();
    void w.again();
    expect((await w.answer('does not contain the secret in --token=***', 'open sesame')).password).toBe(true);
    const { args, file } = await w.nextRun();
    expect([args, file.includes('sesame')]).toEqual([['a.js', '--token=open sesame'], false]);
  });

  const packages = {
    'package.json': '{"dependencies":{"a":"1","b":"1","absent":"1"}}',
    'node_modules/a/index.js': '',
    'node_modules/b/index.js': '',
  };

  it('adds up what the buttons of a timeline ask for, for all later runs of this program only', async () => {
    const w = withRun({}, { variablesIn: ['src/**'] }, packages);
    w.remember();
    async function argsAfter(id: string, ...args) {
      const run = await w.execute(id, ...args).then(w.nextRun);
      await run.end('words');
      return run.args.join(' ').replaceAll(`${w.folder}/`, '');
    }
    const further = (packageName: string, name = 'a.ts') =>
      argsAfter('runWithVariables', w.uri(w.file), { files: [w.path(name)], packageName });
    await Promise.all([argsAfter('runAgainWith', w.uri(w.file)), w.answer('Record More', ['CPU samples', 'src/**'])]);
    await further('a');
    const both = '--include node_modules/a --include node_modules/b --profile --variables';
    expect(await further('b')).toBe(`${both} --variables-in src/** two words.ts`);
    expect(await further('', 'hot.ts')).toBe(`${both} --variables-in hot.ts two words.ts`);
    expect(await argsAfter('runCurrentFile', w.uri('two words.ts'))).toBe(`${both} --variables-in hot.ts two words.ts`);
    expect(await argsAfter('runCurrentFile', w.uri('slow.ts'))).toBe('slow.ts');
  });

  it('has a menu that shows what is chosen, offers the installed packages, and can turn off a setting', async () => {
    const w = withRun({}, { profile: true }, packages);
    w.remember();
    async function choose(labels?: string[]) {
      const [, { items }] = await Promise.all([w.execute('runAgainWith', w.uri(w.file)), w.answer('Record More: two words.ts', labels)]);
      return items.map(({ label, picked }) => (picked ? `[${label}]` : label)).join(', ');
    }
    expect(await choose()).toMatch(
      /^Variables, Variables and packages, Full detail, \[CPU samples], Instances as nodes, node_modules\/a, node_modules\/b$/,
    );
    expect(w.vscode.window.terminals).toEqual([]);
    await choose(['Variables', 'node_modules/b']);
    expect((await w.nextRun()).args).toEqual(['--include', w.path('node_modules/b'), '--variables', 'two words.ts']);
    expect(await choose()).toMatch(/^\[Variables], .*, CPU samples, .*\[node_modules\/b], node_modules\/a$/);
  });

  it('records variables, unless a setting rules them out, and links the output to its origin', async () => {
    const w = withRun({}, { recordNames: false, variablesIn: ['src/**'] });
    w.remember();
    await w.execute('runWithVariables');
    await w.prompt('cannot be recorded while the setting traceConcurrency.recordNames is false.');
    expect(w.vscode.window.terminals).toEqual([]);
    await w.configure('recordNames', undefined);
    await w.execute('runWithVariables');
    const run = await w.nextRun();
    expect(run.args).toEqual(['--variables', '--variables-in', 'src/**', 'two words.ts']);
    await run.end('values');
    const [provider] = w.linkProviders.values();
    const linksIn = (line: string, terminal = run.terminal) => provider.provideTerminalLinks({ terminal, line });
    expect([linksIn('at a.ts:3'), linksIn('total', {}), linksIn('  total 1500')]).toMatchObject([[], [], [{ startIndex: 2, length: 10 }]]);
    await provider.handleTerminalLink(linksIn('  total 1500')[0]);
    expect((await (await w.timeline(run.file)).last('show')).target).toEqual({
      kind: 'why',
      question: { kind: 'output', text: 'total 1500' },
    });
  });
});
