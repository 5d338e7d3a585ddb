// Loads a bundle with V8's code cache, which saves parsing and compiling it at every start.
//
// V8 executes cached code after checking only its version, its flags and the length of the source. So an entry contains the source,
// and the code twice: comparing bytes detects more than a checksum does, in a fraction of the time that JavaScript needs for one.

import { contentKey } from '../../model/contentKey.ts';
import type { CachedBundle } from '../../model/contract/launch.ts';
import { fstatUnobserved } from '../base/fstatUnobserved.ts';
import { join } from '../base/joinPath.ts';
import { closeSync, openSync } from '../base/originalFs.ts';
import { readCacheFile, readExactly, writeCacheFile, writeParts } from './cacheFiles.ts';
import { type BundleBody, runBundle } from './tracerBundle.ts';

// Captured at startup, because the program may replace them.
const { Script } = process.getBuiltinModule('node:vm');
const { cachedDataVersionTag } = process.getBuiltinModule('node:v8');
const { isAscii } = process.getBuiltinModule('node:buffer');

const comparedBytes = 65_536;

/**
 * @param path - the absolute path of a CommonJS file that requires only builtin modules
 * @param filename - its name in stacks
 * @param use - selects another entry, for a use that calls other functions
 */
export function loadCachedBundle(path: string, filename: string, folder: string, use = ''): CachedBundle {
  const source = readAsFunction(path);
  const version = cachedDataVersionTag();
  const file = join(folder, `${contentKey(`${path} ${process.version} ${process.arch} ${version} ${use}`)}.code`);
  const cachedData = readCode(file, source);
  const script = new Script(source.toString(isAscii(source) ? 'latin1' : 'utf8'), { filename, cachedData });
  const createCode = script.createCachedData.bind(script);
  return {
    exports: runBundle(script.runInThisContext() as BundleBody),
    save: () => {
      // V8 would reject code that was saved after a change of its flags.
      if ((cachedData === undefined || script.cachedDataRejected === true) && cachedDataVersionTag() === version)
        writeCacheFile(file, (temporary) => {
          const code = createCode();
          writeParts(temporary, [source, code, code]);
        });
    },
  };
}

/** Reads into one buffer, because fresh memory for copies of this size costs more than reading. */
function readAsFunction(path: string): Buffer {
  const [start, end] = ['(function(exports,require,module){', '\n})'];
  const descriptor = openSync(path, 'r');
  try {
    const { size } = fstatUnobserved(descriptor);
    const source = Buffer.allocUnsafeSlow(start.length + size + end.length);
    readExactly(descriptor, source.subarray(source.write(start), -end.length));
    source.write(end, start.length + size);
    return source;
  } finally {
    closeSync(descriptor);
  }
}

/** Returns undefined if there is no entry that can be used. */
function readCode(file: string, source: Buffer): Buffer | undefined {
  try {
    return readCacheFile(file, (descriptor, { size }) => {
      const part = Buffer.allocUnsafeSlow(comparedBytes);
      if (!continuesWith(descriptor, source, part)) return undefined;
      const code = readExactly(descriptor, Buffer.allocUnsafeSlow((size - source.length) >> 1));
      return continuesWith(descriptor, code, part) ? code : undefined;
    });
  } catch {
    return undefined;
  }
}

/** Reads the next bytes of a file, each `part` into the same memory. */
function continuesWith(descriptor: number, expected: Buffer, part: Buffer): boolean {
  for (let at = 0; at < expected.length; at += part.length) {
    if (!readExactly(descriptor, part.subarray(0, expected.length - at)).equals(expected.subarray(at, at + part.length))) return false;
  }
  return true;
}
