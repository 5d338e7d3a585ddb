// The main export of the package. A recording runs in a process of its own, so that the caller's signals and built-ins stay as they are.

import { execFile } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { inspect } from 'node:util';
import { runnerVariables } from '../../host/system/environment.ts';
import { fileVersion } from '../../host/traces/tracePath.ts';
import { makeTemporaryFolder, removeOwn } from '../../ownFiles/ownFiles.ts';
import { installationIn } from '../installation.ts';
import type * as api from './api.ts';
import { LibraryError } from './libraryError.ts';
import { readTrace } from './readTrace.ts';

const optionTypes: Readonly<Record<string, string>> = {
  cwd: 'string',
  env: 'object',
  out: 'string',
  variables: 'boolean',
  timeoutMs: 'number',
} satisfies Record<keyof api.RecordOptions, string>;

const maxTimerMs = 2 ** 31 - 1;
const pathsInUse = new Set<string>();

export const openTrace: typeof api.openTrace = async (path) => {
  if (typeof path !== 'string') throw new LibraryError('INVALID_ARGUMENT', `openTrace: expected a path, found ${inspect(path)}`);
  return readTrace(path);
};

export const record: typeof api.record = async (command, options = {}) => {
  checkArguments(command, options);
  if (options.out !== undefined) return recordTo(resolve(options.cwd ?? '', options.out), command, options);
  const folder = makeTemporaryFolder(tmpdir());
  try {
    return await recordTo(join(folder, 'run.ctrace'), command, options);
  } finally {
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
  const { timeoutMs = 1 } = options as api.RecordOptions;
  if (!(timeoutMs > 0 && timeoutMs <= maxTimerMs))
    throw new LibraryError('INVALID_ARGUMENT', `record: expected timeoutMs from 1 to ${maxTimerMs}, found ${timeoutMs}`);
}

async function recordTo(path: string, command: readonly string[], options: api.RecordOptions): Promise<api.Recording> {
  if (pathsInUse.has(path)) throw new LibraryError('INVALID_ARGUMENT', `record: another recording is writing ${path}`);
  const before = fileVersion(path);
  pathsInUse.add(path);
  const ending = await runCommandLine(
    ['run', '--quiet', '--level=full', `--out=${path}`, ...(options.variables ? ['--variables'] : []), ...command],
    options,
  )
    .catch((error: Error) => {
      throw new LibraryError('RECORDING_FAILED', `record: ${error.message}; check cwd and env`);
    })
    .finally(() => pathsInUse.delete(path));
  if (fileVersion(path) !== before) return { ...readTrace(path), ...ending };
  const reason =
    ending.stderr.trim().split('\n').at(-1) || `nothing was recorded in ${resolve(options.cwd ?? '')}; check cwd and timeoutMs`;
  throw new LibraryError('RECORDING_FAILED', reason);
}

async function runCommandLine(
  args: readonly string[],
  { cwd, env: given = process.env, timeoutMs }: api.RecordOptions,
): Promise<Omit<api.Recording, keyof api.Trace>> {
  const { commandLine } = installationIn(__dirname);
  const env = Object.fromEntries(Object.entries(given).filter(([name]) => !runnerVariables.test(name)));
  return new Promise((done) => {
    const child = execFile(process.execPath, [commandLine, ...args], { cwd, env, maxBuffer: Infinity }, (_error, stdout, stderr) => {
      clearTimeout(timer);
      done({ exitCode: child.exitCode, stdout, stderr });
    });
    // The option `timeout` would close the streams before the program has ended.
    const timer = timeoutMs === undefined ? undefined : setTimeout(() => child.kill(), timeoutMs).unref();
    child.stdin?.end();
  });
}
