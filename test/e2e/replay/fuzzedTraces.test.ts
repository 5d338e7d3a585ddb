// Random and damaged traces. `npm run soak -- fuzz` reads many more of them.

import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { fuzzedTrace } from '../../support/fuzz/fuzzedTrace.ts';
import { LimitedReader } from '../../support/fuzz/limitedReader.ts';
import { seed as runSeed } from '../../support/seed.ts';
import { byEffort } from '../../support/thorough.ts';
import { recordSource } from '../support/record.ts';

const program = `
import { Worker } from 'node:worker_threads';
const worker = new Worker('const { parentPort } = require("node:worker_threads"); parentPort.once("message", (value) => parentPort.postMessage(value))', { eval: true });
async function step(value) { await null; return value; }
await Promise.all([step(1), step(2), new Promise((resolve) => setTimeout(resolve, 5))]);
worker.postMessage('hello');
await new Promise((resolve) => worker.once('message', resolve));
`;
const seeds = Array.from({ length: byEffort(2, 36) }, (_, index) => runSeed + index);
const reader = new LimitedReader({ cpuMs: 10_000, mb: 1500 });
let recorded: Uint8Array;

import { traceBytes } from '../../support/fuzz/traceBytes.ts';
import { end, thread } from './rawThreads.ts';

beforeAll(async () => {
  recorded = readFileSync((await recordSource('app.mjs', program)).trace);
});
afterAll(() => reader.close());

it('every reader finishes random and damaged traces, with a result or a clear error', async () => {
  for (const seed of seeds) {
    const problems = await reader.read(fuzzedTrace(seed, [recorded], 20_000));
    expect(problems, `seed ${seed}`).toEqual([]);
  }
});

it('every reader finishes a trace with kinds that only a newer release knows', async () => {
  const unknown = thread({}, [['mark', 1, 200, 'a'], ['span', 1, 99, 1, 1, 'a'], ['endpoint', 99, 'a'], ['write', 1, 1, 0, 5], end]);
  expect(await reader.read(traceBytes([unknown]))).toEqual([]);
});
