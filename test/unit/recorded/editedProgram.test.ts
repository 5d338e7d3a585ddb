// What stays the same when a program is edited: its waits in a comparison, and its findings under a watcher.

import { expect, it } from 'vitest';
import { createDiff } from '../../../src/cli/diff/diffReport.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { storedRun, traceOfRun } from '../../support/storedRuns.ts';

const runOf = (source: string) => storedRun({ files: { 'app.mjs': source }, args: ['app.mjs'] });

it('a wait that an edit has moved to another line of its function is one part of both runs', async () => {
  const scriptWith = (load: string): string => `import { setTimeout as sleep } from 'node:timers/promises';
${load}
for (const page of [1, 2, 3, 4]) await load(page);`;
  const before = scriptWith('async function load(page) { await sleep(700); return page; }');
  const after = scriptWith('async function load(page) {\n  if (page === 1) {\n    await sleep(700);\n  }\n  return page;\n}');
  const { report, comparison } = createDiff(await runOf(before), await runOf(after));
  const waits = report.operations.filter(({ name }) => name === 'load waited for a timer');
  expect(waits).toMatchObject([{ A: { count: 1 }, B: { count: 1 }, part: { place: { line: 4 } } }]);
  expect(comparison.operations.find(({ kind }) => kind === 'run')!.part!.B).toBeGreaterThan(600e6);
});

it('each change of a status has its own direction and count', async () => {
  const serverWith = (statuses: readonly number[]): string => `import { once } from 'node:events';
import { createServer, get } from 'node:http';
const statuses = [${statuses}];
const server = createServer((request, response) => response.writeHead(statuses.shift()).end());
await once(server.listen(0, '127.0.0.1'), 'listening');
while (statuses.length > 0) {
  const [response] = await once(get({ host: '127.0.0.1', port: server.address().port, path: '/stock', agent: false }), 'response');
  await once(response.resume(), 'end');
}
server.close();`;
  const { report } = createDiff(await runOf(serverWith([500, 200, 200, 200])), await runOf(serverWith([200, 500, 500, 500])));
  const outcomes = report.differences.filter(({ kind }) => kind === 'outcome');
  expect(outcomes.map(({ message, count }) => [...message.match(/\d{3}/g)!, count])).toEqual([
    ['500', '200', 1],
    ['200', '500', 3],
  ]);
});

it.each([
  ['with the same text', ''],
  ['at another line', '\n'],
])('a race that comes back %s under a watcher is current, and not gone', async (_, prefix) => {
  const programWith = (write: string): string => `import { edit } from './edit.mjs';
let seats = 9;
async function book() {
  const seen = seats;
  await new Promise((resolve) => setTimeout(resolve, 5));
  ${write}
}
await Promise.all([book(), book()]);
edit();`;
  const racy = programWith('seats = seen - 1;');
  const edit = `import { readFileSync, writeFileSync } from 'node:fs';
export function edit() {
  const [next, ...rest] = JSON.parse(readFileSync('edits.txt', 'utf8'));
  writeFileSync('edits.txt', JSON.stringify(rest));
  if (next === undefined) setTimeout(() => process.kill(process.ppid, 'SIGINT'), 100);
  else setInterval(() => writeFileSync('app.mjs', next), 1000);
}`;
  const files = { 'app.mjs': racy, 'edit.mjs': edit, 'edits.txt': JSON.stringify([programWith('seats--;'), prefix + racy]) };
  const trace = await traceOfRun({ files, args: ['--level=full', '--', 'node', '--watch', 'app.mjs'] });
  const { findings, earlierStarts } = await sourceOfTrace(trace).runStory();
  expect(findings.map(({ rule }) => rule)).toContain('read-await-write');
  expect(earlierStarts?.goneCount ?? 0).toBe(0);
});
