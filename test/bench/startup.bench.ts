// Startup overhead for a small TypeScript program: wall time with warm and cold caches, and the part of the launcher; and
// of `trace-concurrency/register`, until the first line of an empty program and until a `node:http` server listens.
//
// Each round measures all variants and subtracts the untraced time of the same round.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { measure } from './cpuTime.ts';

const root = join(import.meta.dirname, '../..');
const commandLine = join(root, 'dist/cli.cjs');
const rounds = Number(process.env.BENCH_ROUNDS ?? 5) * 4;
const source = `interface Greeting { readonly text: string }
async function greet(): Promise<Greeting> { await null; return { text: 'hello' }; }
console.log((await greet()).text);
`;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  return [...measureLauncher(), ...(await measureRegister())];
}

function measureLauncher(): readonly BenchmarkResult[] {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-startup-'));
  const program = join(folder, 'hello.ts');
  writeFileSync(program, source);
  const warm = join(folder, 'warm');
  const run = [process.execPath, commandLine, 'run', '--quiet', '--out', join(folder, 'run.ctrace'), program];
  const millisecondsOf = (command: readonly string[], cache: string): number =>
    measure(command, { XDG_CACHE_HOME: cache }).wallSeconds * 1000;
  const added: Record<'warm' | 'cold' | 'launcher', number[]> = { warm: [], cold: [], launcher: [] };
  try {
    millisecondsOf(run, warm);
    for (let round = 0; round < rounds; round++) {
      const cold = join(folder, `cold${round}`);
      mkdirSync(cold);
      const untraced = millisecondsOf([process.execPath, program], warm);
      added.warm.push(millisecondsOf(run, warm) - untraced);
      added.cold.push(millisecondsOf(run, cold) - untraced);
      added.launcher.push(millisecondsOf([process.execPath, commandLine, '--version'], warm));
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return [
    createResult('startup: added to a small program, warm caches', 'ms', added.warm, { target: 25 }),
    createResult('startup: added to a small program, cold caches', 'ms', added.cold, { target: 90 }),
    createResult('startup: launcher process', 'ms', added.launcher),
  ];
}

/** Prints the milliseconds of wall time and of CPU time that this process has used. */
const report = `const { user, system } = process.cpuUsage();
require('node:fs').writeSync(1, JSON.stringify([process.uptime() * 1000, (user + system) / 1000]));`;
const server = `require('node:http').createServer().listen(0, '127.0.0.1', function () { ${report} this.close(); });`;
/** The server needs some of the tracer's built-in modules anyway. A new container starts with cold caches. */
const registered = [
  { name: 'empty program', text: report, isCold: false },
  { name: 'HTTP server', text: server, isCold: false },
  { name: 'HTTP server, cold caches', text: server, isCold: true },
];
/** The helper process ends after the program, and must not disturb the next round. */
const helperMs = 400;

async function measureRegister(): Promise<readonly BenchmarkResult[]> {
  const cwd = mkdtempSync(join(tmpdir(), 'trace-concurrency-startup-'));
  const env = { ...process.env, XDG_CACHE_HOME: cwd };
  const start = (...args: readonly string[]): readonly [wallMs: number, cpuMs: number] =>
    JSON.parse(execFileSync(process.execPath, [...args, 'program.cjs'], { cwd, env, encoding: 'utf8' }));
  const results: BenchmarkResult[] = [];
  try {
    for (const { name, text, isCold } of registered) {
      writeFileSync(join(cwd, 'program.cjs'), text);
      const added: Record<'wall' | 'CPU', number[]> = { wall: [], CPU: [] };
      for (let round = 0; round <= rounds; round++) {
        if (isCold) rmSync(join(cwd, 'trace-concurrency'), { recursive: true });
        const [untraced, traced] = [start(), start('--require', join(root, 'dist/register.cjs'))];
        added.wall.push(traced[0] - untraced[0]);
        added.CPU.push(traced[1] - untraced[1]);
        await sleep(helperMs);
      }
      // The first round fills the caches.
      for (const [time, values] of Object.entries(added))
        results.push(createResult(`startup: added by register, ${name}, ${time}`, 'ms', values.slice(1), isCold ? {} : { target: 20 }));
    }
  } finally {
    rmSync(cwd, { recursive: true });
  }
  return results;
}
