// `trace-concurrency diff` on real runs.

import { expect, it } from 'vitest';
import { createDiffReport, type DiffReport } from '../../src/cli/diff/diffReport.ts';
import { diffMarkdown } from '../../src/cli/diff/diffText.ts';
import { flakyTests, rankOfCause } from '../support/flakyTests.ts';
import { onlyThorough } from '../support/thorough.ts';
import { makeFolder, runCli } from '../unit/cli/commandLine.ts';
import { record as recordHere } from './support/record.ts';
import { runCliHere } from './support/runCliHere.ts';

async function record(source: string): Promise<string> {
  return (await recordHere(['app.mjs'], { node: process.execPath, cwd: makeFolder({ 'app.mjs': source }) })).trace;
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
  expect(await rankOfCause('noisyCache.test.mjs', 'node:test')).toBeLessThanOrEqual(3);
});

it.each(onlyThorough(...flakyTests))('diff names the cause of %s among the first three differences, under two runners', async (file) => {
  for (const runner of ['node:test', 'Vitest'] as const) expect(await rankOfCause(file, runner)).toBeLessThanOrEqual(3);
});

it('diff ignores folders, process ids, ports, timestamps and moved lines, but not an added await or another status', async () => {
  const edited = client.replace('await load', 'void (await 0);\nawait load').replace('200', '503');
  const [first, moved, changed] = await Promise.all([client, `\n\n${client}`, edited].map(record));
  expect(await runCliHere(makeFolder(), 'diff', first, moved)).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^Both runs took the same/),
  });
  expect(createDiffReport(first, changed).differences.slice(0, 2)).toMatchObject([
    { message: 'Only in B: top-level code resumed at app.mjs:9.' },
    { message: expect.stringMatching(/^In A, GET .\d+ got status 200. In B, GET .\d+ got status 503 instead.$/) },
  ]);
});

it('diff reports another winner of a race as JSON and Markdown, and exits with code 1', async () => {
  const race = (winner: number): string => `const entries = [Promise.withResolvers(), Promise.withResolvers()];
setImmediate(() => entries[${winner}].resolve());
await Promise.race(entries.map(({ promise }) => promise));`;
  const { code, stdout } = await runCli(makeFolder(), 'diff', '--json', ...(await Promise.all([0, 1].map(race).map(record))));
  const report = JSON.parse(stdout) as DiffReport;
  expect(code).toBe(1);
  expect(report.differences[0]).toMatchObject({ kind: 'race', places: ['A', 'B'].map((run) => ({ run, place: { line: 3 } })) });
  expect(diffMarkdown(report)).toMatch(/^1\. The race at app.mjs:3 had another winner. In A, promise 1 won.* In B, promise 2 won/m);
});

it('diff names a hook that threw in only one run', async () => {
  const hooked = (fails: boolean): string => `const before = (hook) => hook().catch(() => {});
await before(async () => { await 0; if (${fails}) throw new Error('no database'); });`;
  const { stdout } = await runCliHere(makeFolder(), 'diff', ...(await Promise.all([false, true].map(hooked).map(record))));
  expect(stdout).toMatch(/In B, before.* at app.mjs:2 threw an error/);
});

it('diff exits with code 2 unless it gets two traces', async () => {
  expect(await runCliHere(makeFolder(), 'diff', 'one.ctrace')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('expected two traces'),
  });
});
