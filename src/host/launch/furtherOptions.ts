// The options of `run` with which a chain of values goes further than in the last run.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';

/** A package can be installed in any folder above the file that imports it. */
export function furtherOptions(files: readonly string[], packageName: string): readonly (readonly [option: string, path: string])[] {
  if (packageName === '') return files.map((file) => ['--variables-in', file]);
  const folders = files.flatMap((file) => createRequire(resolve(file)).resolve.paths(packageName) ?? []);
  return [['--include', folders.map((folder) => join(folder, packageName)).find(existsSync) ?? `node_modules/${packageName}`]];
}
