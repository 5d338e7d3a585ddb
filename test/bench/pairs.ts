// Measures the CPU time of commands in pairs. Needs Linux and bash.
//
// The two commands of a pair run at the same time on one core, so that they share each change of the machine's speed. That resolves
// about 1 %; one after the other, they differ by 10 %. More than two would inflate all that the tracer budgets per second.

import { execFile } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { parseTimes } from './cpuTime.ts';

export const rounds: number = Number(process.env.BENCH_ROUNDS ?? 5);
const only = process.env.BENCH_ONLY?.split(',') ?? [];

/** The names that BENCH_ONLY lists; if it lists none of them, all but the `optional` ones. */
export function selected<Name extends string>(names: readonly Name[], optional: readonly Name[] = []): readonly Name[] {
  const chosen = names.filter((name) => only.includes(name));
  return chosen.length > 0 ? chosen : names.filter((name) => !optional.includes(name));
}

export interface Variant {
  readonly command: readonly string[];
  readonly environment?: NodeJS.ProcessEnv;
  readonly cwd?: string;
  /** Called before each run, and not measured. */
  readonly prepare?: () => void;
}

let runs = 0;

/** `program` under `trace-concurrency run` of the checkout `build`. Its trace is written to `folder`. */
export function traced(build: string, folder: string, options: readonly string[], program: Variant): Variant {
  const run = [process.execPath, join(build, 'dist/cli.cjs'), 'run', '--out', join(folder, `${runs++}.ctrace`), ...options];
  return { ...program, command: [...run, '--', ...program.command] };
}

async function cpuSecondsOf({ command, environment, cwd }: Variant): Promise<number> {
  const pinned = ['--cpu-list', String(availableParallelism() - 1), 'bash', '-c', '"$@" >/dev/null || exit 9; times', 'bash', ...command];
  const { stdout } = await promisify(execFile)('taskset', pinned, { cwd, env: { ...process.env, ...environment } });
  return parseTimes(stdout);
}

/** The CPU seconds of each variant in each round, with all their processes. Neighbors in `variants` are a pair. */
export async function measurePairs<Name extends string>(
  variants: Readonly<Record<Name, Variant>>,
  count: number = rounds,
): Promise<Readonly<Record<Name, readonly number[]>>> {
  const names = Object.keys(variants) as Name[];
  const seconds = Object.fromEntries(names.map((name) => [name, [] as number[]])) as Record<Name, number[]>;
  for (let round = 0; round < count; round++)
    for (let at = 0; at < names.length; at += 2) {
      const pair = round % 2 === 0 ? names.slice(at, at + 2) : names.slice(at, at + 2).reverse();
      for (const name of pair) variants[name].prepare?.();
      await Promise.all(pair.map(async (name) => seconds[name].push(await cpuSecondsOf(variants[name]))));
    }
  return seconds;
}

/** Round by round. */
export function ratios(dividends: readonly number[], divisors: readonly number[]): readonly number[] {
  return dividends.map((dividend, round) => dividend / divisors[round]);
}

/** The seconds of this checkout, and their ratios to those of the reference, if that was measured too. */
export function resultsInTurns(name: string, [own, others]: readonly (readonly number[])[]): readonly BenchmarkResult[] {
  const result = createResult(name, 's', own);
  return others === undefined ? [result] : [result, createResult(`${name} ÷ reference`, '×', ratios(own, others))];
}
