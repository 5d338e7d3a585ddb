// Findings in the Problems panel and the status bar, their quick fixes, and the ways from the source to the timeline.

import { readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { makeProject, openWindow } from '../support/standIn/openWindow.ts';
import { addStoredRun } from '../support/vscode/stored.ts';

const all = [
  '16 Unhandled rejection in fails: Error: boom',
  '7 2 calls of hang never settled: they were still waiting when the program ended.',
  expect.stringMatching(/^22 busy blocked the event loop for \d+ ms/),
];

/** Returns a window in which wrong.ts has run. */
async function afterRun(changes = {}) {
  const w = openWindow({ settings: { openTimeline: 'never' } });
  const run = await w.startRun('wrong.ts');
  await run.end('wrong', changes);
  return { ...w, file: run.file };
}

describe('the problems of a run', () => {
  it('are at their lines, and the first one is in the status bar, from where it leads to its evidence', async () => {
    const w = await afterRun();
    expect([w.problems('wrong.ts'), w.contexts.findings]).toEqual([all, true]);
    const item = await w.statusItem('$(warning) Unhandled rejection in fails');
    await w.click(item);
    const timeline = await w.timeline();
    const { target } = await timeline.last('show');
    expect(target).toEqual({ kind: 'finding', id: (await (await timeline.read()).findings())[0].id });
    const [{ code }] = w.vscode.languages.getDiagnostics(w.uri('wrong.ts'));
    expect(code.target).toMatchObject({ scheme: 'command', path: 'traceConcurrency.showFinding' });
    timeline.matches = { at: 0, total: 0 };
    await w.execute('showFinding', ...JSON.parse(decodeURIComponent(code.target.query)));
    await w.prompt('This finding is no longer in wrong.ts.');
  });

  it('have quick fixes that show the evidence, explain the rule, and ignore it in the workspace', async () => {
    const w = await afterRun();
    const range = new w.vscode.Range(6, 0, 6, 0);
    const [show, explain, , ignore, ...others] = await w.vscode.commands.executeCommand(
      'vscode.executeCodeActionProvider',
      w.uri('wrong.ts'),
      range,
    );
    expect(others).toEqual([]);
    await w.click(show);
    expect((await (await w.timeline()).last('show')).target.id).toContain('wrong.ts:7');
    expect(readFileSync(explain.command.arguments[0].fsPath, 'utf8')).toMatch(/^# never-settled/);
    await w.configure('ignoredRules', ['event-loop-blocked']);
    await w.click(ignore);
    expect(w.problems('wrong.ts')).toEqual([all[0]]);
  });

  it('name their run, and are replaced by the next run, also of another program', async () => {
    const w = await afterRun();
    expect(w.vscode.languages.getDiagnostics(w.uri('wrong.ts'))[0].source).toBe('Trace Concurrency · wrong.ts');
    await (await w.startRun('report.ts')).end('report');
    expect([w.problems('wrong.ts'), w.status()]).toEqual([[], []]);
    await (await w.startRun('wrong.ts')).end('wrong');
    await w.configure('findings', 'never');
    await (await w.startRun('wrong.ts')).end('wrong');
    expect([w.problems('wrong.ts'), w.contexts.findings]).toEqual([[], false]);
  });

  it('stay while it runs beside a second program', async () => {
    const w = openWindow({ settings: { openTimeline: 'never', findings: 'afterwards' } });
    const [first, second] = [await w.startRun('wrong.ts'), await w.startRun('slow.ts')];
    await first.end('wrong');
    expect(w.problems('wrong.ts')).toEqual(all);
    await second.end('words');
    expect(w.problems('wrong.ts')).toEqual(all);
  });

  it('of a stopped run do not appear after its program was started again', async () => {
    const w = openWindow({ settings: { openTimeline: 'never', findings: 'afterwards' } });
    const first = await w.startRun('wrong.ts');
    const restarting = w.startRun('wrong.ts');
    await expect.poll(first.isStopped).toBe(true);
    expect(await first.end('wrong')).toContain('boom');
    await restarting;
    expect(w.problems('wrong.ts')).toEqual([]);
  });

  it('follow their trace when it is renamed, and disappear with it', async () => {
    const w = await afterRun();
    await Promise.all([w.execute('renameRun', w.rows()[0].node), w.answer('Renamed runs', 'kept')]);
    const renamed = w.path('.trace-concurrency/kept.ctrace');
    w.noticeFile(w.file);
    expect((await w.statusItem('Unhandled')).command.arguments[0]).toBe(String(w.uri(renamed)));
    rmSync(renamed);
    w.noticeFile(renamed);
    expect([w.problems('wrong.ts'), w.status()]).toEqual([[], []]);
  });

  it('are hidden by Clear Findings, and listed again by Show Findings', async () => {
    const w = await afterRun();
    await w.execute('clearFindings');
    expect(w.problems('wrong.ts')).toEqual([]);
    await w.execute('showFindings');
    expect([w.problems('wrong.ts'), w.calls('workbench.panel.markers.view.focus').length]).toEqual([all, 1]);
  });

  it('are listed under the trace if they have no location, and not at all in files that the workspace lacks', async () => {
    const w = openWindow();
    rmSync(w.path('wrong.ts'));
    await w.execute('showFindings', { kind: 'run', run: { file: addStoredRun(makeProject(), 'wrong') } });
    const file = addStoredRun(w.folder, 'nowhere');
    await w.execute('showFindings');
    expect(w.vscode.languages.getDiagnostics()).toMatchObject([[{ path: file }, [{ message: 'Uncaught error: no stack', severity: 0 }]]]);
  });

  it.each([
    ['words', 'Record More…', 'traceConcurrency.runAgainWith'],
    ['values', 'Open Timeline', 'vscode.openWith'],
  ])('are none in the trace %s, which offers %s', async (name, button, command) => {
    const w = openWindow();
    const file = addStoredRun(w.folder, name);
    await w.execute('showFindings');
    await w.answer(`No findings in ${w.rows()[0].label}. Wrong result?`, button);
    await expect.poll(() => w.calls(command)[0]?.[0]).toEqual(w.uri(file));
  });
});

it('Show Line in Timeline asks the latest run for the function at the cursor, beside the source', async () => {
  const w = openWindow();
  const file = addStoredRun(w.folder, 'wrong');
  await w.execute('showInTimeline');
  await w.prompt('Place the cursor on a line');
  const symbol = (kind: number, first: number, last: number, ...children) => ({
    kind,
    range: new w.vscode.Range(first, 0, last, 0),
    children,
  });
  w.vscode.commands.registerCommand('vscode.executeDocumentSymbolProvider', () => [
    symbol(11, 0, 20, symbol(5, 5, 7, symbol(4, 6, 6)), symbol(11, 9, 11)),
  ]);
  await w.vscode.commands.executeCommand('vscode.open', w.uri(file));
  await w.edit('wrong.ts', 7);
  await w.execute('showInTimeline');
  expect([w.tabs()[1], w.cursor()]).toEqual([[basename(file)], 'wrong.ts:7']);
  expect(w.statusMessages).toEqual(['wrong.ts:7: match 1 of 2 on the timeline']);
  const timeline = await w.timeline();
  const range = { files: [w.path('wrong.ts')], line: 7, body: { firstLine: 6, lastLine: 8 } };
  expect(await timeline.last('show')).toMatchObject({ step: 1, target: { kind: 'source', range } });
  timeline.matches = { at: 0, total: 0 };
  await w.execute('showInTimelinePrevious');
  expect((await timeline.last('show')).step).toBe(-1);
  await w.prompt('No task ran at wrong.ts:7 in wrong.ts.');
});

describe('the source', () => {
  const lensesOf = (w, name: string) => w.vscode.commands.executeCommand('vscode.executeCodeLensProvider', w.uri(name));
  const titlesOf = async (w, name: string) =>
    (await lensesOf(w, name)).map(({ range, command }) => `${range.start.line + 1} ${command.title}`);
  const files = {
    'a.test.js': "test('sync', () => {});\ntest('waits', async () => {});\nrequire('node:test');\n",
    'server.js': 'app.listen(80);',
    'node_modules/x/main.js': 'main();',
  };

  it('has lenses that run a program or a test, and that search for its failure', async () => {
    const w = openWindow({ files });
    expect(await Promise.all(['wrong.ts', ...Object.keys(files)].map((name) => titlesOf(w, name)))).toEqual([
      ['25 $(graph-scatter) Run with Timeline', '25 $(arrow-swap) Find a Failure'],
      ['1 $(graph-scatter) Run with Timeline', '2 $(graph-scatter) Run with Timeline', '2 $(arrow-swap) Find a Failure'],
      ['1 $(graph-scatter) Run with Timeline'],
      [],
    ]);
    writeFileSync(w.path('main.js'), 'export {};');
    writeFileSync(w.path('package.json'), '{"main":"main.js"}');
    expect(await titlesOf(w, 'main.js')).toContain('1 $(graph-scatter) Run with Timeline');
    await w.click((await lensesOf(w, 'wrong.ts'))[0]);
    expect((await w.nextRun()).args).toEqual([w.path('wrong.ts')]);
  });

  it('decides which commands the palette offers, also after an edit', async () => {
    const w = openWindow({ files });
    const kind = () => [w.contexts.fileLacksTests, w.contexts.fileIsServer];
    await w.edit('a.test.js');
    expect(kind()).toEqual([false, false]);
    const { document } = await w.edit('server.js');
    expect(kind()).toEqual([true, true]);
    document.edit({ range: new w.vscode.Range(0, 0, 0, 0), text: files['a.test.js'] });
    w.elapse(500);
    expect(kind()).toEqual([false, false]);
  });

  it('shows the times of the last run, which lead to the timeline, until it is edited or the setting is off', async () => {
    const w = await afterRun({ startedAt: '2100-01-01T00:00:00Z' });
    await w.configure('codeLens', false);
    const hints = () =>
      w.vscode.commands.executeCommand('vscode.executeInlayHintProvider', w.uri('wrong.ts'), new w.vscode.Range(13, 0, 16, 0));
    await expect.poll(() => titlesOf(w, 'wrong.ts')).toContainEqual(expect.stringMatching(/^14 1 call · ran .+ · waited /));
    const [hint, ...others] = await hints();
    expect([hint.position, hint.label[0].value, others]).toEqual([
      { line: 14, character: 17 },
      expect.stringMatching(/^waited [\d.]+ ms$/),
      [],
    ]);
    await w.edit('wrong.ts');
    const highlighted = () => [...w.decorations].flatMap((type) => type[w.path('wrong.ts')].map(({ start }) => start.line + 1));
    expect(highlighted()).not.toEqual([]);
    await w.click(hint.label[0]);
    expect((await (await w.timeline()).last('show')).target.range).toMatchObject({ files: [w.path('wrong.ts')], line: 15 });
    utimesSync(w.path('wrong.ts'), new Date('2101'), new Date('2101'));
    expect([await titlesOf(w, 'wrong.ts'), await hints()]).toEqual([[expect.stringContaining('this file has changed')], []]);
    await w.configure('timingsInSource', false);
    expect([await titlesOf(w, 'wrong.ts'), highlighted()]).toEqual([[], []]);
  });
});
