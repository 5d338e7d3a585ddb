// `explore` and `replay` on real programs. `npm run soak -- races exploreRunners` covers published packages and the other test runners.

import { existsSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { contractFileName, schedulerVariable } from '../../../src/model/schedule/contract.ts';
import type { ExplorationReport } from '../../../src/model/schedule/report.ts';
import { translateText } from '../../../src/text/translate.ts';
import { bankFiles, bankStory } from '../../support/flakyBank.ts';
import { byEffort, isThorough } from '../../support/thorough.ts';
import { commandLine, makeFolder, start } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';
import { exportLines } from '../support/runs.ts';

const cli = (cwd: string, env: Record<string, string>, ...args: readonly string[]) => launchHere(cwd, args, { env });

/** The test runs about twenty times, and Node.js needs half of each run to strip the types and to load node:test. A shorter sleep saves runs. */
const extension = byEffort('mjs', 'ts');
const renamed = (text: string): string => text.replaceAll('.ts', `.${extension}`);
const [bank, bankTest] = ['bank.ts', 'bank.test.ts'].map(renamed);
const withoutRunner = (source: string): string =>
  source
    .replace("import { test } from 'node:test';", 'let last; const test = (_, body) => (last = Promise.resolve(last).then(body));')
    .replace('sleep(30)', 'sleep(2)');
const files = Object.entries(bankFiles).map(([name, source]) =>
  [name, isThorough ? source : withoutRunner(stripTypeScriptTypes(source))].map(renamed),
);

it('makes a flaky test fail, names the two lines, records both orders, replays it, and shows that the fix works', async () => {
  const folder = realpathSync(makeFolder(Object.fromEntries(files)));
  const command = ['--', process.execPath, bankTest];
  const explored = await cli(folder, {}, 'explore', '--json', '--progress', '--jobs=1', ...command);
  const report = JSON.parse(explored.stdout) as ExplorationReport;
  if (report.kind !== 'failure') return expect.fail(explored.stdout);
  const { error, story, timelines, file } = report.failure;
  expect([explored.code, error, translateText(story.sentence)]).toEqual([1, expect.stringContaining('2 !== 3'), renamed(bankStory)]);
  expect(story.order?.map(({ place }) => place?.file)).toEqual([join(folder, bank), join(folder, bank)]);
  expect(story.delays).toHaveLength(1);
  expect(readdirSync(folder).sort()).toEqual(['.trace-concurrency', bank, bankTest].sort());

  // The failure is reported before its cause.
  const progress = explored.stderr.trim().split('\n');
  expect(progress.flatMap((line) => JSON.parse(line).report?.failure ?? [])).toMatchObject([
    { file, story: { order: null } },
    { file, story: { order: story.order } },
    { file, story: { order: story.order } },
  ]);
  expect(readFileSync(file, 'utf8')).not.toContain('origins');

  const [failing, passing] = [timelines!.failing, timelines!.passing!].map(exportLines);
  expect([...failing, ...passing].filter((line) => JSON.stringify(line).includes('scheduler.cjs'))).toEqual([]);
  const marksIn = (lines: typeof failing): unknown => lines.flatMap(({ name }) => /^(First|Second): \w+/.exec(String(name))?.[0] ?? []);
  expect([failing, passing].map(marksIn)).toEqual([
    ['First: readFile', 'Second: writeFile'],
    ['First: writeFile', 'Second: readFile'],
  ]);
  expect(failing).toContainEqual(
    expect.objectContaining({ name: 'deposit', source: expect.objectContaining({ file: join(folder, bank) }) }),
  );

  const times = byEffort(1, 3);
  expect(await cli(makeFolder(), {}, 'replay', file, '--times', String(times))).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(`^${times} of ${times}: The same failure, in the same order`),
  });
  expect(await cli(folder, { LOCKED: '1' }, 'replay', file)).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(
      renamed('It passed.\nThe run differs from the recording at callback \\d+ of \\d+.\n {2}Recorded: readFile \\(bank.ts'),
    ),
  });
  expect(await cli(folder, { LOCKED: '1' }, 'explore', '--runs', String(report.runs), ...command)).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^No failure in \d+ schedules/),
  });
});

if (isThorough)
  it('says so if a command fails in every order, for example by running into the time limit', async () => {
    // Under the scheduler, computing takes no time.
    const folder = makeFolder({ 'app.mjs': 'for (const end = performance.now() + 5; performance.now() < end; );' });
    const { code, stdout } = await cli(folder, {}, 'explore', '--runs', '1', '--timeout', '3s', 'app.mjs');
    expect([code, stdout]).toEqual([
      1,
      expect.stringMatching(/^It failed every time.*\n {2}It did not end within the time limit\n\nIt passed in one run without/),
    ]);
  });

it('ends a run that an interval keeps going without waiting for the time limit, and the processes that it has detached', async () => {
  const pids = join(makeFolder({ pids: '' }), 'pids');
  const folder = makeFolder({
    'app.cjs': `if (require('node:fs').statSync('${pids}').size === 0) {
  require('node:child_process').spawnSync('sh', ['-c', 'sleep 1000 & echo $! > ${pids}'], { detached: true, stdio: 'ignore' });
  setInterval(() => {}, 1000);
}`,
  });
  const { stdout } = await cli(folder, {}, 'explore', '--allow=sh', '--allow=sleep', '--runs', '1', '--timeout', '1h', 'app.cjs');
  expect(stdout).toContain('It did not end within the time limit');
  await expect.poll(() => isRunning(Number(readFileSync(pids, 'utf8')))).toBe(false);
});

it('ends the processes of its runs and deletes their folders when it is canceled', async () => {
  const [scratch, pids] = [makeFolder(), join(makeFolder(), 'pids')];
  const folder = makeFolder({
    'app.cjs': `const { pid } = require('node:child_process').spawn('sleep', ['1000']);
require('node:fs').writeFileSync(${JSON.stringify(pids)}, JSON.stringify([process.pid, pid]));`,
  });
  const running = start(folder, process.execPath, [commandLine, 'explore', '--allow=sleep', 'app.cjs'], {
    ...process.env,
    TMPDIR: scratch,
  });
  await expect.poll(() => existsSync(pids) && readFileSync(pids, 'utf8')).toMatch(/]$/);
  running.child.kill('SIGINT');
  expect(await running.ended).toMatchObject({ code: 130, stdout: expect.stringMatching(/^Canceled/) });
  await expect.poll(() => (JSON.parse(readFileSync(pids, 'utf8')) as number[]).filter(isRunning)).toEqual([]);
  expect(readdirSync(scratch).filter((name) => name.startsWith('tc-'))).toEqual([]);
});

it('prints a failure at once, and keeps it and its exit code if it is canceled while it looks for the cause', async () => {
  const count = join(makeFolder(), 'count');
  // Only their paths connect the write and the read. The fourth run, the first after the repetition of the failure, never ends.
  const folder = makeFolder({
    'store.cjs': "exports.save = () => require('node:fs').mkdir('data', () => {});",
    'app.cjs': `const fs = require('node:fs');
fs.appendFileSync(${JSON.stringify(count)}, '.');
if (fs.statSync(${JSON.stringify(count)}).size === 4) require('node:child_process').spawnSync('sleep', ['1000']);
require('./store.cjs').save();
setTimeout(() => fs.promises.stat('data'), 900);`,
  });
  const running = start(folder, process.execPath, [
    commandLine,
    'explore',
    '--allow=sleep',
    // So short a search has no warm process, whose failure would be repeated once more.
    '--runs=7',
    '--jobs=1',
    '--timeout=1h',
    '--out=a.json',
    'app.cjs',
  ]);
  expect(await running.output('Replay it')).toMatch(/^Found a failure in 2 schedules.*ENOENT.*replay a.json\n$/s);
  expect(readFileSync(join(folder, 'a.json'), 'utf8')).not.toContain('"data"');
  running.child.kill('SIGINT');
  expect(await running.ended).toMatchObject({ code: 1, stdout: expect.stringContaining('Canceled before its cause was found.') });
});

it.each([
  ['failing', 'true', ['a.schedule.json']],
  ['passing', "fs.existsSync(out + '/a-failing.ctrace')", ['a-failing.ctrace', 'a-failing.html', 'a.schedule.json']],
])('keeps only the files that it names if it is canceled while it records the %s run', async (_, condition, kept) => {
  const [out, ready] = [makeFolder(), join(makeFolder(), 'ready')];
  const folder = makeFolder({
    'app.cjs': `const [fs, out] = [require('node:fs'), ${JSON.stringify(out)}];
const isRecorded = JSON.parse(fs.readFileSync(process.env.${schedulerVariable} + '/${contractFileName}')).marks.length > 0;
if (isRecorded && ${condition}) {
  fs.writeFileSync(${JSON.stringify(ready)}, '');
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300_000);
}
fs.mkdir('data', () => {});
setTimeout(() => (process.exitCode = Number(!fs.existsSync('data'))), 50);`,
  });
  const options = ['--jobs=1', '--timeout=1h', `--out=${join(out, 'a.schedule.json')}`];
  const running = start(folder, process.execPath, [commandLine, 'explore', ...options, 'app.cjs']);
  await running.output('These delays are enough');
  await expect.poll(() => existsSync(ready)).toBe(true);
  running.child.kill('SIGINT');
  const { code, stdout } = await running.ended;
  expect([code, readdirSync(out).sort(), stdout.includes('Timeline:')]).toEqual([1, [...kept, 'a-outcomes'].sort(), kept.length > 1]);
  expect(stdout).toContain(join('a-outcomes', '1.schedule.json'));
  expect(stdout).toContain('The search was canceled.');
});

it.each([
  [['--allow=true', '--', 'true'], 2, 'expected the command to run JavaScript or TypeScript from'],
  [['--', 'no-such-command'], 2, 'no-such-command: cannot be started'],
  [
    [`--allow=${basename(process.execPath)}`, '--', process.execPath, '--permission', '--allow-fs-read=*', '--allow-fs-write=*', 'app.mjs'],
    125,
    'The scheduler failed, not your program',
  ],
  [['--runs', '0', 'app.mjs'], 2, '--runs: expected a number greater than 0, found "0"'],
])('explore %j does not start', async (args, code, message) => {
  expect(await cli(makeFolder({ 'app.mjs': '' }), {}, 'explore', ...args)).toMatchObject({
    code,
    stderr: expect.stringContaining(message),
  });
});

it('does not run the command in a file that this user has not written', async () => {
  const folder = makeFolder();
  const failure = { error: '', signature: '' };
  const file = {
    version: 1,
    runId: 'x',
    cwd: folder,
    command: ['touch', 'ran', 'a; b'],
    isProgram: false,
    failure,
    usualErrors: [],
    limitMs: 1000,
  };
  writeFileSync(join(folder, 'foreign.schedule.json'), JSON.stringify({ ...file, thread: '', seed: 0, threads: [] }));
  const { code, stderr } = await cli(folder, {}, 'replay', 'foreign.schedule.json', '--in-place');
  expect([code, stderr, existsSync(join(folder, 'ran'))]).toEqual([
    2,
    expect.stringContaining("If you trust it, add: -- touch ran 'a; b'"),
    false,
  ]);
});
