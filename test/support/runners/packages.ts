// Installs the pinned test runners of the soak tests.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../../e2e/support/runs.ts';

const folders = new Map<string, string>();

/** Returns the folder whose node_modules contains the runners. */
export function ensureRunners(versions: 'current' | 'previous' | 'oldest'): string {
  const args = [join(root, 'scripts/installing/ensureTools.mjs'), `runners/${versions}`];
  const folder = folders.get(versions) ?? execFileSync(process.execPath, args, { encoding: 'utf8' });
  folders.set(versions, folder);
  return folder;
}
