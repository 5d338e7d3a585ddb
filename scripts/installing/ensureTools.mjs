// Installs the pinned packages of the folder in test/packages that the argument names, and prints the path of that folder.

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { installLocked } from './installLocked.mjs';

const folder = resolve(import.meta.dirname, '../../test/packages', process.argv[2]);
const packages = Object.keys(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).dependencies);

if (packages.some((name) => !existsSync(join(folder, 'node_modules', name, 'package.json')))) {
  // None of the packages needs its install script.
  installLocked(folder, ['--ignore-scripts']);
}
process.stdout.write(folder);
