// The argument of the commands that control a run from outside: its folder, or the pid of one of its processes.

import { existsSync } from 'node:fs';
import { describeSystemError, HostError } from '../../host/errors.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { findRunOfProcess } from '../../host/runFolder/findRun.ts';
import { findUnpackedRun } from '../../host/runFolder/unpackedRun.ts';
import { readManifest } from '../../host/traces/readRecordedRun.ts';
import type { RunManifest } from '../../model/contract/launch.ts';
import { TraceFormatError } from '../../model/errors.ts';

interface NamedRun {
  readonly folder: string;
  readonly manifest: RunManifest;
}

/** @throws UsageError; HostError INPUT_MISSING if there is no such run; TraceFormatError if its manifest is damaged */
export function runArgument(positionals: readonly string[]): NamedRun {
  const [name, ...more] = positionals;
  if (name === undefined || more.length > 0)
    throw new UsageError(`expected the folder of a run or a process id, found ${more.length > 0 ? positionals.join(' ') : 'nothing'}`);
  const folder = isProcessId(name) ? findRunOfProcess(Number(name), process.cwd()) : folderAt(name);
  if (folder === null)
    throw new HostError(
      'INPUT_MISSING',
      `process ${name}: expected a recorded process of this user, found none; pass the folder of the run instead`,
    );
  return { folder, manifest: inRun(folder, readManifest) };
}

/** A run can also be named by the trace that it has not written yet. */
function folderAt(path: string): string {
  const unpacked = findUnpackedRun(path);
  if (unpacked?.isRunning === false)
    throw new HostError(
      'INPUT_MISSING',
      `${path}: expected a run in progress, found one that has ended; its records are in ${unpacked.folder}`,
    );
  return unpacked?.folder ?? path;
}

export function isProcessId(argument: string): boolean {
  return /^\d{1,9}$/.test(argument) && !existsSync(argument);
}

/** Applies `change` to a run in progress. @throws like {@link runArgument}, also if the run has ended */
export function changeRun(positionals: readonly string[], change: (folder: string, manifest: RunManifest) => void): void {
  const { folder, manifest } = runArgument(positionals);
  if (manifest.ended !== undefined) throw new HostError('INPUT_MISSING', `${folder}: expected a run in progress, found one that has ended`);
  inRun(folder, () => change(folder, manifest));
}

function inRun<T>(folder: string, action: (folder: string) => T): T {
  try {
    return action(folder);
  } catch (error) {
    if (error instanceof TraceFormatError && error.code !== 'TRACE_NOT_A_TRACE')
      throw new TraceFormatError(error.code, `${folder}: ${error.message}`, { cause: error });
    // The folder is deleted when its run ends.
    throw new HostError('INPUT_MISSING', `${folder}: expected the folder of a run in progress: ${describeSystemError(error)}`, {
      cause: error,
    });
  }
}
