// A finding under a watcher is current until an edit fixes it, and is gone once its condition has recurred without it.

import { expect, it } from 'vitest';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const programWith = (write: string, calls: string, end: string): string => `import { writeFileSync } from 'node:fs';
let visits = 0;
async function visit() {
  const seen = visits;
  await new Promise((resolve) => setTimeout(resolve, 5));
  ${write}
}
${calls}
${end}`;
const racy = 'visits = seen + 1;';
const concurrent = 'await Promise.all([visit(), visit()]);';

it.each([
  ['still has it', racy, concurrent, [['read-await-write'], undefined, undefined]],
  ['has overlapping calls without it', 'visits++;', concurrent, [[], 1, 0]],
  ['has no overlapping calls', racy, 'await visit(); await visit();', [[], 0, 1]],
])('if the latest start %s', async (_, write, calls, expected) => {
  const second = programWith(write, calls, "setTimeout(() => process.kill(process.ppid, 'SIGINT'), 100);");
  const first = programWith(racy, concurrent, `setInterval(() => writeFileSync(import.meta.filename, ${JSON.stringify(second)}), 1000);`);
  const trace = await traceOfRun({ files: { 'app.mjs': first }, args: ['--level=full', '--', 'node', '--watch', 'app.mjs'] });
  const { findings, earlierStarts } = await sourceOfTrace(trace).runStory();
  const races = findings.map(({ rule }) => rule).filter((rule) => rule === 'read-await-write');
  expect([races, earlierStarts?.goneCount, earlierStarts?.unseenCount]).toEqual(expected);
});

const serverWith = (status: number, path: string, end: string): string => `import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
const server = createServer((request, response) => response.writeHead(${status}).end());
server.listen(0, '127.0.0.1', async () => {
  await fetch('http://127.0.0.1:' + server.address().port + '${path}');
  ${end}
});`;

it.each([
  ['the same request', '/orders/7', [1, 0]],
  ['another request of its route', '/orders/8', [0, 1]],
])('a failed request, if the latest start has answered %s', async (_, path, expected) => {
  const second = serverWith(200, path, "setTimeout(() => process.kill(process.ppid, 'SIGINT'), 100);");
  const first = serverWith(500, '/orders/7', `setInterval(() => writeFileSync(import.meta.filename, ${JSON.stringify(second)}), 1000);`);
  const trace = await traceOfRun({ files: { 'app.mjs': first }, args: ['--level=full', '--', 'node', '--watch', 'app.mjs'] });
  const { earlierStarts } = await sourceOfTrace(trace).runStory();
  expect([earlierStarts?.goneCount, earlierStarts?.unseenCount]).toEqual(expected);
});
