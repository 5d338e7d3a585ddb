// A finding whose evidence is one example stays current while the latest start under a watcher has it too.

import { expect, it } from 'vitest';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

it('awaits in a loop are not gone if the latest start has them too, although an earlier one is more typical', async () => {
  const app = `import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
const isFirst = !existsSync('started.txt');
async function fetchPrice(id) { await sleep(isFirst ? 300 : 100); return id; }
async function loadPrices() {
  const prices = [];
  for (const id of [1, 2, 3, 4, 5, 6]) prices.push(await fetchPrice(id));
  return prices;
}
console.log(await loadPrices());
writeFileSync('started.txt', '');
if (isFirst) setInterval(() => writeFileSync('app.mjs', readFileSync('app.mjs')), 1000);
else setTimeout(() => process.kill(process.ppid, 'SIGINT'), 100);`;
  const trace = await traceOfRun({ files: { 'app.mjs': app }, args: ['--level=full', '--', 'node', '--watch', 'app.mjs'] });
  const { findings, earlierStarts } = await sourceOfTrace(trace).runStory();
  expect(findings.map(({ rule }) => rule)).toContain('sequential-awaits');
  expect(earlierStarts?.goneCount ?? 0).toBe(0);
});
