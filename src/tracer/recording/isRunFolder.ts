// Finds out whether a folder still belongs to a run: a daemon can outlive its run, and a later run with the same `--out` has the same path.

import { join } from 'node:path';
import { manifestFileName } from '../../model/contract/launch.ts';
import { preserveStatValues } from '../patching/fstatUnobserved.ts';
import { openUntrusted } from './openUntrusted.ts';
import { closeSync, readFileSync } from '../patching/originalFs.ts';

/** Returns false if there is no manifest: a later run creates its folder before the manifest. Never throws. */
export function isRunFolder(folder: string, runId: string): boolean {
  try {
    const descriptor = openUntrusted(join(folder, manifestFileName));
    try {
      return preserveStatValues(() => readFileSync(descriptor, 'utf8')).includes(`"runId":${JSON.stringify(runId)}`);
    } finally {
      closeSync(descriptor);
    }
  } catch (error) {
    // After `process.setuid`, the manifest still belongs to root. Whether the folder can be used shows when a file is created.
    return (error as NodeJS.ErrnoException).code === 'EACCES';
  }
}
