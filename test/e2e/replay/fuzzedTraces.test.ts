// Random and damaged traces. `npm run soak -- fuzz` reads many more of them.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { fuzzedTrace } from '../../support/fuzz/fuzzedTrace.ts';
import { LimitedReader } from '../../support/fuzz/limitedReader.ts';
import { seed as runSeed } from '../../support/seed.ts';
import { byEffort } from '../../support/thorough.ts';
import { commandLine } from '../../unit/cli/commandLine.ts';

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

beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-test-'));
  writeFileSync(join(folder, 'app.mjs'), program);
  execFileSync(process.execPath, [commandLine, 'run', '--quiet', '--out', 'a.ctrace', 'app.mjs'], { cwd: folder });
  recorded = readFileSync(join(folder, 'a.ctrace'));
  rmSync(folder, { recursive: true });
});
afterAll(() => reader.close());

it('every reader finishes random and damaged traces, with a result or a clear error', async () => {
  for (const seed of seeds) {
    const problems = await reader.read(fuzzedTrace(seed, [recorded], 20_000));
    expect(problems, `seed ${seed}`).toEqual([]);
  }
});
