// Runs the built command line as a real process in a temporary folder.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/** Output of `npm run build`, or another build named by this variable. */
const dist = process.env.TRACE_CONCURRENCY_DIST ?? join(import.meta.dirname, '../../../dist');
export const commandLine: string = join(dist, 'cli.cjs');

export interface ProcessResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** Creates a temporary folder with these files. It is deleted after the test. */
export function makeFolder(files: Readonly<Record<string, string | Uint8Array>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return folder;
}

export interface Running {
  readonly child: ChildProcess;
  /** Resolves with all of stdout so far, once stdout contains `text` and the rest of its line. */
  output(text: string): Promise<string>;
  readonly ended: Promise<ProcessResult>;
}

/** Starts a command in `cwd` and collects its output. Kills it if it is still running when the test ends. */
export function start(cwd: string, command: string, args: readonly string[], env: NodeJS.ProcessEnv = process.env): Running {
  const child = spawn(command, args, { cwd, env });
  onTestFinished(() => void child.kill('SIGKILL'));
  let stdout = '';
  let stderr = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text;
  });
  const ended = once(child, 'close').then(([code, signal]) => ({ stdout, stderr, code, signal }) as ProcessResult);
  const output = async (text: string): Promise<string> => {
    while (!stdout.includes('\n', stdout.indexOf(text) + 1) || !stdout.includes(text)) await once(child.stdout, 'data');
    return stdout;
  };
  return { child, output, ended };
}

/** Runs Node without the tracer until it exits. */
export function runNode(cwd: string, ...args: readonly string[]): Promise<ProcessResult> {
  return start(cwd, process.execPath, args).ended;
}

/** Runs the command line until it exits. */
export function runCli(cwd: string, ...args: readonly string[]): Promise<ProcessResult> {
  return start(cwd, process.execPath, [commandLine, ...args]).ended;
}

export function startCli(cwd: string, ...args: readonly string[]): Running {
  return start(cwd, process.execPath, [commandLine, ...args]);
}

/** Names of the traces and run folders in `.trace-concurrency`, sorted. */
export function traces(cwd: string): readonly string[] {
  return readdirSync(join(cwd, '.trace-concurrency'))
    .filter((name) => name !== '.gitignore')
    .sort();
}
