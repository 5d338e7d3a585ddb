// Installs code-server, the VS Code for the tests, from npm. Runs no install scripts, so no compiler is needed.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { installLocked } from './installLocked.mjs';
import { runNpm } from './npmEnvironment.mjs';

const folder = resolve(import.meta.dirname, '../../test/packages/vscode');
const modules = join(folder, 'node_modules');
const workbench = join(modules, 'code-server', 'lib', 'vscode');
const stamp = join(modules, '.installed');

function lockHash() {
  return createHash('sha256')
    .update(readFileSync(join(folder, 'package-lock.json')))
    .digest('hex');
}

const npmOptions = { stdio: ['ignore', 'ignore', 'inherit'] };

/**
 * Returns the node_modules folder of code-server. Installs it again when the lock file has changed.
 * Throws an Error that names an alternative if npm fails.
 */
export function ensureVscode() {
  const hash = lockHash();
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return modules;
  try {
    installLocked(folder, ['--ignore-scripts'], npmOptions);
    // Not `npm ci`: the shrinkwrap of the workbench is incomplete.
    for (const cwd of [workbench, join(workbench, 'extensions')])
      runNpm(['install', '--omit=dev', '--ignore-scripts'], { ...npmOptions, cwd });
  } catch (error) {
    throw new Error('The tests need code-server, which npm could not install.', {
      cause: error,
    });
  }
  writeFileSync(stamp, hash);
  return modules;
}
