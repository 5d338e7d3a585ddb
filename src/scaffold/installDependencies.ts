// Installs the dependencies of a new project with npm.

import { join } from 'node:path';
import { HostError } from '../host/errors.ts';
import { runNpm } from '../host/nodes/runNpm.ts';
import { claimUnused, removeOwn } from '../ownFiles/ownFiles.ts';

/**
 * Runs `npm install` in `folder`. If it fails or `signal` aborts, removes the partially installed packages; the project stays complete otherwise.
 * @param onOutput - called with each line that npm prints
 * @returns false if it was aborted
 * @throws HostError INSTALL_FAILED with the reason and what to do
 */
export async function installDependencies(
  folder: string,
  signal: AbortSignal,
  onOutput: (line: string) => void,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<boolean> {
  const packages = join(folder, 'node_modules');
  const isNew = claimUnused(packages);
  const failure = await runNpm(['install', '--no-audit', '--no-fund'], { cwd: folder, environment, signal, onOutput });
  if (failure === null && !signal.aborted) return true;
  if (isNew) removeOwn(packages);
  if (signal.aborted) return false;
  throw new HostError('INSTALL_FAILED', `${folder}: the project was created, but its dependencies were not installed: ${failure}`);
}
