// Reads thousands of random and damaged traces. Every reader must end in a short time, with a result or a clear error.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fuzzedTrace } from '../../support/fuzz/fuzzedTrace.ts';
import { LimitedReader } from '../../support/fuzz/limitedReader.ts';
import { commandLine, type SoakResult, watchRun } from '../soak.ts';

const seconds = Number(process.env.SOAK_SECONDS ?? 300);
const firstSeed = Number(process.env.SOAK_SEED ?? Math.floor(Math.random() * 1e9));
const maxBytes = 100_000;
const programs = ['wakers.ts', 'synchronization/waits.ts', 'transports/tree.mjs', 'transports/http.mjs', 'transports/unixMany.mjs'];

async function record(program: string, trace: string): Promise<Uint8Array> {
  const path = join(import.meta.dirname, '../../programs', program);
  await watchRun(process.execPath, [commandLine, 'run', '--quiet', '--out', trace, path]);
  return readFileSync(trace);
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  const reader = new LimitedReader({ cpuMs: 10_000, mb: 1500 });
  try {
    const recorded: Uint8Array[] = [];
    for (const program of programs) recorded.push(await record(program, join(folder, 'run.ctrace')));
    const endMs = performance.now() + seconds * 1000;
    let seed = firstSeed;
    for (; performance.now() < endMs; seed++) {
      const problems = await reader.read(fuzzedTrace(seed, recorded, maxBytes));
      for (const problem of problems) yield { text: `SOAK_SEED=${seed}: ${problem}`, hasPassed: false };
    }
    yield { text: `${seed - firstSeed} traces, from seed ${firstSeed} on`, hasPassed: true };
  } finally {
    await reader.close();
    rmSync(folder, { recursive: true, force: true });
  }
}
