// Runs programs untraced and with the command line, and exports their traces.

import { type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';

export const root: string = join(import.meta.dirname, '../../..');
export const programs: string = join(root, 'test/programs');
export const commandLine: string = join(root, 'dist/cli.cjs');

export interface Ending {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface TracedEnding extends Ending {
  /** Path of the `.ctrace`. */
  readonly trace: string;
}

/** Creates an empty folder outside the repository. */
export function makeFolder(): string {
  return mkdtempSync(join(tmpdir(), 'trace-concurrency-test-'));
}

/** Runs a command and collects its output. */
export async function run(
  command: string,
  args: readonly string[],
  options: SpawnOptions & { readonly input?: string } = {},
): Promise<Ending> {
  const child = spawn(command, args, { cwd: programs, ...options, stdio: ['pipe', 'pipe', 'pipe'] });
  const stdout: Buffer[] = [];
  const stderr: Buffer[] = [];
  child.stdout?.on('data', (chunk: Buffer) => stdout.push(chunk));
  child.stderr?.on('data', (chunk: Buffer) => stderr.push(chunk));
  // The program may end without reading its input.
  child.stdin?.on('error', () => {}).end(options.input ?? '');
  const [code, signal] = (await once(child, 'close')) as [number | null, NodeJS.Signals | null];
  return { stdout: Buffer.concat(stdout).toString(), stderr: Buffer.concat(stderr).toString(), code, signal };
}

/** Runs a program with the command line. `--quiet` keeps the tracer's own messages out of stderr. */
export async function runTraced(
  cliArguments: readonly string[],
  options: SpawnOptions & { readonly node: string; readonly input?: string },
): Promise<TracedEnding> {
  const trace = join(makeFolder(), 'run.ctrace');
  const { node, ...rest } = options;
  const ending = await run(process.execPath, [commandLine, 'run', '--quiet', '--out', trace, '--node', node, ...cliArguments], rest);
  rejectTracerFailures(trace);
  return { ...ending, trace };
}

/** An error within the tracer fails the test, although it has not harmed the program. */
export function rejectTracerFailures(trace) {
  const bytes = existsSync(trace) ? readFileSync(trace) : Buffer.alloc(0);
  if (bytes.includes(' failed in this thread: ')) throw new Error(loadTrace(trace).trace.header.gaps.join('\n'));
}

/** A line of the NDJSON export. */
export type Line = Readonly<Record<string, unknown>> & { readonly type: string };

/** Exports a trace as NDJSON and parses it. In this process, because starting another one for each test would take minutes. */
export function exportLines(trace: string): readonly Line[] {
  return Array.from(exportNdjson(loadTrace(trace).trace), (line) => JSON.parse(line) as Line);
}

/** Like {@link exportLines}, but only the lines of these types. Parsing the others can take longer than recording a large trace. */
export function exportLinesOf(trace: string, ...types: readonly string[]): readonly Line[] {
  const wanted = new RegExp(`^\\{"type":"(${types.join('|')})"`);
  const unseen = new Set(types);
  const lines: Line[] = [];
  for (const line of exportNdjson(loadTrace(trace).trace)) {
    const type = wanted.exec(line)?.[1];
    // The export has all lines of one type together.
    if (type === undefined && unseen.size === 0) break;
    if (type === undefined) continue;
    unseen.delete(type);
    lines.push(JSON.parse(line) as Line);
  }
  return lines;
}
