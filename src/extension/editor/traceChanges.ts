// Notices when the files of an unreadable trace change, so that reading it again may succeed.

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { manifestFileName } from '../../model/contract/launch.ts';

/** It polls, because the folder of the trace may not exist, or may be outside the workspace. */
const pollMs = 500;

/** Differs when the trace or the manifest of its run has appeared, has been written, or has other permissions. */
export function versionOfTrace(file: string): string {
  const stats = [file, join(runFolderOf(file), manifestFileName)].map((path) => valueOrNull(() => statSync(path)));
  return stats.map((each) => each && `${each.size} ${each.ctimeMs}`).join();
}

/** Calls `onChange` once. Returns a function that stops watching. */
export function watchTrace(file: string, version: string, onChange: () => void): () => void {
  const timer = setInterval(() => {
    if (versionOfTrace(file) === version) return;
    clearInterval(timer);
    onChange();
  }, pollMs).unref();
  return () => clearInterval(timer);
}
