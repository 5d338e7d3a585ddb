// A day of a server under `trace-concurrency/register`, compressed into minutes. Memory, disk and descriptors must stay flat. Linux only.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { listProcesses } from '../../../src/host/system/processes.ts';
import { parseSegmentFileName } from '../../../src/model/contract/launch.ts';
import { commandLine, median, memoryOf, type SoakResult, workloads } from '../soak.ts';

const autocannon = createRequire(import.meta.url)('autocannon') as (options: object) => Promise<{ readonly errors: number }>;

const secondsPerDay = 86_400;
/** Requests per second of the simulated day. */
const rate = Number(process.env.SOAK_RATE ?? 3);
const rounds = 24;
/** The ring is small, so that it turns over often. */
const options = '--keep 200ms --limit 8MB --save-on slow-request=250ms,error,exit';

/** How much the last third of the day may have more than the second one. The first one warms up. */
const maxGrowth = {
  'heap MB': 1,
  'program MB': 15,
  'helper MB': 5,
  'ring MB': 2,
  'ring files': 5,
  descriptors: 3,
  'helper descriptors': 3,
};
type Sample = Readonly<Record<keyof typeof maxGrowth, number>>;

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const traces = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  // V8 would otherwise enlarge its space for new objects for minutes, which looks like a leak.
  const args = [
    '--expose-gc',
    '--max-semi-space-size=4',
    '--require',
    join(dirname(commandLine), 'register.cjs'),
    join(workloads, 'shopServer.mjs'),
  ];
  const env = { ...process.env, TRACE_CONCURRENCY_OPTIONS: `${options} --traces "${traces}"` };
  const server = spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    yield* runDay(server, traces);
  } finally {
    server.kill();
    await sleep(2000);
    rmSync(traces, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function* runDay(server: ChildProcess, traces: string): AsyncGenerator<SoakResult, void> {
  const url = `http://127.0.0.1:${String(await once(server.stdout!, 'data')).trim()}`;
  const helper = listProcesses().find(({ parentPid }) => parentPid === server.pid)!.pid;
  const ring = join(traces, readdirSync(traces)[0]!);
  const headers = { traceparent: '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01' };
  const samples: Sample[] = [];
  const startMs = performance.now();
  for (let round = 0; round < rounds; round++) {
    await autocannon({ url: `${url}/orders/${round}`, connections: 32, amount: (rate * secondsPerDay) / rounds, headers, sampleInt: 50 });
    samples.push(await takeSample(url, server.pid!, helper, ring));
  }
  const files = Math.max(...readdirSync(ring).map((name) => parseSegmentFileName(name)?.fileIndex ?? 0));
  const saved = readdirSync(traces).filter((name) => name.endsWith('.ctrace')).length;
  const seconds = ((performance.now() - startMs) / 1000).toFixed(0);
  yield {
    text: `${rate * secondsPerDay} requests (a day at ${rate} per second) in ${seconds} s; ${files} files of the ring, ${saved} saved traces`,
    hasPassed: server.exitCode === null && saved > 0,
  };
  for (const name of Object.keys(maxGrowth) as (keyof Sample)[]) yield compareThirds(name, samples);
}

async function takeSample(url: string, program: number, helper: number, ring: string): Promise<Sample> {
  const heapBytes = Number(await (await fetch(`${url}/heap`)).text());
  const sizes = readdirSync(ring).map((name) => statSync(join(ring, name), { throwIfNoEntry: false })?.size ?? 0);
  return {
    'heap MB': heapBytes / 1e6,
    'program MB': memoryOf(program, 'VmRSS'),
    'helper MB': memoryOf(helper, 'VmRSS'),
    'ring MB': sizes.reduce((sum, bytes) => sum + bytes, 0) / 1e6,
    'ring files': sizes.length,
    descriptors: readdirSync(`/proc/${program}/fd`).length,
    'helper descriptors': readdirSync(`/proc/${helper}/fd`).length,
  };
}

function compareThirds(name: keyof Sample, samples: readonly Sample[]): SoakResult {
  const values = samples.map((sample) => sample[name]);
  const [first, second, last] = [0, 1, 2].map((third) => median(values.slice((third * rounds) / 3, ((third + 1) * rounds) / 3))) as [
    number,
    number,
    number,
  ];
  const slope = ((last - second) / (rounds / 3)).toFixed(3);
  return {
    text: `${name}: ${[first, second, last].map((value) => value.toFixed(1)).join(', ')} in the thirds of the day; ${slope} per hour`,
    hasPassed: last - second <= maxGrowth[name],
  };
}
