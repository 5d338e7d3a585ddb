// A thread at level `watch` takes a full detail on demand and by itself.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { lookCloser } from '../../../src/host/runFolder/lookCloser.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { neverNs, realThresholds } from '../../support/anySpeed.ts';
import { nodes } from '../../support/nodes.ts';
import { startDirectly } from '../support/directRun.ts';
import { record } from '../support/record.ts';
import { exportLines, type Line, makeFolder, programs, run } from '../support/runs.ts';
import { untilAsleep } from '../support/untilAsleep.ts';

const linesOf = (trace: Trace): readonly Line[] => Array.from(exportNdjson(trace), (line) => JSON.parse(line) as Line);
const spansOf = (lines: readonly Line[], kind: string): readonly Line[] =>
  lines.filter((line) => line.type === 'span' && line.kind === kind);

/** `talk` sends requests to the server. */
async function serve(
  node: string,
  talk: (get: (path: string) => Promise<unknown>, folder: string, pid: number) => Promise<unknown>,
  thresholds = {},
): Promise<Trace> {
  const { child, folder, trace } = startDirectly(node, join(programs, 'levels/server.mjs'), { level: 'watch', thresholds });
  const port = Number(String((await once(child.stdout, 'data'))[0]));
  const get = (path: string): Promise<unknown> => fetch(`http://127.0.0.1:${port}${path}`, { headers: { connection: 'close' } });
  await talk(get, folder, child.pid!);
  await get('/stop');
  return trace;
}

describe.each(nodes)('a server under Node $version', ({ path }) => {
  it('records the first request after a demand for a closer look in full detail, although it was idle', async () => {
    const trace = await serve(path, async (get, folder, pid) => {
      await get('/before');
      await untilAsleep(pid);
      lookCloser(folder, 3600e9);
      // The server need not run meanwhile: a request makes it check for a demand, if its last check is at least this old.
      await setTimeout(100);
      await get('/after');
    });
    const lines = linesOf(trace);
    const look = spansOf(lines, 'look').find(({ name }) => name === 'on demand')!;
    const [before, after] = spansOf(lines, 'request');
    expect([before.name, after.name, trace.header.level]).toEqual(['GET /before', 'GET /after', 'mixed']);
    expect([Number(before.startNs) < Number(look.startNs), Number(look.startNs) <= Number(after.startNs)]).toEqual([true, true]);
    const inRequest = lines.filter((line) => line.type === 'task' && Number(line.createdNs) > Number(after.startNs));
    expect(inRequest.map(({ name, kind }) => (kind === 'timer' ? kind : name))).toEqual(expect.arrayContaining(['quick', 'timer']));
  });

  it('takes a closer look by itself after a stall, and reports the line that has blocked the request', async () => {
    const trace = await serve(path, (get) => get('/block'), realThresholds);
    expect(spansOf(linesOf(trace), 'look')[0]?.name).toBe('stall');
    expect(collectFindings(trace).map(({ rule, name }) => `${rule} ${name}`)).toContain('event-loop-blocked handle');
  });

  it.each([
    ['/fail', 'error'],
    ['/slow', 'slow request'],
  ])('takes a closer look by itself after %s', async (route, reason) => {
    const lines = linesOf(await serve(path, (get) => get(route), { lookNs: neverNs }));
    expect(spansOf(lines, 'look')[0]?.name).toBe(reason);
  });
});

const stacksAfterStall = `
function printStacks() {
  console.log(new Error('callback').stack);
  queueMicrotask(() => console.log(new Error('microtask').stack));
}
setTimeout(() => {
  for (const start = process.cpuUsage(); process.cpuUsage(start).user < 300_000; ) Math.sqrt(performance.now());
  setTimeout(() => require('node:fs').stat('.', printStacks), 150);
}, 20);
`;

it.each(nodes)('stack traces during a closer look are those of the untraced program, under Node $version', async ({ path }) => {
  const file = join(makeFolder(), 'stacks.cjs');
  writeFileSync(file, stacksAfterStall);
  const { stdout, trace } = await record(['--level', 'watch', file], { node: path, thresholds: { ...realThresholds, lookNs: neverNs } });
  expect(spansOf(await exportLines(trace), 'look')).not.toEqual([]);
  expect(stdout).toBe((await run(path, [file])).stdout);
});

it.each([
  ['package', []],
  ['file', []],
  ['call', ['stall']],
])('a stall starts a closer look unless it is mostly loading: %s', async (mode, looks) => {
  const program = [join(programs, 'levels/loadsLate.cjs'), makeFolder(), mode];
  const lines = await exportLines((await record(['--level', 'watch', ...program], { thresholds: realThresholds })).trace);
  expect(spansOf(lines, 'stall')).not.toEqual([]);
  expect(spansOf(lines, 'look').map(({ name }) => name)).toEqual(looks);
});
