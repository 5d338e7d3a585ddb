// Installs the pinned test runners of the soak tests.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../../e2e/support/runs.ts';

/** Returns the folder whose node_modules contains the runners. */
export function ensureRunners(versions: 'current' | 'previous' | 'oldest'): string {
  return execFileSync(process.execPath, [join(root, 'scripts/ensureTools.mjs'), `runners/${versions}`], { encoding: 'utf8' });
}
