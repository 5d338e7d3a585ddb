// Finds programs that the tests need, and installs Debian's packages of them if possible.

import { execFileSync } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';

export function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Returns the first of the names or absolute paths that exists, or null. */
export function find(names) {
  const folders = (process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== '');
  const suffix = process.platform === 'win32' ? '.exe' : '';
  return names.flatMap((name) => folders.map((folder) => resolve(folder, name + suffix))).find(isExecutable) ?? null;
}

/** Returns the first of the names or absolute paths that exists, or null. Only root on Debian installs the package. */
export function findOrInstall(names, debianPackage) {
  if (find(names) === null && process.getuid?.() === 0 && existsSync('/etc/debian_version')) {
    console.error(`Installing ${debianPackage} on this machine with apt-get`);
    const options = { stdio: ['ignore', 'ignore', 'inherit'], env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } };
    execFileSync('apt-get', ['update', '-qq'], options);
    execFileSync('apt-get', ['install', '-y', '-qq', '--no-install-recommends', debianPackage], options);
  }
  return find(names);
}
