// The clocks that native code reads follow virtual time in a simulated cluster, or are named in a doubt.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Fault } from '../../../src/model/schedule/faults.ts';
import { nodes } from '../../support/nodes.ts';
import { printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

it.each(nodes)('native clocks follow virtual time or are named, in Node.js $version', async ({ path }) => {
  const trace = join(makeFolder(), 'run.ctrace');
  await withSession(['clocks.mjs'], { node: path, environment: { NODE_NO_WARNINGS: '1' } }, async (session) => {
    const { waits, timeouts } = JSON.parse(printedBy(await session.run({ seed: 0, faults: [] }, usualRules, { trace })));
    expect(waits.filter(([, seconds]: [string, number]) => seconds !== 20)).toEqual([]);
    expect(timeouts).toEqual({ silent: 5, headers: 5, body: 9, second: 12 });
    expect(session.cluster.limits.doubts).toMatchObject([{ values: ['performance.eventLoopUtilization'] }]);
  });
  const { spans } = loadTrace(trace).trace;
  const seconds = Array.from({ length: spans.count }, (_, row) => [spans.startNs, spans.endNs].map((ns) => Math.round(ns.at(row) / 1e9)));
  expect(seconds).toContainEqual([0, 20]);
});

it.each([
  ['power', 500, 'ECONNRESET after 4 s'],
  ['power', 20_000, 'ETIMEDOUT after 14 s'],
  ['partition', 20_000, 'ETIMEDOUT after 14 s'],
  ['partition', 5000, ''],
  ['pause', 20_000, ''],
] as const)('with a fault of the kind %s for %i ms, an idle connection with keep-alive gets "%s"', async (kind, ms, expected) => {
  const cwd = makeFolder({
    'server.js': "require('node:net').createServer().listen(7001);",
    'client.js': `require('node:net').connect({ port: 7001, keepAlive: true, keepAliveInitialDelay: 2000 })
      .on('error', ({ code }) => console.log(code, 'after', Math.round(process.uptime()), 's'));`,
  });
  const faults: readonly Fault[] = [{ kind, ms, when: { atMs: 3000 }, who: ['start0'] }];
  const command = ['--start', 'node server.js', '--start', 'node client.js'];
  const result = await withSession(command, { cwd }, (session) => session.run({ seed: 0, faults }, usualRules));
  expect(printedBy(result).trim()).toBe(expected);
});
