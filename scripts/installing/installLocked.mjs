// Runs `npm ci` in a folder of test/packages, with half of the usual CPU time.
//
// The lock files name no registry. For each package without an address, npm downloads and parses the list of all its versions.
// So the installation gets a copy of the lock file with addresses, under the name that npm prefers. The checksums stay the same.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { runNpm } from './npmEnvironment.mjs';

const copyIn = (folder) => join(folder, 'npm-shrinkwrap.json');

function withAddresses(lock, registry) {
  const packages = Object.entries(lock.packages).map(([path, entry]) => {
    if (entry.integrity === undefined) return [path, entry];
    const name = entry.name ?? path.split('node_modules/').at(-1);
    return [path, { resolved: `${registry}/${name}/-/${name.split('/').at(-1)}-${entry.version}.tgz`, ...entry }];
  });
  return { ...lock, packages: Object.fromEntries(packages) };
}

function installWithAddresses(folder, args, options) {
  const quiet = { ...options, cwd: folder, stdio: 'pipe', encoding: 'utf8' };
  const registry = runNpm(['config', 'get', 'registry'], quiet).trim().replace(/\/$/, '');
  const lock = JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8'));
  writeFileSync(copyIn(folder), JSON.stringify(withAddresses(lock, registry)));
  runNpm(['ci', ...args], quiet);
}

/** `args`: further arguments of `npm ci`. `options`: those of its process. */
export function installLocked(folder, args = [], options = {}) {
  console.error(`Installing the packages of ${relative('.', folder)} with npm`);
  // Ctrl+C ends npm. This process has to outlive it, because a copy that stayed would hide later changes of the lock file.
  const ignore = () => {};
  process.on('SIGINT', ignore);
  try {
    return installWithAddresses(folder, args, options);
  } catch (error) {
    // npm handles the signal itself, names it, and exits with 1.
    if (error.signal || /\bsignal SIG/.test(error.stderr)) throw error;
  } finally {
    rmSync(copyIn(folder), { force: true });
    process.off('SIGINT', ignore);
  }
  // npm does not print a registry whose address has a secret, and a scope can have a registry of its own.
  runNpm(['ci', ...args], { ...options, cwd: folder });
}
