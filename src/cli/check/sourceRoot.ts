// URIs of source files relative to their repository, as code scanning expects them.

import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** The closest folder above `folder` that contains a Git repository; without one, `folder` itself. */
export function sourceRoot(folder: string): string {
  for (let at = folder; ; at = dirname(at)) {
    if (existsSync(join(at, '.git'))) return at;
    if (dirname(at) === at) return folder;
  }
}

/** Returns a relative URI for files in `root`, and an absolute one for others. `file`: absolute path or URL. */
export function uriOf(file: string, root: string): string {
  const path = file.startsWith('file:') && URL.canParse(file) ? fileURLToPath(file) : file;
  if (!isAbsolute(path)) return URL.canParse(path) ? path : encodeURI(path);
  const near = relative(root, path);
  if (near === '' || isAbsolute(near) || near.split(sep)[0] === '..') return pathToFileURL(path).href;
  return near.split(sep).map(encodeURIComponent).join('/');
}
