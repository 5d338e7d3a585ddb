// Reads the file of another tool: unpacks and decodes it, and limits the time that its parser may take.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { basename } from 'node:path';
import { runInNewContext } from 'node:vm';
import { constants, gunzipSync } from 'node:zlib';
import { describeSystemError } from '../../host/errors.ts';
import { decodeText } from '../../host/files/decodeText.ts';
import { ImportError, importLimits } from '../../interchange/import/importError.ts';
import { type ImportOptions, importContent } from '../../interchange/import/importFile.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';

type Options = Omit<ImportOptions, 'file' | 'modifiedMs'>;

const tooLarge = (): ImportError => new ImportError('', `at most ${importLimits.bytes / 1e6} MB`, 'more', 'import a part of the file');

/** Returns the text of the error if the file can't be imported. */
export function importPath(path: string, options: Options): RecordedRun | string {
  try {
    const { bytes, modifiedMs } = readLimited(path);
    return importBytes(bytes, { ...options, file: basename(path), modifiedMs });
  } catch (error) {
    if (error instanceof ImportError) return error.message;
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    return `cannot be read: ${describeSystemError(error)}`;
  }
}

/** `timeoutMs`: a log can bring its own regular expression, which can take forever. @throws ImportError */
export function importBytes(bytes: Buffer, options: ImportOptions, timeoutMs?: number): RecordedRun {
  const isPacked = bytes[0] === 0x1f && bytes[1] === 0x8b;
  const content = decode(isPacked ? gunzip(bytes) : bytes);
  const timeout = timeoutMs ?? 10_000 + Math.round(content.length / 1000);
  try {
    return runInNewContext('run()', { run: () => importContent(content, options) }, { timeout });
  } catch (error) {
    const isSlow = (error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
    // The stack of a regular expression can overflow.
    if (!isSlow && !(error instanceof RangeError)) throw error;
    throw new ImportError('', `a result within ${Math.round(timeout / 1000)} s`, 'none', 'for a log, give a simpler --parser');
  }
}

/** Also of a pipe, whose size is unknown. */
function readLimited(path: string): { readonly bytes: Buffer; readonly modifiedMs: number } {
  const file = openSync(path, 'r');
  try {
    const { size, mtimeMs } = fstatSync(file);
    if (size > importLimits.bytes) throw tooLarge();
    const bytes = Buffer.allocUnsafe((size || importLimits.bytes) + 1);
    let length = 0;
    for (let read = 1; read > 0 && length < bytes.length; length += read) read = readSync(file, bytes, length, bytes.length - length, null);
    if (length > importLimits.bytes) throw tooLarge();
    return { bytes: bytes.subarray(0, length), modifiedMs: mtimeMs };
  } finally {
    closeSync(file);
  }
}

/** Of a cut-off file, returns what there is. */
function gunzip(bytes: Buffer): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: importLimits.bytes, finishFlush: constants.Z_SYNC_FLUSH });
  } catch (error) {
    throw error instanceof RangeError ? tooLarge() : new ImportError('', 'gzip', `damaged data (${(error as Error).message})`);
  }
}

/** Returns the bytes themselves if they are protobuf. */
function decode(bytes: Buffer): string | Uint8Array {
  if (bytes.toString('latin1', 0, 6) === 'CTRACE') throw new ImportError('', 'the file of another tool', 'a trace, which needs no import');
  // A request starts with the byte of a line break, or with its length. Each span has the tag of its id, which no text has.
  if (bytes[0]! <= 0x0a && bytes.subarray(0, 1 << 16).includes(0x12)) return bytes;
  const text = decodeText(bytes);
  // Joined files have several byte order marks.
  return text.includes('\r') || text.includes('\ufeff') ? text.replaceAll(/\r+\n?/g, '\n').replaceAll('\ufeff', '') : text;
}
