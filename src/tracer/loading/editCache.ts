// Caches edit lists on disk by file content, so that unchanged files are not parsed again.
//
// The program executes what an entry inserts. So an entry counts only if no other user could have written it, and if its checksum matches.

import { extname, join } from 'node:path';
import type { Instrumentation } from '../../model/edits.ts';
import { fstatUnobserved } from '../fstatUnobserved.ts';
import { closeSync, mkdirSync, openSync, readFileSync, renameSync, writeFileSync } from '../originalFs.ts';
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
    writeEntry(folder, file, transformed);
    return transformed;
  };
}

/** An entry is a checksum, a line break and JSON. Returns undefined if there is none that can be used. */
function readEntry(file: string): Transformed | undefined {
  try {
    const text = readOwnFile(file);
    const json = text.slice(text.indexOf('\n') + 1);
    return text === encodeEntry(json) ? (JSON.parse(json) as Transformed) : undefined;
  } catch {
    return undefined;
  }
}

function encodeEntry(json: string): string {
  return `${contentKey(json)}\n${json}`;
}

const writableByOthers = 0o022;

/** @throws Error if the file belongs to another user or can be written by others; the Node.js system error if it can't be read */
function readOwnFile(file: string): string {
  const descriptor = openSync(file, 'r');
  try {
    const { uid, mode } = fstatUnobserved(descriptor);
    // Windows has no user ids. There, the folder's access control list protects the files.
    const isOwn = process.geteuid === undefined || (uid === process.geteuid() && (mode & writableByOthers) === 0);
    if (!isOwn) throw new Error('Other users can write this file.');
    return readFileSync(descriptor, 'utf8');
  } finally {
    closeSync(descriptor);
  }
}

/** Writes a temporary file and renames it, so that other processes never read an incomplete entry. */
function writeEntry(folder: string, file: string, transformed: Transformed): void {
  try {
    const temporary = `${file}.${process.pid}-${process.hrtime.bigint()}`;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    writeFileSync(temporary, encodeEntry(JSON.stringify(transformed)), { flag: 'wx', mode: 0o600 });
    renameSync(temporary, file);
  } catch {
    // Without an entry, the next run transforms the file again.
  }
}
