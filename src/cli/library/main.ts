// The main export of the package. A recording runs in a process of its own, so that the caller's signals and built-ins stay as they are.

import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { inspect } from 'node:util';
import { type ScriptGuard, startScriptGuard } from '../../host/system/guards.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { fileVersion } from '../../host/traces/tracePath.ts';
import { makeTemporaryFolder, removeOwn } from '../../ownFiles/ownFiles.ts';
import type * as api from './api.ts';
import { LibraryError } from './libraryError.ts';
import { readTrace } from './readTrace.ts';
import { runLauncher } from './runLauncher.ts';

const optionTypes: Readonly<Record<string, string>> = {
  cwd: 'string',
  env: 'object',
  out: 'string',
  variables: 'boolean',
  timeoutMs: 'number',
  signal: 'object',
} satisfies Record<keyof api.RecordOptions, string>;

const maxTimerMs = 2 ** 31 - 1;
const pathsInUse = new Set<string>();

export const openTrace: typeof api.openTrace = async (path) => {
  if (typeof path !== 'string') throw new LibraryError('INVALID_ARGUMENT', `openTrace: expected a path, found ${inspect(path)}`);
  return readTrace(path);
};

export const record: typeof api.record = async (command, options = {}) => {
  checkArguments(command, options);
  options.signal?.throwIfAborted();
  if (options.out !== undefined) return recordTo(resolve(options.cwd ?? '', options.out), command, options);
  const folder = makeTemporaryFolder(tmpdir());
  const guard = startScriptGuard(join(__dirname, 'cleanUp.cjs'), folder);
  try {
    return await recordTo(join(folder, 'run.ctrace'), command, options, guard);
  } finally {
    guard.release();
    removeOwn(folder);
  }
};

function checkArguments(command: unknown, options: unknown): void {
  const isCommand = Array.isArray(command) && Boolean(command[0]) && command.every((word) => typeof word === 'string');
  if (!isCommand) throw new LibraryError('INVALID_ARGUMENT', `record: expected a command such as ['app.ts'], found ${inspect(command)}`);
  if (typeof options !== 'object' || options === null)
    throw new LibraryError('INVALID_ARGUMENT', `record: expected an object of options, found ${inspect(options)}`);
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || typeof value === optionTypes[name]) continue;
    const expected = name in optionTypes ? `the type ${optionTypes[name]}` : `one of ${Object.keys(optionTypes).join(', ')}`;
    throw new LibraryError('INVALID_ARGUMENT', `record: the option ${name} is wrong; expected ${expected}`);
  }
  const { timeoutMs = 1, signal } = options as api.RecordOptions;
  if (signal !== undefined && typeof signal?.throwIfAborted !== 'function')
    throw new LibraryError('INVALID_ARGUMENT', `record: expected an AbortSignal as signal, found ${inspect(signal, { depth: -1 })}`);
  if (!(timeoutMs > 0 && timeoutMs <= maxTimerMs))
    throw new LibraryError('INVALID_ARGUMENT', `record: expected timeoutMs from 1 to ${maxTimerMs}, found ${timeoutMs}`);
}

async function recordTo(path: string, command: readonly string[], options: api.RecordOptions, guard?: ScriptGuard): Promise<api.Recording> {
  if (pathsInUse.has(path)) throw new LibraryError('INVALID_ARGUMENT', `record: another recording is writing ${path}`);
  const before = fileVersion(path);
  pathsInUse.add(path);
  const { isOverdue, ...ending } = await runLauncher(path, command, options, guard)
    .catch((error: Error) => {
      throw new LibraryError('RECORDING_FAILED', `record: ${error.message}; check cwd and env`);
    })
    .finally(() => pathsInUse.delete(path));
  if (fileVersion(path) === before) {
    const reason =
      ending.stderr.trim().split('\n').at(-1) || `nothing was recorded in ${resolve(options.cwd ?? '')}; check cwd and timeoutMs`;
    throw new LibraryError('RECORDING_FAILED', reason);
  }

  const run = readRecordedRun(path);
  // The time can also run out while the trace of a program that has ended is written.
  const wasStopped = run.manifest.ended?.stoppedNs !== undefined;
  return { ...readTrace(path, run), ...ending, timedOut: isOverdue && wasStopped };
}
