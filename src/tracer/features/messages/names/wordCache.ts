// Keeps the words of large modules on disk, because finding them takes about as long as loading the module.
//
// An entry has a table of hashes twice, with its key between them. Comparing bytes detects damage in much less time than a checksum.

import { join } from 'node:path';
import { attempt } from '../../../../model/attempt.ts';
import { contentKey } from '../../../../model/contentKey.ts';
import { readCacheFile, readExactly, writeCacheFile, writeParts } from '../../../loading/cacheFiles.ts';
import type { AddWords } from './programSource.ts';
import { SourceWords } from './sourceWords.ts';

/** A smaller module is searched about as fast as an entry is read. With more to search, V8 spends 50 ms on optimizing the search. */
const minCachedBytes = 4096;

/** @param version - identifies the build of the tracer */
export function addCached(folder: string, version: string): AddWords {
  return (words, path, { size, mtimeMs, ctimeMs, ino }, read) => {
    if (size < minCachedBytes) return words.add(read());
    const key = contentKey(`${version} ${size} ${mtimeMs} ${ctimeMs} ${ino} ${path}`);
    const file = join(folder, `${key}.words`);
    words.hashes.addTable(attempt(() => readTable(file, Buffer.from(key))) ?? saveTable(file, Buffer.from(key), read()));
  };
}

function saveTable(file: string, key: Buffer, source: string): Int32Array {
  const words = new SourceWords();
  words.add(source);
  const { table } = words.hashes;
  const bytes = Buffer.from(table.buffer);
  writeCacheFile(file, (temporary) => writeParts(temporary, [bytes, key, bytes]));
  return table;
}

function readTable(file: string, key: Buffer): Int32Array | undefined {
  return readCacheFile(file, (descriptor, { size }) => {
    const next = (length: number): Buffer => readExactly(descriptor, Buffer.allocUnsafeSlow(length));
    const bytes = next((size - key.length) >> 1);
    return next(key.length).equals(key) && next(bytes.length).equals(bytes) ? new Int32Array(bytes.buffer) : undefined;
  });
}
