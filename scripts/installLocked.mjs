// Runs `npm ci` in a folder of tools/, with half of the usual CPU time.
//
// The lock files name no registry. For each package without an address, npm downloads and parses the list of all its versions.
// So the installation gets a copy of the lock file with addresses, under the name that npm prefers. The checksums stay the same.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runNpm } from './npmEnvironment.mjs';

function withAddresses(lock, registry) {
  const packages = Object.entries(lock.packages).map(([path, entry]) => {
    if (entry.integrity === undefined) return [path, entry];
    const name = entry.name ?? path.split('node_modules/').at(-1);
    return [path, { resolved: `${registry}/${name}/-/${name.split('/').at(-1)}-${entry.version}.tgz`, ...entry }];
  });
  return { ...lock, packages: Object.fromEntries(packages) };
}

/** `args`: further arguments of `npm ci`. `options`: those of its process. */
export function installLocked(folder, args = [], options = {}) {
  const registry = runNpm(['config', 'get', 'registry'], { cwd: folder, stdio: 'pipe', encoding: 'utf8' }).trim().replace(/\/$/, '');
  const lock = JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8'));
  const copy = join(folder, 'npm-shrinkwrap.json');
  writeFileSync(copy, JSON.stringify(withAddresses(lock, registry)));
  try {
    runNpm(['ci', ...args], { ...options, cwd: folder });
  } finally {
    rmSync(copy, { force: true });
  }
}
