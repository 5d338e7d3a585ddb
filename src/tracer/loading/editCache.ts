// Caches edit lists by file content, so that unchanged files are not parsed again.

import { extname } from 'node:path';
import type { Instrumentation } from '../../model/source/edits.ts';
import { ResultCache } from './resultCache.ts';

export type SourceFormat = 'module' | 'commonjs' | 'unambiguous';

/** As in src/transform, which is a separate bundle. */
export interface TransformRequest {
  readonly source: string;
  readonly fileName: string;
  readonly format: SourceFormat;
  readonly typescript: boolean;
  readonly removesUnusedImports?: boolean | undefined;
  readonly isDebugged?: boolean;
  readonly isLibraryAt?: ((line: number, column: number) => boolean) | undefined;
}
/** Returns null if the file needs no edits. */
export type Transform = (request: TransformRequest) => Instrumentation | null;

/**
 * Returns `transform` with its results cached in `folder`. If the folder can't be read or written, nothing is cached.
 * @param version - identifies the build and the mode of the transformer: another one may return different edits for the same source
 */
export function cacheTransform(transform: Transform, folder: string, version: string): Transform {
  const cache = new ResultCache(folder);
  return (request) => {
    const { source, fileName, format, typescript, removesUnusedImports = false } = request;
    return cache.get([version, format, typescript, removesUnusedImports, extname(fileName), source], () => transform(request));
  };
}
