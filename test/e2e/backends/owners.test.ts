// The request of each call, compared with what a server under concurrent load says about itself.

import { once } from 'node:events';
import { Agent, type IncomingMessage, request } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ownerOf } from '../../../src/analysis/attribution/owners.ts';
import { taskCode } from '../../../src/model/codes.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort, isThorough } from '../../support/thorough.ts';
import { startDirectly } from '../support/directRun.ts';
import { programs } from '../support/runs.ts';

/** About five calls each. Level `watch` records a burst of 1,000 requests, so more links take more runs. */
const requests = byEffort(300, 900);
const runs = byEffort(1, 6);
const clients = 12;

async function startRedis(): Promise<number> {
  const server = createServer((socket) =>
    socket.on('data', (bytes) => socket.write('+PONG\r\n'.repeat(String(bytes).split('PING').length - 1))),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

async function sendRequests(port: number): Promise<void> {
  const agent = new Agent({ keepAlive: true });
  const send = async (id: number, path = '/') => {
    const headers = { traceparent: `00-${String(id).padStart(32, '0')}-${'1'.repeat(16)}-01` };
    const [response] = await once(request({ host: '127.0.0.1', port, path, method: 'POST', headers, agent }).end('body'), 'response');
    return (response as IncomingMessage).resume();
  };
  await send(1);
  await once(await send(2), 'end');
  let last = 2;
  const client = async () => {
    while (last < requests) await once(await send(++last), 'end');
  };
  await Promise.all(Array.from({ length: clients }, client));
  await once(await send(++last, '/stop'), 'end');
  agent.destroy();
}

type Counts = Record<'recorded' | 'presumed' | 'unknown' | 'wrongRecorded' | 'wrongPresumed', number>;

async function countLinks(node: string, level: 'full' | 'watch', counts: Counts, basesOfBound: Set<string | undefined>) {
  vi.stubEnv('REDIS_PORT', String(await startRedis()));
  onTestFinished(() => void vi.unstubAllEnvs());
  const run = startDirectly(node, join(programs, 'levels/ownTruth.mjs'), { level, thresholds: { lookNs: 1 } });
  const lines = createInterface(run.child.stdout)[Symbol.asyncIterator]();
  await sendRequests(Number((await lines.next()).value));
  const truth: number[] = JSON.parse((await lines.next()).value!);
  const trace = await run.trace;
  const { tasks, spans, strings } = trace;
  for (let task = 0; task < tasks.count; task++) {
    if (tasks.kind[task] !== taskCode['async function']) continue;
    // Top-level code has the first id.
    const [expected, owner] = [truth[tasks.id[task] - 2], ownerOf(trace, task)];
    if (strings[tasks.name[task]] === 'bound') basesOfBound.add(owner?.basis);
    if (owner === null) counts.unknown += Number(expected !== 0);
    else if (Number(strings[spans.traceId[owner.span]]) === expected) counts[owner.basis]++;
    else counts[owner.basis === 'recorded' ? 'wrongRecorded' : 'wrongPresumed']++;
  }
}

it.for(
  nodes
    .flatMap((node) => (['full', 'watch'] as const).map((level) => ({ ...node, level })))
    .filter(({ version, level }) => byEffort(version === '26' || (version === '22' && level === 'watch'), true)),
)('no recorded link is wrong on Node.js $version at level $level', async ({ path, version, level }) => {
  const counts = { recorded: 0, presumed: 0, unknown: 0, wrongRecorded: 0, wrongPresumed: 0 };
  const basesOfBound = new Set<string | undefined>();
  for (let run = 0; run < runs; run++) await countLinks(path, level, counts, basesOfBound);
  if (isThorough) console.log(version, level, JSON.stringify(counts));
  expect(counts.wrongRecorded).toBe(0);
  // Without an async context, only the calls that start with the request, and theirs, are known.
  const followsContext = level === 'full' || version !== '22';
  expect(counts.recorded).toBeGreaterThan((counts.presumed + counts.unknown) / (followsContext ? 1 : 2));
  // The program calls many functions from the callbacks of a shared socket, where the presumption is wrong.
  expect(counts.wrongPresumed).toBeLessThan(counts.recorded / (followsContext ? 2 : 1));
  if (followsContext) expect(basesOfBound).toContain('recorded');
});
