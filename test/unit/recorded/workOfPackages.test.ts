// What a package does around the user's code is not blamed on that code.

import { expect, it } from 'vitest';
import { abandonedWorkOf } from '../../../src/analysis/abandoned/abandonedWork.ts';
import { findLeft } from '../../../src/analysis/left/findLeft.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

it('a call goes on after an abort until it returns, and not until the package that called it has cleaned up', async () => {
  const files = {
    'node_modules/lease/index.mjs': `const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export async function withLease(routine) {
  const controller = new AbortController();
  const { signal } = controller;
  await sleep(10);
  setTimeout(() => controller.abort(), 20);
  try {
    return await routine(signal);
  } finally {
    await sleep(2000);
  }
}`,
    'app.mjs': `import { setTimeout as sleep } from 'node:timers/promises';
import { withLease } from 'lease/index.mjs';
async function exportOrders() { await sleep(500); }
async function main() { await withLease(() => exportOrders()); }
await main();`,
  };
  const trace = await traceOfRun({ files, args: ['app.mjs'] });
  const call = trace.tasks.name.findIndex((name) => trace.strings[name] === 'exportOrders');
  const [{ untilNs }] = abandonedWorkOf(trace);
  expect(untilNs).toBeLessThanOrEqual(trace.tasks.settledNs.at(call));
});

it('a connection does not keep a process open whose framework still listens', async () => {
  const files = {
    'node_modules/framework/bin.cjs': `const server = require('node:net').createServer((socket) => socket.resume());
server.listen(0, '127.0.0.1', () => require('../../route.cjs')(server.address().port));
setTimeout(() => process.kill(process.pid, 'SIGINT'), 2500).unref();`,
    'route.cjs': "module.exports = (port) => require('node:net').connect(port, '127.0.0.1');",
  };
  const trace = await traceOfRun({ files, args: ['node_modules/framework/bin.cjs'] });
  expect(collectFindings(trace).map(({ rule }) => rule)).not.toContain('keeps-process-open');
  expect(findLeft(trace).map(({ kind }) => kind)).not.toContain('handle');
});
