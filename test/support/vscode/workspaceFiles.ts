// Reads the files that runs write into a workspace.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { waitFor } from './waitFor.ts';

/** Returns the file names of the finished traces. */
export function tracesIn(workspace: string, tracesFolder = '.trace-concurrency'): readonly string[] {
  const folder = join(workspace, tracesFolder);
  return existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.ctrace')) : [];
}

/** Waits until family.ts has written the ids of its three processes. */
export function waitForPids(workspace: string): Promise<readonly number[]> {
  return waitFor(() => JSON.parse(readFileSync(join(workspace, 'pids.json'), 'utf8')) as number[], 'the process ids');
}
