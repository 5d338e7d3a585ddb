// Measures the CPU time of a command and its child processes.

import { spawnSync } from 'node:child_process';

export interface Cost {
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
}

/** Runs a command and measures it with the shell built-in `times`. @throws Error with the command's stderr if it fails */
export function measure(command: readonly string[], environment: NodeJS.ProcessEnv = {}): Cost {
  const started = performance.now();
  const run = spawnSync('sh', ['-c', '"$@" >/dev/null || exit 9; times', 'sh', ...command], {
    encoding: 'utf8',
    env: { ...process.env, ...environment },
  });
  const wallSeconds = (performance.now() - started) / 1000;
  if (run.status !== 0) throw new Error(`${command.join(' ')} failed: ${run.stderr}`);
  return { cpuSeconds: parseTimes(run.stdout), wallSeconds };
}

/** The CPU seconds of the child processes in the output of `times`. */
export function parseTimes(output: string): number {
  const children = output.trim().split('\n').at(-1)!;
  return [...children.matchAll(/(\d+)m([\d.]+)s/g)].reduce((sum, match) => sum + Number(match[1]) * 60 + Number(match[2]), 0);
}
