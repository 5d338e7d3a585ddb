// Caches edit lists on disk by file content, so that unchanged files are not parsed again.
//
// The program executes what an entry inserts. So an entry counts only if no other user could have written it, and if its checksum matches.

import { extname, join } from 'node:path';
import type { Instrumentation } from '../../model/edits.ts';
import { readFileSync, writeFileSync } from '../originalFs.ts';
import { newCacheFile, readCacheFile, writeCacheFile } from './cacheFiles.ts';
import { contentKey } from './contentKey.ts';

export type SourceFormat = 'module' | 'commonjs' | 'unambiguous';

/** As in src/transform, which is a separate bundle. */
export interface TransformRequest {
  readonly source: string;
  readonly fileName: string;
  readonly format: SourceFormat;
  readonly typescript: boolean;
  readonly isDebugged?: boolean;
  readonly isLibraryAt?: ((line: number, column: number) => boolean) | undefined;
}
/** Null if the file needs no edits. */
type Transformed = (Instrumentation & { readonly decorators: boolean }) | null;
export type Transform = (request: TransformRequest) => Transformed;

/**
 * Returns `transform` with its results cached in `folder`. If the folder can't be read or written, nothing is cached.
 * @param version - identifies the build and the mode of the transformer: another one may return different edits for the same source
 */
export function cacheTransform(transform: Transform, folder: string, version: string): Transform {
  return (request) => {
    const { source, fileName, format, typescript } = request;
    const file = join(folder, `${contentKey([version, format, typescript, extname(fileName), source].join('\n'))}.json`);
    const cachedResult = readEntry(file);
    if (cachedResult !== undefined) return cachedResult;
    const transformed = transform(request);
    writeCacheFile(file, (temporary) => writeFileSync(temporary, encodeEntry(JSON.stringify(transformed)), newCacheFile));
    return transformed;
  };
}

/** An entry is a checksum, a line break and JSON. Returns undefined if there is none that can be used. */
function readEntry(file: string): Transformed | undefined {
  try {
    const text = readCacheFile(file, (descriptor) => readFileSync(descriptor, 'utf8'));
    const json = text.slice(text.indexOf('\n') + 1);
    return text === encodeEntry(json) ? (JSON.parse(json) as Transformed) : undefined;
  } catch {
    return undefined;
  }
}

function encodeEntry(json: string): string {
  return `${contentKey(json)}\n${json}`;
}
