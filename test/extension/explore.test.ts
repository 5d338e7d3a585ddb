// Find a Failure, from its lens to the proof of a fix, with the stored results of searches.

import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { unknownOrder } from '../../src/explore/explainFailure.ts';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { runFolderOf } from '../../src/host/traces/traceOnDisk.ts';
import { manifestFileName } from '../../src/model/contract/launch.ts';
import { openWindow, useNpm } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { manifest, root } from '../support/standIn/workspace.ts';
import { addStoredSearch, searches, storedFolder } from '../support/vscode/stored.ts';
import { start } from '../unit/cli/commandLine.ts';

function openBank(settings = {}) {
  const w = openWindow({ settings: { 'explore.runs': 10, findings: 'never', ...settings } });
  cpSync(join(root, 'test/programs/flakyBank'), w.path('bank'), { recursive: true });
  return w;
}

/** Answers the next search with a stored one, if it has the folder and the arguments with which that was recorded. */
async function answerSearch(w, name: keyof typeof searches) {
  const search = await w.nextProcess();
  const out = expect.stringMatching(`^${w.folder}/.trace-concurrency/.*schedule.json$`);
  expect([search.cwd, ...search.args]).toEqual([
    w.path('bank'),
    'explore',
    '--json',
    '--node',
    'node',
    '--ask',
    '--progress',
    '--out',
    out,
    ...searches[name].args,
  ]);
  search.end(addStoredSearch(w.folder, name));
}

async function afterFailure() {
  const w = openBank();
  await Promise.all([w.execute('findFailure', w.uri('bank/bank.test.js'), 8), answerSearch(w, 'race')]);
  return { ...w, press: (label: string) => w.result().click(label) };
}

describe('a failure', () => {
  it('is explained beside the source and the failing run in the panel, and each of its events leads to its line', async () => {
    const w = await afterFailure();
    expect(w.result().text).toMatch(/It fails in this order:\nreadFile \(bank.js:4\) reads the filewriteFile \(bank.js:5\) writes/);
    expect([w.tabs(), w.contexts.hasResult, w.contexts['completed.flaky']]).toEqual([[['bank.test.js']], true, true]);
    const { passing } = (await (await w.timeline()).last('show')).target;
    const deciding = passing.picture.steps.filter(({ isMarked }) => isMarked);
    expect(deciding.map(({ effects }) => effects[0].split(' ')[0])).toEqual(['writeFile', 'readFile']);
    expect(new Set(deciding.map(({ row }) => row)).size).toBe(2);
    await w.press('writeFile');
    expect(w.cursor()).toBe('bank.js:5');
    await w.execute('closeResult');
    expect(w.contexts.hasResult).toBe(false);
  });

  it.each(['its report', 'nothing'])('can be replayed while the search runs, and stays if that is canceled and prints %s', async (end) => {
    const w = openBank();
    const done = w.execute('findFailure', w.uri('bank/bank.test.js'), 8);
    const [search, progress] = [await w.nextProcess(), await w.prompt('Progress: adds two deposits')];
    const stored = addStoredSearch(w.folder, 'race');
    const reportOf = (story) => ({ ...stored, failure: { ...stored.failure, story, timelines: null } });
    const tell = (story) => search.stderr.write(`${JSON.stringify({ phase: 'shrinking', runs: 1, report: reportOf(story) })}\n`);
    const page = () => w.result().text;
    tell(unknownOrder);
    await expect.poll(page).toMatch(/Found a failure.*Looking for its cause/s);
    expect(page()).not.toMatch(/were not found|Search Again/);
    await w.result().click('Replay Schedule');
    expect(w.vscode.window.terminals[0].creationOptions.shellArgs[1]).toContain('race.schedule.json');
    if (end === 'its report') {
      tell(stored.failure.story);
      await expect.poll(page).toMatch(/It fails in this order.*Confirming this/s);
    }
    progress.answer();
    search.end(end === 'nothing' ? undefined : { ...reportOf(stored.failure.story), isCanceled: true });
    await done;
    expect(page()).toMatch(/Found a failure.*Replay Schedule.*Search Again/s);
    expect(page()).toContain(end === 'nothing' ? 'Canceled before its cause' : 'It fails in this order');
  });

  it('is replaced by the result of the next search, whose page alone has working links', async () => {
    const w = await afterFailure();
    const replaced = w.result();
    await Promise.all([w.press('Search Again'), answerSearch(w, 'fixedRace')]);
    await replaced.click('Debug This Failure');
    expect([w.debug.sessions, w.played]).toEqual([[], []]);
  });

  it('is compared with the passing run', async () => {
    const w = await afterFailure();
    await w.press('Compare with the Passing Run');
    expect(w.tabs()).toEqual([['bank.test.js', 'race-passing.ctrace'], ['race-failing.ctrace']]);
    expect(w.comparison().links.slice(0, 2)).toMatchObject([{ label: 'A: race-passing' }, { label: 'B: race-failing' }]);
  });

  it('is replayed in a terminal', async () => {
    const w = await afterFailure();
    await w.press('Replay Schedule');
    const [{ creationOptions, isShown }] = w.vscode.window.terminals;
    const { shellPath, shellArgs, cwd } = creationOptions;
    const { stdout, stderr } = await start(cwd, shellPath, shellArgs).ended;
    expect([isShown, stdout + stderr]).toEqual([true, expect.stringContaining('The same failure, in the same order')]);
  });

  it('is debugged with breakpoints at its events, which end with the session', async () => {
    const w = await afterFailure();
    await w.press('Debug This Failure');
    const lines = () => w.vscode.debug.breakpoints.map(({ location }) => `${basename(location.uri.path)}:${location.range.start.line + 1}`);
    expect(lines()).toEqual(['bank.js:4', 'bank.js:5']);
    const [session] = w.debug.sessions;
    const { args, program, env } = session.configuration;
    expect([program, env, args.join(' ')]).toEqual([
      join(root, 'dist/cli.cjs'),
      {},
      expect.stringMatching(/^replay \S+race.schedule.json --node node --debug --trace \S+ -- node --test-name-pattern/),
    ]);
    const folder = runFolderOf(args[args.indexOf('--trace') + 1]);
    mkdirSync(folder);
    writeFileSync(join(folder, manifestFileName), JSON.stringify(readRecordedRun(join(storedFolder, 'words.ctrace')).manifest));
    await until(() => w.contexts.timelineInPanel);
    await w.click(await w.statusItem('Stop'));
    expect([w.vscode.debug.activeDebugSession, lines()]).toEqual([undefined, []]);
  });

  it('becomes a regression test that overwrites no file, and whose package is installed on request', async () => {
    useNpm(`if [ $1 = pack ]; then ls dist/cli.cjs > trace-concurrency-${manifest.version}.tgz; else echo "$@" > called; fi`);
    const w = await afterFailure();
    await w.press('Write a Regression Test');
    await w.answer('Commit it together with bank.regression.schedule.json.');
    expect(w.vscode.window.activeTextEditor.document.getText()).toContain("'replay', './bank.regression.schedule.json'");
    await w.press('Write a Regression Test');
    expect(w.cursor()).toBe('bank.regression2.test.js:1');
    await w.answer('bank.regression2.schedule.json', 'Install');
    await w.prompt('trace-concurrency was installed.');
    const [, archive] = /^install --save-dev .* trace-concurrency@file:(vendor\S+)/.exec(readFileSync(w.path('bank/called'), 'utf8'))!;
    expect(readFileSync(w.path(`bank/${archive}`), 'utf8')).toBe('dist/cli.cjs\n');
    writeFileSync(w.path('bank/pnpm-lock.yaml'), '');
    await w.press('Write a Regression Test');
    await w.answer('bank.regression3.schedule.json', 'Install');
    await w.prompt('pnpm installs trace-concurrency in the terminal.');
    expect(w.vscode.window.terminals[0].sent).toEqual([`pnpm add --save-dev trace-concurrency@file:${archive}`]);
  });

  it('is searched again after a fix, and then with further seeds, which shows its progress and can be canceled', async () => {
    const w = await afterFailure();
    await Promise.all([w.press('Search Again'), answerSearch(w, 'fixedRace')]);
    expect(w.result().text).toContain('No failure in 10 schedules');
    w.unseen.length = 0;
    const done = w.press('Try 1,000 More');
    const [search, progress] = [await w.nextProcess(), await w.prompt('Progress: adds two deposits')];
    expect(search.args.join(' ')).toContain('--runs 1000 --seed 10');
    search.stderr.write('{"phase":"exploring","runs":20}\n');
    await expect.poll(() => progress.reports.at(-1)).toEqual({ message: 'tried 20 of 1,000 runs', increment: 2 });
    await w.press('Search Again');
    await w.prompt('A search for a failure is already running.');
    progress.answer();
    expect(search.lifeline.destroyed).toBe(true);
    search.end({ ...addStoredSearch(w.folder, 'fixedRace'), isCanceled: true });
    await done;
    expect(w.result().text).toContain('The search was canceled');
  });
});

it('takes the test that another extension lists, and says if it always fails', async () => {
  const w = openBank();
  const done = w.execute('findFailure', { uri: w.uri('bank/bank.test.js'), range: new w.vscode.Range(9, 0, 9, 0) });
  const search = await w.nextProcess();
  expect(search.args).toContain('--test-name-pattern=^adds two deposits$');
  search.end({ kind: 'alwaysFails', error: 'Error: broken', output: '', runs: 3, durationMs: 1, doubts: [], servers: [] });
  await done;
  expect(w.result().text).toMatch(
    /^bank: adds two deposits \(\d+:\d\d\s[AP]M\)\nIt failed every time.*Error: broken.*It also fails without the scheduler/s,
  );
});

it('Find a Failure searches a program with the settings, and shows the error of the command line', async () => {
  const w = openBank({ 'explore.inPlace': true, environment: { A: '1' } });
  void w.execute('findFailure', w.uri('slow.ts'));
  const search = await w.nextProcess();
  expect([search.args.includes('--in-place'), search.args.at(-1), search.env.A]).toEqual([true, w.path('slow.ts'), '1']);
  search.stderr.write('trace-concurrency: it never ends\n');
  search.end(undefined, 2);
  await w.prompt('Trace Concurrency: it never ends');
});

async function searchWithQuestion(w, choice) {
  const searched = w.execute('findFailure', w.uri('slow.ts'));
  const search = await w.nextProcess();
  const server = { address: 'localhost:5432', protocol: 'Postgres', effect: 'write', commands: ['INSERT users'] };
  search.stderr.write(`${JSON.stringify({ actions: [{ kind: 'server', name: server.address, server }] })}\n`);
  const question = await w.answer('Repeat real actions', choice);
  const answer = String(await until(() => search.stdin.read()));
  if (answer === 'y\n') search.end(addStoredSearch(w.folder, 'fixedRace'));
  else search.end(undefined, 2);
  await searched;
  return { question, answer, isAllowed: search.args.includes('--allow=localhost:5432') };
}

it.each([
  ['Allow for This Search', 'y\n'],
  ['Stop the Search', 'n\n'],
  [undefined, 'n\n'],
])('a search asks before it repeats a real action, with the safe answer first, and the choice %s answers %j', async (choice, expected) => {
  const { question, answer } = await searchWithQuestion(openBank(), choice);
  expect(question).toMatchObject({ modal: true, detail: expect.stringContaining('localhost:5432 (Postgres, for example INSERT users)') });
  expect([question.buttons[0], answer]).toEqual(['Stop the Search', expected]);
});

it('a search that the user has stopped at a real action says so', async () => {
  const w = openBank();
  await searchWithQuestion(w, 'Stop the Search');
  await w.prompt('The search was stopped, so it is unknown whether the program can fail.');
});

it('only an action that is always allowed is passed to later searches, until it is forgotten', async () => {
  const w = openBank();
  await searchWithQuestion(w, 'Allow for This Search');
  expect(await searchWithQuestion(w, 'Always Allow in This Workspace')).toMatchObject({ isAllowed: false });
  expect(await searchWithQuestion(w, 'Stop the Search')).toMatchObject({ isAllowed: true });
  await Promise.all([w.execute('forgetAllowedActions'), w.answer('must ask for again', ['localhost:5432'])]);
  expect(await searchWithQuestion(w, 'Stop the Search')).toMatchObject({ isAllowed: false });
});

it.each([
  ['npm run reset', true],
  ['psql postgres://app:hunter2@localhost/test -f reset.sql', false],
])('the reset command "%s" is given to a search and a replay, and to a regression test: %s', async (reset, isCommitted) => {
  const w = openBank({ 'explore.reset': reset });
  const searched = w.execute('findFailure', w.uri('bank/bank.test.js'), 8);
  const search = await w.nextProcess();
  search.end(addStoredSearch(w.folder, 'race'));
  await searched;
  await w.result().click('Replay Schedule');
  const replay = JSON.parse(w.vscode.window.terminals[0].creationOptions.shellArgs[1]);
  for (const { args } of [search, replay]) expect(args.join(' ')).toContain(`--reset ${reset} -- node`);
  await w.result().click('Write a Regression Test');
  expect(w.vscode.window.activeTextEditor.document.getText().includes('--reset')).toBe(isCommitted);
  if (!isCommitted) await w.prompt('contains a secret');
});
