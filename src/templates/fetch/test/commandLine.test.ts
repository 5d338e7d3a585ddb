// What the command line reads and shows.

import assert from 'node:assert/strict';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { serveMetrics } from '../src/cli/metrics.ts';
import { formatProgress } from '../src/cli/progress.ts';
import { openInput } from '../src/input/open.ts';
import { readMachine, sizePools } from '../src/sizing.ts';
import { fromIterable } from '../src/urls.ts';
import { serve, startCommand, temporaryFile } from './support/runs.ts';

const status = {
  counts: { ok: 4990, timeout: 7, dns: 3 },
  requests: 5100,
  rateLimited: 0,
  redirectedWrites: 0,
  inFlight: 64,
  notice: undefined,
};

async function read(source: string): Promise<string[]> {
  const entries = [];
  for await (const range of (await openInput(source)).ranges) entries.push(...range);
  return entries.map(({ line, url }) => `${line} ${url}`);
}

test('URLs come from a file, a pattern or a generator, and keep their line numbers', async () => {
  assert.deepEqual(await read(temporaryFile('.txt', '\ufeffhttp://a\r\n\r\n# comment\r\nb')), ['1 http://a', '4 b']);
  assert.deepEqual(await read('https://a/{09..10}'), ['1 https://a/09', '2 https://a/10']);
  assert.deepEqual(await read(temporaryFile('.mjs', 'export default async function* () { yield "a"; yield "b"; }')), ['1 a', '2 b']);
});

test('the URLs of a generator are passed on while it waits', async () => {
  async function* generate() {
    yield* ['a', 'b', 'c'];
    await new Promise(() => {});
  }
  const { value } = await fromIterable(generate()).ranges[Symbol.asyncIterator]().next();
  assert.equal(value.length, 3);
});

test('URLs from standard input are fetched, and their failures are exported', async () => {
  const out = temporaryFile('.db');
  const run = startCommand('fetch', '-', '--out', out);
  run.child.stdin.end(`${(await serve()).url}\nnonsense\n`);
  assert.match((await run.exited).stderr, /has 2 results/);
  assert.partialDeepStrictEqual(JSON.parse((await startCommand('export', out, '--failed').exited).stdout), { line: 2, outcome: 'badUrl' });
});

test('an invalid option is one line that says what was expected', async () => {
  const { code, stderr } = await startCommand('fetch', '-', '--rate', 'fast').exited;
  assert.match(stderr, /^--rate: expected a number .* found "fast"\.$/m);
  assert.equal(code, 1);
});

test('progress shows a notice, the failures by class, and last the rate and the time left', () => {
  assert.deepEqual(formatProgress({ ...status, notice: 'paused for 1 s' }, 20_000, 500), [
    'paused for 1 s',
    'timeout 7, dns 3',
    '█████░░░░░░░░░░░░░░░ 5,000/20,000  500/s  30 s left  64 in flight',
  ]);
});

test('metrics count the results by outcome', async () => {
  const server = await serveMetrics('0', () => status);
  const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/metrics`);
  assert.match(await response.text(), /^fetch_results_total\{outcome="timeout"\} 7$/m);
  server.close();
});

test('pool sizes follow the quota of the cgroup and the limit of open files', () => {
  const files: Record<string, string> = {
    '/proc/cpuinfo': 'physical id\t: 0\nsiblings\t: 16\ncpu cores\t: 8\n\nphysical id\t: 1\n',
    '/sys/fs/cgroup/cpu.max': '50000 100000\n',
    '/proc/self/limits': 'Max open files            256                  256                  files\n',
  };
  const { reasoning, ...sizes } = sizePools(readMachine((path) => files[path]));
  assert.deepEqual(sizes, { processes: 1, connections: 156 });
  assert.match(reasoning, /2 × 8 × 2 = 32 .* 0.5 usable/);
});
