// Packages the extension for the tests, as `npm run package` does, if the package is older than its contents.

import { execFileSync } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './server.ts';

const packed = join(root, 'build/trace-concurrency.vsix');

/** Files and folders that the package contains. */
const parts = ['dist', 'docs', 'l10n', 'media', 'package.json', 'package.nls.json', 'package.nls.es.json', 'package.nls.pt-br.json'];

/** Returns the path of an up-to-date package. */
export function packExtension(): string {
  const newest = Math.max(...parts.map((part) => newestIn(join(root, part))));
  const file = statSync(packed, { throwIfNoEntry: false });
  if (file === undefined || file.mtimeMs <= newest) execFileSync(process.execPath, ['scripts/package.mjs'], { cwd: root, stdio: 'ignore' });
  return packed;
}

function newestIn(path: string): number {
  const { mtimeMs } = statSync(path);
  if (!statSync(path).isDirectory()) return mtimeMs;
  return Math.max(mtimeMs, ...readdirSync(path).map((name) => newestIn(join(path, name))));
}
