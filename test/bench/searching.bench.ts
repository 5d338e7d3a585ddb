// How long a user waits for `explore`, divided by the wait with the reference build. The two builds take turns, with one job each.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ExplorationReport } from '../../src/model/schedule/report.ts';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { ratios, selected } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';

const files = {
  'package.json': '{"type":"module"}',
  'seats.ts': `import { setImmediate, setTimeout } from 'node:timers/promises';
export const hall: { booked: number } = { booked: 0 };
export async function book(seats: number, afterMs: number): Promise<void> {
  await setTimeout(afterMs);
  const { booked } = hall;
  await setImmediate();
  hall.booked = booked + seats;
}`,
  'main.ts': `import { readFile } from 'node:fs/promises';
import { book, hall } from './seats.ts';
const { type }: { type: string } = JSON.parse(await readFile('package.json', 'utf8'));
await Promise.all([1, 2, 3, 4].map((seats) => book(seats, seats)));
console.log(type, hall.booked);`,
  'sound.test.ts': `import { expect, it } from 'vitest';
import { book, hall } from './seats.ts';
it('never overbooks', async () => {
  await Promise.all([1, 2, 3, 4].map((seats) => book(seats, seats)));
  expect(hall.booked).toBeLessThanOrEqual(10);
});`,
  'flaky.test.ts': `import { expect, it } from 'vitest';
import { book, hall } from './seats.ts';
it('counts all seats', async () => {
  await Promise.all([book(1, 2), book(2, 30)]);
  expect(hall.booked).toBe(3);
});`,
};

const vitest = ['--', process.execPath, 'node_modules/vitest/vitest.mjs', 'run'];
const waits = {
  program: { name: '20 schedules of a TypeScript program', args: ['--runs=20', 'main.ts'], rounds: 5, target: 0.75 },
  test: { name: '20 schedules of a Vitest test', args: ['--runs=20', ...vitest, 'sound'], rounds: 3, target: 0.6 },
  cause: { name: 'a flaky Vitest test, until its cause', args: [...vitest, 'flaky'], rounds: 1, target: 0.6 },
};
type Wait = keyof typeof waits;

function secondsOf(wait: Wait, build: string, cwd: string): number {
  const args = [join(build, 'dist/cli.cjs'), 'explore', '--json', '--no-timeline', '--jobs=1', ...waits[wait].args];
  const startMs = performance.now();
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  const seconds = (performance.now() - startMs) / 1000;

  const report = JSON.parse(stdout || '{}') as ExplorationReport;
  const hasCause = report.kind === 'failure' && report.failure.story.order !== null;
  const isComplete = wait === 'cause' ? hasCause : report.kind === 'noFailure' && report.runs === 20;
  if (!isComplete) throw new Error(`The search of ${build} has not measured ${waits[wait].name}: ${stdout}${stderr}`);
  return seconds;
}

function compare(wait: Wait, reference: string, cwd: string): BenchmarkResult {
  const { name, rounds, target } = waits[wait];
  const [now, before] = [root, reference].map((build) => ({ build, seconds: [] as number[] }));
  for (let round = 0; round < Number(process.env.BENCH_ROUNDS ?? rounds); round++)
    for (const { build, seconds } of round % 2 === 0 ? [now, before] : [before, now]) seconds.push(secondsOf(wait, build, cwd));
  const note = [now, before].map(({ seconds }) => `${percentile(seconds, 0.5).toFixed(1)} s`).join(' instead of ');
  return createResult(`searching: ${name}`, '×', ratios(now.seconds, before.seconds), { target, note });
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const reference = referenceBuild();
  const cwd = mkdtempSync(join(tmpdir(), 'trace-concurrency-searching-'));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    mkdirSync(join(cwd, 'node_modules'));
    symlinkSync(join(root, 'node_modules/vitest'), join(cwd, 'node_modules/vitest'));
    return selected(Object.keys(waits) as Wait[]).map((wait) => compare(wait, reference, cwd));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
