// What the user waits for after the last line of a program: the wall time until `run` has packed the trace, printed its report and exited.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { rounds, selected } from './pairs.ts';
import { referenceBuild, referenceName, root } from './reference.ts';
import { makeMix } from './workloads/makeMix.ts';

const awaits = join(import.meta.dirname, 'workloads/await.mjs');
const noteExit = `process.on('exit', () => require('node:fs').writeFileSync('exit', String(Date.now())));`;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const cwd = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  writeFileSync(join(cwd, 'noteExit.cjs'), noteExit);
  const programs = {
    mix: { args: [makeMix(cwd), '850000'], awaitRounds: 0, target: 500 },
    long: { args: [awaits], awaitRounds: 3e6, target: 2000 },
    longest: { args: [awaits], awaitRounds: 25e6, target: 2000 },
  };
  const waitedMs = (build: string, { args, awaitRounds }: (typeof programs)['mix']): number => {
    rmSync(join(cwd, 'run.ctrace'), { force: true });
    const run = [
      join(build, 'dist/cli.cjs'),
      'run',
      '--level',
      'full',
      '--out',
      'run.ctrace',
      '--',
      process.execPath,
      '--require',
      './noteExit.cjs',
      ...args,
    ];
    const { status, stderr } = spawnSync(process.execPath, run, { cwd, env: { ...process.env, ROUNDS: String(awaitRounds) } });
    if (status !== 0) throw new Error(String(stderr));
    return Date.now() - Number(readFileSync(join(cwd, 'exit'), 'utf8'));
  };
  try {
    return selected(['mix', 'long', 'longest'] as const).map((name) => {
      const { target } = programs[name];
      const pairs = Array.from({ length: rounds }, () => [referenceBuild(), root].map((build) => waitedMs(build, programs[name])));
      const [old, own] = [0, 1].map((at) => pairs.map((pair) => pair[at]));
      const size = `${(statSync(join(cwd, 'run.ctrace')).size / 1e6).toFixed(0)} MB`;
      const note = `${referenceName}: ${percentile(old, 0.5)} ms`;
      return createResult(`ending: until the shell returns, ${name}, ${size}`, 'ms', own, { target, note });
    });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
