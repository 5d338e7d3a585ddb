// Caches results on disk as JSON, by the text of their inputs.
//
// The program executes what an entry contains. So an entry counts only if no other user could have written it, and if its checksum matches.

import { extname, join } from 'node:path';
import { contentKey } from '../../model/contentKey.ts';
import type { Instrumentation, TransformRequest } from '../../model/source/edits.ts';
import { readFileSync, writeFileSync } from '../base/originalFs.ts';
import { newCacheFile, readCacheFile, writeCacheFile } from './cacheFiles.ts';

/** Returns null if the file needs no edits. */
export type Transform = (request: TransformRequest) => Instrumentation | null;

/** If the folder can't be read or written, nothing is cached. */
export class ResultCache {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Returns the entry for `inputs`, or computes and stores it. */
  get<T>(inputs: readonly unknown[], compute: () => T, isCurrent: (entry: T) => boolean = () => true): T {
    const file = this.#fileOf(inputs);
    const entry = readEntry<T>(file);
    if (entry !== undefined && isCurrent(entry)) return entry;
    const result = compute();
    writeCacheFile(file, (temporary) => writeFileSync(temporary, encodeEntry(JSON.stringify(result)), newCacheFile));
    return result;
  }

  /** Undefined if there is no entry that can be used. */
  find<T>(inputs: readonly unknown[]): T | undefined {
    return readEntry(this.#fileOf(inputs));
  }

  #fileOf(inputs: readonly unknown[]): string {
    return join(this.#folder, `${contentKey(inputs.join('\n'))}.json`);
  }
}

/** An entry is a checksum, a line break and JSON. */
function readEntry<T>(file: string): T | undefined {
  try {
    const text = readCacheFile(file, (descriptor) => readFileSync(descriptor, 'utf8'));
    const json = text.slice(text.indexOf('\n') + 1);
    return text === encodeEntry(json) ? (JSON.parse(json) as T) : undefined;
  } catch {
    return undefined;
  }
}

function encodeEntry(json: string): string {
  return `${contentKey(json)}\n${json}`;
}

/**
 * Returns `transform` with its results cached in `folder`. If the folder can't be read or written, nothing is cached.
 * @param version - identifies the build and the mode of the transformer: another one may return different edits for the same source
 */
export function cacheTransform(transform: Transform, folder: string, version: string): Transform {
  const cache = new ResultCache(folder);
  return (request) => {
    const { source, fileName, format, typescript, removesUnusedImports = false, recordsVariables = false, isOfPackage = false } = request;
    const options = [format, typescript, removesUnusedImports, recordsVariables, isOfPackage, request.probesHandlers === true];
    return cache.get([version, ...options, extname(fileName), source], () => transform(request));
  };
}
