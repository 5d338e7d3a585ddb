// Saves a trace from the folder of a run on demand: of a running program, or of one that was killed with its launcher.

import { lstatSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { RunManifest } from '../../model/contract/launch.ts';
import { describeSystemError, HostError } from '../errors.ts';
import { findExit } from '../launch/adoptRun.ts';
import { readEndlessStalls } from '../runFolder/present.ts';
import { lastWriteNs, runTimeNs } from '../runFolder/runFolder.ts';
import { liveWriters } from '../runFolder/writers.ts';
import { readManifest } from '../traces/readRecordedRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { isBeating } from './heartbeat.ts';
import { removeUnfinished, savedTracePath } from './savedTraces.ts';
import { describeSnapshot, saveSnapshot } from './saveSnapshot.ts';

/** Leaves the folder as it is. @returns the path of the trace. @throws HostError OUTPUT_UNWRITABLE */
export function saveRun(path: string, out: string | undefined): string {
  const folder = lstatSync(resolve(path)).isSymbolicLink() ? realpathSync(path) : resolve(path);
  const file = resolve(out ?? savedTracePath(folder, 'command', new Date()));
  try {
    const saved = inFolder(folder, () => {
      const manifest = describeNow('.', readManifest('.'));
      if (out !== undefined) return saveSnapshot('.', manifest, file, { replaces: true });
      valueOrNull(() => removeUnfinished('..'));
      return saveSnapshot('.', manifest, join('..', basename(file)), {});
    });
    return join(dirname(file), basename(saved));
  } catch (error) {
    throw new HostError('OUTPUT_UNWRITABLE', `${out ?? file}: cannot be written: ${describeSystemError(error)}`, { cause: error });
  }
}

/**
 * Root may save the run of another user, who can replace any folder of its path by a link meanwhile. Relative paths don't follow those, so
 * the trace is written next to a folder that really has a run.
 */
function inFolder<Result>(folder: string, action: () => Result): Result {
  const before = process.cwd();
  process.chdir(folder);
  try {
    return action();
  } finally {
    valueOrNull(() => process.chdir(before));
  }
}

function describeNow(folder: string, manifest: RunManifest): RunManifest {
  if (manifest.ended !== undefined) return manifest;
  const runsHere = liveWriters(folder).length > 0;
  if (runsHere || isBeating(folder)) {
    // Another machine has another clock.
    const atNs = runsHere ? runTimeNs(manifest) : lastWriteNs(folder, manifest);
    return describeSnapshot(folder, manifest, { kind: 'command', atNs, durationNs: 0, detail: '' }, atNs);
  }
  if (manifest.adopted === undefined) return manifest;
  const endlessStalls = readEndlessStalls(folder, []);
  return { ...manifest, ended: findExit(folder, manifest, manifest.adopted.pid), ...(endlessStalls.length === 0 ? {} : { endlessStalls }) };
}
