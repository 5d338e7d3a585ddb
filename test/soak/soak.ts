// Results of soak tests, and measurements of running processes.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');
export const commandLine: string = join(root, 'dist/cli.cjs');
export const workloads: string = join(import.meta.dirname, 'workloads');

export interface SoakResult {
  readonly text: string;
  /** Whether the measured values are within their limits. */
  readonly hasPassed: boolean;
}

export type Soak = () => AsyncGenerator<SoakResult, void>;

export interface FinishedRun {
  readonly stdout: string;
  readonly code: number | null;
  readonly signal: string | null;
  /** Peak memory of the process, without its children, in MB. */
  readonly peakMb: number;
}

/** Runs a command and measures its peak memory. `started` is called with the child process. `env` is added to the environment. */
export async function watchRun(
  command: string,
  args: readonly string[],
  started: (child: ChildProcess) => void = () => {},
  env: Readonly<Record<string, string>> = {},
): Promise<FinishedRun> {
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, ...env } });
  const output: Buffer[] = [];
  child.stdout.on('data', (chunk: Buffer) => output.push(chunk));
  let peakMb = 0;
  const timer = setInterval(() => {
    peakMb = Math.max(peakMb, memoryOf(child.pid!, 'VmHWM'));
  }, 50);
  started(child);
  const [code, signal] = (await once(child, 'close')) as [number | null, string | null];
  clearInterval(timer);
  return { stdout: Buffer.concat(output).toString(), code, signal, peakMb };
}

/** Returns the memory of a process in MB, or 0 if /proc does not have it. */
export function memoryOf(pid: number, field: 'VmHWM' | 'VmRSS'): number {
  try {
    return Number(new RegExp(`${field}:\\s+(\\d+) kB`).exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024;
  } catch {
    return 0;
  }
}

export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
}

/** Runs a check that throws if it fails. It may return a text to add to its name. */
export async function attempt(name: string, check: () => Promise<unknown>): Promise<SoakResult> {
  try {
    return { text: [name, await check()].filter(Boolean).join(': '), hasPassed: true };
  } catch (error) {
    return { text: `${name}: ${String(error)}`, hasPassed: false };
  }
}
