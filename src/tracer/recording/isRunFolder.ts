// Finds out whether a folder still belongs to a run: a daemon can outlive its run, and a later run with the same `--out` has the same path.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { manifestFileName } from '../../model/launch.ts';
import { preserveStatValues } from '../fstatUnobserved.ts';

// Captured at startup, because the program may replace the functions of node:fs.
const read = readFileSync;

/** Returns false if there is no manifest: a later run creates its folder before the manifest. Never throws. */
export function isRunFolder(folder: string, runId: string): boolean {
  try {
    return preserveStatValues(() => read(join(folder, manifestFileName), 'utf8')).includes(`"runId":${JSON.stringify(runId)}`);
  } catch (error) {
    // After `process.setuid`, the manifest still belongs to root. Whether the folder can be used shows when a file is created.
    return (error as NodeJS.ErrnoException).code === 'EACCES';
  }
}
