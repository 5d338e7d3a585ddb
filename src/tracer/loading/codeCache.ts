// Loads the tracer's bundle with V8's code cache, which saves parsing and compiling it at every start.
//
// V8 executes cached code after checking only its version, its flags and the length of the source. So an entry contains the source,
// and the code twice: comparing bytes detects more than a checksum does, in a fraction of the time that JavaScript needs for one.

import { join } from 'node:path';
import { Script } from 'node:vm';
import { closeSync, openSync, readFileSync, writeSync } from '../originalFs.ts';
import { newCacheFile, readCacheFile, writeCacheFile } from './cacheFiles.ts';
import { contentKey } from './contentKey.ts';
import { type BundleBody, runBundle } from './tracerBundle.ts';

export interface CachedBundle {
  readonly exports: unknown;
  /** Caches the functions that have run so far, unless they came from the cache. Never throws. */
  save(): void;
}

/**
 * To be called before any code of the program runs.
 * @param path - the absolute path of a CommonJS file in ASCII that requires only builtin modules
 * @param filename - its name in stacks
 */
export function loadCachedBundle(path: string, filename: string, folder: string): CachedBundle {
  const source = readFileSync(path);
  // Not imported, because the bundler would read the lazy properties of the module.
  const version = process.getBuiltinModule('node:v8').cachedDataVersionTag();
  const file = join(folder, `${contentKey(`${path} ${process.version} ${process.arch} ${version}`)}.code`);
  const cachedData = readCode(file, source);
  const script = new Script(`(function(exports,require,module){${source.toString('latin1')}\n})`, { filename, cachedData });
  const createCode = script.createCachedData.bind(script);
  return {
    exports: runBundle(script.runInThisContext() as BundleBody),
    save: () => {
      if (cachedData === undefined || script.cachedDataRejected === true)
        writeCacheFile(file, (temporary) => writeEntry(temporary, source, createCode()));
    },
  };
}

/** Not `writeFileSync`: for a buffer, it calls functions of `node:fs` that the program may have replaced. */
function writeEntry(file: string, source: Buffer, code: Buffer): void {
  const descriptor = openSync(file, newCacheFile.flag, newCacheFile.mode);
  try {
    writeSync(descriptor, source);
    writeSync(descriptor, code);
    writeSync(descriptor, code);
  } finally {
    closeSync(descriptor);
  }
}

/** Returns undefined if there is no entry that can be used. */
function readCode(file: string, source: Buffer): Buffer | undefined {
  try {
    const entry = readCacheFile(file, (descriptor) => readFileSync(descriptor));
    const middle = (source.length + entry.length) >> 1;
    const code = entry.subarray(source.length, middle);
    return source.equals(entry.subarray(0, source.length)) && code.equals(entry.subarray(middle)) ? code : undefined;
  } catch {
    return undefined;
  }
}
