// The stored runs of the tests in test/unit/recorded. `npm run record` runs those tests on fresh recordings, and keeps them if they pass.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect } from 'vitest';
import { readProgramOrCluster } from '../../src/cli/arguments/readProgram.ts';
import { runTraced } from '../../src/host/launch/runTraced.ts';
import { parseOptions } from '../../src/host/options/parseOptions.ts';
import { readRecordingOptions, recordingKinds } from '../../src/host/options/readRecording.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import type { Thresholds } from '../../src/model/contract/launch.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { programs, rejectTracerFailures } from '../e2e/support/runs.ts';
import { requestIn, storedRunsFolder, withStoredPaths } from './recordingProject.ts';
import { storedProject } from './storedRuleTraces.ts';

/** Where the files of a run are, according to its trace. */
export const storedCwd = `${storedProject}/run`;

/** Only `npm run record` sets it. */
const project = process.env.TEST_RECORDING_PROJECT;

interface StoredRun {
  readonly files: Readonly<Record<string, string>>;
  /** As for `trace-concurrency run`, but only with the options for recording, and `--start`. */
  readonly args: readonly string[];
  readonly thresholds?: Partial<Thresholds>;
  /** The name of the folder that has the files, instead of `run`. */
  readonly folder?: string;
  readonly env?: NodeJS.ProcessEnv;
  /** Called only for a fresh recording. Starts what the program talks to, and returns further environment variables. */
  readonly prepare?: (cwd: string) => Promise<NodeJS.ProcessEnv>;
}

/** Reads files of a folder in test/programs. */
export function programFiles(folder: string, ...names: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(programs, folder, name), 'utf8')]));
}

/** Returns the path of the trace. Its name is a hash of the run, so a changed run has no trace until it is recorded again. */
export async function storedRun(run: StoredRun): Promise<string> {
  const test = basename(expect.getState().testPath!, '.test.ts');
  const name = `${createHash('sha256').update(JSON.stringify(run)).digest('hex').slice(0, 8)}.ctrace`;
  const path = join(project === undefined ? storedRunsFolder : join(project, 'fresh'), test, name);
  if (existsSync(path)) return path;
  if (project === undefined) throw new Error(`This run is new or has changed. Record it with: npm run record -- recorded/${test}`);
  write(path, withStoredPaths(await recordIn(project, run), project));
  return path;
}

export async function traceOfRun(run: StoredRun): Promise<Trace> {
  return loadTrace(await storedRun(run)).trace;
}

function write(path: string, content: string | Buffer): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

async function recordIn(top: string, { folder = 'run', files, args, thresholds, env, prepare }: StoredRun): Promise<string> {
  const [cwd, out] = [join(top, folder), join(top, 'run.ctrace')];
  rmSync(cwd, { recursive: true, force: true });
  mkdirSync(cwd);
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) write(join(cwd, name), text);
  const parsed = parseOptions(args, { ...recordingKinds, start: 'list' }, true);
  const request = requestIn(top, cwd);
  const { failure } = await runTraced({
    ...readProgramOrCluster(parsed),
    ...readRecordingOptions(parsed),
    ...request,
    ...(thresholds && { thresholds }),
    environment: { ...request.environment, ...env, ...(await prepare?.(cwd)) },
    takesHeapSnapshot: false,
    cwd,
    out,
    onOutput() {},
  });
  if (failure !== null) throw new Error(failure);
  rejectTracerFailures(out);
  return out;
}
