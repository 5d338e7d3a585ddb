// The option of `run` with which a chain of values goes further than in the last run.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';

/** A package can be installed in any folder above the file that imports it. */
export function furtherOption(file: string, packageName: string): readonly [option: string, path: string] {
  if (packageName === '') return ['--variables-in', file];
  const folders = createRequire(resolve(file)).resolve.paths(packageName) ?? [];
  return ['--include', folders.map((folder) => join(folder, packageName)).find(existsSync) ?? `node_modules/${packageName}`];
}
