// Startup overhead: of `run` for a small TypeScript program; and of `trace-concurrency/register`, until the first line of an empty
// program and until a `node:http` server listens.
//
// Each round measures all variants and subtracts the untraced time of the same round.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { rounds as baseRounds, measurePairs, traced, type Variant } from './pairs.ts';
import { referenceBuild, referenceName, root } from './reference.ts';

const rounds = baseRounds * 2;
const source = `interface Greeting { readonly text: string }
async function greet(): Promise<Greeting> { await null; return { text: 'hello' }; }
console.log((await greet()).text);
`;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  return [...(await measureLauncher()), ...(await measureRegister())];
}

async function measureLauncher(): Promise<readonly BenchmarkResult[]> {
  const reference = referenceBuild();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-startup-'));
  const program = join(folder, 'hello.mts');
  writeFileSync(program, source);
  const alone = { command: [process.execPath, program] };
  const variant = (build: string, isCold: boolean, ...options: readonly string[]): Variant => {
    const cache = mkdtempSync(join(folder, 'cache-'));
    const prepare = (): void => void (isCold && rmSync(cache, { recursive: true, force: true }));
    return traced(build, folder, options, { ...alone, environment: { XDG_CACHE_HOME: cache }, prepare });
  };
  const spawn = `require('node:child_process').spawn(process.execPath, process.argv.slice(1), { stdio: 'inherit' })`;
  const variants = {
    alone,
    spawned: { command: [process.execPath, '--eval', spawn, program] },
    quiet: variant(root, false, '--quiet'),
    oldQuiet: variant(reference, false, '--quiet'),
    report: variant(root, false),
    oldReport: variant(reference, false),
    cold: variant(root, true),
    oldCold: variant(reference, true),
  };
  try {
    // Fills the caches.
    await measurePairs(variants, 1);
    const seconds = await measurePairs(variants, rounds);
    const added = (name: keyof typeof variants): readonly number[] =>
      seconds[name].map((own, round) => (own - seconds.alone[round]) * 1000);
    const result = (name: string, own: keyof typeof variants, old: keyof typeof variants, target?: number): BenchmarkResult => {
      const note = `${referenceName}: ${percentile(added(old), 0.5).toFixed(0)} ms`;
      return createResult(`startup: CPU added by run, ${name}`, 'ms', added(own), { note, ...(target !== undefined && { target }) });
    };
    return [
      createResult(
        'startup: CPU of a small program alone',
        'ms',
        seconds.alone.map((own) => own * 1000),
      ),
      createResult('startup: CPU added by a launcher that only spawns', 'ms', added('spawned')),
      result('quiet', 'quiet', 'oldQuiet', 90),
      result('with the report', 'report', 'oldReport'),
      result('empty cache', 'cold', 'oldCold'),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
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
