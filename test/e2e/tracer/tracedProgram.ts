// Runs small programs with the built tracer, and reads their records.

import { spawn } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { it } from 'vitest';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { type LaunchContract, launchVariable, noLimits } from '../../../src/model/contract/launch.ts';
import type { LevelOption } from '../../../src/model/contract/levels.ts';
import { testManifest } from '../../support/recordStream.ts';
import { type Line, readLines } from '../../unit/tracer/recordLines.ts';
import { inTurn, lazily, separator, splitOutput } from '../support/inTurn.ts';
import { root } from '../support/runs.ts';

interface Segment {
  readonly file: string;
  readonly lines: readonly Line[];
}

export interface TracedRun {
  readonly code: number | null;
  readonly signal: string | null;
  readonly stdout: string;
  readonly stderr: string;
  /** In the order in which their threads started. */
  readonly segments: readonly Segment[];
}

export interface TracedOptions {
  readonly level?: LevelOption;
  readonly file?: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly contract?: Partial<LaunchContract>;
  /** Runs the program with its own copy of the tracer, which it may delete. */
  readonly copiesTracer?: boolean;
}

const built = mkdtempSync(join(tmpdir(), 'tracer-preload-'));
const preload = join(built, 'preload.cjs');
/** Shared by the runs, so that only the first one compiles the tracer. */
const cache = mkdtempSync(join(tmpdir(), 'tracer-cache-'));
for (const folder of [built, cache]) process.once('exit', () => rmSync(folder, { recursive: true, force: true }));

/** Copies the built preload script and the files that it loads, without the native addon. */
function copyPreload(): string {
  if (!existsSync(preload))
    for (const name of ['preload.cjs', 'tracer.cjs', 'transform.cjs', 'resolve.cjs']) cpSync(join(root, 'dist', name), join(built, name));
  return preload;
}

export interface Runs {
  /** Runs `source` without the tracer. It is a CommonJS program, unless `file` has another extension. */
  runPlain(source: string, options?: TracedOptions): Promise<TracedRun>;
  runTraced(source: string, options?: TracedOptions): Promise<TracedRun>;
}

/** Runs programs with the Node executable at this path. */
export function runsUnder(node: string): Runs {
  return {
    runPlain: (source, options = {}) => run(node, source, options, undefined),
    runTraced: (source, options = {}) => run(node, source, options, copyPreload()),
  };
}

type Check = (traced: TracedRun, runPlain: () => Promise<TracedRun>) => unknown;

/**
 * Returns a function that defines a test of a program. All its programs run in one process, so none may end it. Each test gets its own
 * part of the output and the records. A source that starts with `import` is an ES module.
 */
export function testsInTurn(node: string, options: TracedOptions = {}): (title: string, source: string, check: Check) => void {
  const sources: string[] = [];
  const runAll = async (preloadFile?: string) => splitRun(await run(node, sources, options, preloadFile), sources.length);
  const [plain, traced] = [lazily(runAll), lazily(() => runAll(copyPreload()))];
  return (title, source, check) => {
    const at = sources.push(source) - 1;
    it(title, async () => void (await check((await traced())[at], async () => (await plain())[at])));
  };
}

function splitRun(whole: TracedRun, count: number): readonly TracedRun[] {
  const [main = { file: '', lines: [] }, ...others] = whole.segments;
  const separators = main.lines.flatMap(({ name, fields }, at) => (name === 'mark' && fields[1] === separator ? at : []));
  return splitOutput(whole, count).map((output, turn) => {
    // There is a separator for each stream.
    const [from, to] = [separators[2 * turn + 1], separators[2 * turn + 2]];
    const [fromNs, toNs] = [main.lines[from]?.timeNs, main.lines[to]?.timeNs ?? Infinity];
    const startNs = ({ lines }: Segment) => lines.find(({ timeNs }) => timeNs > 0).timeNs;
    const started = others.filter((segment) => fromNs <= startNs(segment) && startNs(segment) < toNs);
    return { ...whole, ...output, segments: [{ ...main, lines: main.lines.slice(from + 1, to) }, ...started] };
  });
}

function writeProgram(folder: string, source: string, file = /^\s*import /.test(source) ? 'program.mjs' : 'program.cjs'): string {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, file), source);
  return join(folder, file);
}

async function run(
  node: string,
  source: string | readonly string[],
  options: TracedOptions,
  sharedPreload: string | undefined,
): Promise<TracedRun> {
  const folder = mkdtempSync(join(tmpdir(), 'tracer-run-'));
  const copiesTracer = sharedPreload !== undefined && options.copiesTracer === true;
  const preloadFile = copiesTracer ? join(folder, 'tracer/preload.cjs') : sharedPreload;
  try {
    if (copiesTracer) cpSync(built, join(folder, 'tracer'), { recursive: true });
    const program =
      typeof source === 'string'
        ? [writeProgram(folder, source, options.file)]
        : [inTurn, ...source.map((each, at) => writeProgram(join(folder, `${at}`), each))];
    writeManifest(folder, testManifest);
    const environment: NodeJS.ProcessEnv = { ...process.env, ...options.env };
    if (preloadFile !== undefined) {
      const contract: LaunchContract = {
        runId: testManifest.runId,
        folder,
        preload: preloadFile,
        cache: copiesTracer ? folder : cache,
        origin: process.hrtime.bigint().toString(),
        level: options.level ?? 'full',
        nodeOptions: environment.NODE_OPTIONS ?? null,
        recordsOutput: true,
        writeMode: 'buffered',
        limits: noLimits,
        ...options.contract,
      };
      environment[launchVariable] = JSON.stringify(contract);
      environment.NODE_OPTIONS = `${environment.NODE_OPTIONS ?? ''} --require=${JSON.stringify(preloadFile)}`.trim();
    }
    const result = await runToEnd(node, [...program, ...(options.args ?? [])], environment, folder);
    return { ...result, segments: readSegments(folder) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function runToEnd(node: string, args: readonly string[], env: NodeJS.ProcessEnv, cwd: string): Promise<Omit<TracedRun, 'segments'>> {
  return new Promise((done, failed) => {
    const child = spawn(node, args, { env, cwd, stdio: ['ignore', 'pipe', 'pipe'] });
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (chunk: Buffer) => {
      stdout += chunk.toString();
    });
    child.stderr.on('data', (chunk: Buffer) => {
      stderr += chunk.toString();
    });
    child.on('error', failed);
    child.on('close', (code, signal) => done({ code, signal, stdout, stderr }));
  });
}

function readSegments(folder: string): Segment[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.segment'))
    .sort((a, b) => Number(a.split('-')[1]) - Number(b.split('-')[1]))
    .map((file) => ({ file, lines: readLines(readFileSync(join(folder, file))) }));
}
