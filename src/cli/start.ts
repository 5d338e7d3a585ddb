// Loads the command line from V8's code cache, because compiling it takes longer than most commands.
//
// Node's own cache has only the top level of a file. This one is saved at the exit, with the functions that a subcommand has called.

import { join } from 'node:path';
import { openCacheFolder } from '../host/files/cacheFolder.ts';
import type { CachedBundle } from '../model/contract/launch.ts';

interface CodeCache {
  loadCachedBundle(path: string, filename: string, folder: string, use: string): CachedBundle;
}

function load(path: string, args: readonly string[]): CachedBundle {
  // Older versions of Node.js lack the function.
  const cache = typeof process.getBuiltinModule === 'function' ? openCacheFolder(process.env) : null;
  if (cache === null) return { exports: require(path), save: () => {} };
  const { loadCachedBundle } = require(join(__dirname, 'codeCache.cjs')) as CodeCache;
  return loadCachedBundle(path, path, cache, `${args[0]} ${args.includes('--quiet')}`);
}

const args = process.argv.slice(2);
const bundle = load(join(__dirname, 'commandLine.cjs'), args);
void (bundle.exports as typeof import('./main.ts')).main(args, __dirname, bundle.save);
