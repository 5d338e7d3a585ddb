// Suggests the options of `run` that record the code at which an answer of `why` has ended.
//
// If a value came from a file without recorded values, that is `--variables-in FILE`. If it came from a package, it is `--include FOLDER`.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';

/** `packageName` is empty for files of the user. Otherwise `files` import that package, which can be installed in any folder above them. */
export function furtherOptions(files: readonly string[], packageName: string): readonly (readonly [option: string, path: string])[] {
  if (packageName === '') return files.map((file) => ['--variables-in', file]);
  const folders = files.flatMap((file) => createRequire(resolve(file)).resolve.paths(packageName) ?? []);
  return [['--include', folders.map((folder) => join(folder, packageName)).find(existsSync) ?? `node_modules/${packageName}`]];
}
