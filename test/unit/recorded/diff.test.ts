// `trace-concurrency diff` on real runs.

import { expect, it } from 'vitest';
import { createDiff, type DiffReport } from '../../../src/cli/diff/diffReport.ts';
import { diffMarkdown } from '../../../src/cli/diff/diffText.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { rankIn } from '../../support/flakyTests.ts';
import { programFiles, storedRun } from '../../support/storedRuns.ts';
import { makeFolder } from '../cli/commandLine.ts';

/** Each run has a folder of its own. */
async function recordAll(...sources: readonly string[]): Promise<readonly string[]> {
  const traces = [];
  for (const source of sources)
    traces.push(await storedRun({ files: { 'app.mjs': source }, args: ['app.mjs'], folder: `run${traces.length}` }));
  return traces;
}

function createDiffReport(a: string, b: string): DiffReport {
  return createDiff(a, b).report;
}

const client = `import { once } from 'node:events';
import { createServer, get } from 'node:http';
const server = createServer(async (request, response) => response.writeHead(200).end());
await once(server.listen(0, '127.0.0.1'), 'listening');
async function load() {
  await once(get({ host: '127.0.0.1', port: server.address().port, path: '/' + process.pid }), 'response');
  console.log(Date.now());
}
await load();
process.exit();`;

it('diff names both lines of a flaky test among the first three differences, despite hundreds of harmless swaps', async () => {
  const file = 'noisyCache.test.mjs';
  const run = (UNLUCKY: string) => storedRun({ files: programFiles('flaky', file, 'support/harness.mjs'), args: [file], env: { UNLUCKY } });
  expect(rankIn(file, await run(''), await run('1'))).toBeLessThanOrEqual(3);
  // The lines of the runner's report have other durations.
  expect(createDiffReport(await run(''), await run('1')).outputs).toEqual([]);
});

it('diff ignores folders, process ids, ports, timestamps and moved lines, but not an added await or another status', async () => {
  const edited = client.replace('await load', 'void (await 0);\nawait load').replace('200', '503');
  const [first, moved, changed] = await recordAll(client, `\n\n${client}`, edited);
  expect(await runCliHere(makeFolder(), 'diff', first, moved)).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^Both runs had the same events.*\n1 printed line differs only in a time/s),
  });
  expect(createDiffReport(first, moved)).toMatchObject({
    differences: [],
    outputs: [{ folded: true, lines: { A: expect.stringMatching(/^\d+$/), B: expect.stringMatching(/^\d+$/) } }],
  });
  expect(createDiffReport(first, changed).differences.slice(0, 2)).toMatchObject([
    { message: 'The runs differ in how often top-level code resumed at some line of app.mjs: 2 in A, 3 in B.' },
    { message: expect.stringMatching(/^In A, GET .\d+ got status 200. In B, GET .\d+ got status 503 instead.$/) },
  ]);
});

it('diff reports another winner of a race as JSON and Markdown, and exits with code 1', async () => {
  const race = (winner: number): string => `const entries = [Promise.withResolvers(), Promise.withResolvers()];
setImmediate(() => entries[${winner}].resolve());
await Promise.race(entries.map(({ promise }) => promise));`;
  const traces = await recordAll(race(0), race(1));
  const { code, stdout } = await runCliHere(makeFolder(), 'diff', '--json', ...traces);
  const report = JSON.parse(stdout) as DiffReport;
  expect(code).toBe(1);
  expect(report.differences[0]).toMatchObject({ kind: 'race', places: ['A', 'B'].map((run) => ({ run, place: { line: 3 } })) });
  expect(diffMarkdown(createDiff(traces[0], traces[1]))).toMatch(
    /^1\. The race at app.mjs:3 had another winner. In A, promise 1 won.* In B, promise 2 won/m,
  );
});

it('diff starts with the lines of output that differ, which do not change the exit code', async () => {
  const total = (sum: number, more: string): string => `console.log('start');\nconsole.log('total', ${sum});\n${more}`;
  const traces = await recordAll(total(6, ''), total(3, "process.stdout.write('lost\\n');"));
  const { code, stdout } = await runCliHere(makeFolder(), 'diff', ...traces);
  expect([code, stdout.split('\n')[0]]).toEqual([0, 'The runs printed different output.']);
  expect(stdout).toContain('1. A printed "total 6", and B printed "total 3".');

  const report = createDiffReport(traces[0], traces[1]);
  expect(report.outputs).toMatchObject([
    { lines: { A: 'total 6', B: 'total 3' }, places: ['A', 'B'].map((run) => ({ run, place: { line: 2 } })) },
    { lines: { A: null, B: 'lost' }, message: 'Only B printed "lost".' },
  ]);
  expect(diffMarkdown(createDiff(traces[0], traces[1]))).toContain('1. A printed "total 6", and B printed "total 3".');
  expect(createDiffReport(traces[0], traces[0])).toMatchObject({ headline: expect.stringMatching(/^Both runs had the same/), outputs: [] });
});

it('diff names a hook that threw in only one run', async () => {
  const hooked = (fails: boolean): string => `const before = (hook) => hook().catch(() => {});
await before(async () => { await 0; if (${fails}) throw new Error('no database'); });`;
  const { stdout } = await runCliHere(makeFolder(), 'diff', ...(await recordAll(hooked(false), hooked(true))));
  expect(stdout).toMatch(/In B, before.* at app.mjs:2 threw an error/);
});

it('diff exits with code 2 unless it gets two traces', async () => {
  expect(await runCliHere(makeFolder(), 'diff', 'one.ctrace')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('expected two traces'),
  });
});

it('diff leads with the failed calls of a script that catches their errors, and claims no gain', async () => {
  const sender = (goodCount: number): string => `import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout } from 'node:timers/promises';
let count = 0;
const answer = () => 'HTTP/1.1 ' + (count++ < ${goodCount} ? 200 : 503) + ' X\\r\\nconnection: close\\r\\ncontent-length: 0\\r\\n\\r\\n';
const server = createServer((socket) => socket.once('data', () => socket.end(answer())));
await once(server.listen(0, '127.0.0.1'), 'listening');
for (let row = 0; row < 4; row++) if ((await fetch('http://127.0.0.1:' + server.address().port)).ok) await setTimeout(400);
server.close();`;
  const [good, bad] = await recordAll(sender(4), sender(1));
  const { report, comparison } = createDiff(good, bad);
  expect(report.headline).toBe('An outgoing call or command failed in B (3 of 4), but not in A.');
  expect(comparison.operations.find(({ kind, name }) => kind === 'part' && name.includes('timer'))?.verdict).toBe('unlike');
});

it('diff counts the functions of one name in an edited file together, and names none of their lines', async () => {
  const script = (...delays: readonly number[]): string => `import { setTimeout } from 'node:timers/promises';
const stages = [];
${delays.map((ms) => `stages.push(async () => { await setTimeout(${ms}); });`).join('\n')}
for (const stage of stages) await stage();`;
  const [before, after] = await recordAll(script(1500, 10), script(1, 1500, 10));
  const messages = createDiffReport(before, after).differences.map(({ message }) => message);
  expect(messages).toContain('The runs differ in how often stages.push(async …) at some line of app.mjs was called: 2 in A, 3 in B.');
  expect(messages.filter((message) => /^Only in .*stages\.push/.test(message))).toEqual([]);
});

it('diff claims no gain for a script whose child process has failed', async () => {
  const script = (code: string): string => `import { execFile } from 'node:child_process';
await new Promise((done) => execFile('sh', ['-c', '${code}'], done));`;
  const [good, bad] = await recordAll(script('sleep 1'), script('exit 3'));
  const { report, comparison } = createDiff(good, bad);
  expect(report.headline).toBe('An outgoing call or command failed in B (1 of 1), but not in A.');
  expect(comparison.operations.find(({ kind }) => kind === 'run')?.verdict).toBe('unlike');
});
