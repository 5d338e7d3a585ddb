// Errors about programs that can't be started and files that can't be read or written.

import { cleanText } from '../model/texts/cleanText.ts';

export type HostCode =
  | 'NODE_NOT_USABLE'
  | 'NODE_MISSING'
  | 'TRACER_MISSING'
  | 'COMMAND_NOT_FOUND'
  | 'ATTACH_FAILED'
  | 'INPUT_MISSING'
  | 'OUTPUT_UNWRITABLE'
  | 'COPY_UNUSABLE'
  | 'RESET_FAILED'
  | 'INSTALL_FAILED';

/** `message` is one line that says what failed and where. The caller adds advice. */
export class HostError extends Error {
  readonly code: HostCode;

  constructor(code: HostCode, message: string, options?: { readonly cause?: unknown }) {
    // File names can contain control characters.
    super(cleanText(message), options);
    this.name = 'HostError';
    this.code = code;
  }
}

/** Describes a Node.js system error, for example `permission denied (EACCES)`. */
export function describeSystemError(error: unknown): string {
  const code = (error as NodeJS.ErrnoException | null)?.code;
  const description = code === undefined ? undefined : descriptions[code];
  if (description !== undefined) return `${description} (${code})`;
  return cleanText(error instanceof Error ? error.message.split('\n', 1)[0]! : String(error));
}

/** Calls `write`. @throws HostError OUTPUT_UNWRITABLE instead of its system error */
export function reportAsUnwritable<Result>(path: string, write: () => Result): Result {
  try {
    return write();
  } catch (error) {
    if (error instanceof HostError) throw error;
    throw new HostError('OUTPUT_UNWRITABLE', `${path}: cannot be written: ${describeSystemError(error)}`, { cause: error });
  }
}

const descriptions: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EPERM: 'operation not permitted',
  ENOENT: 'no such file or folder',
  ENOTDIR: 'part of the path is not a folder',
  EISDIR: 'is a folder',
  EEXIST: 'a file with this name already exists',
  ENOSPC: 'no space left on the disk',
  EDQUOT: 'disk quota exceeded',
  EROFS: 'read-only file system',
  EMFILE: 'too many open files',
  ENOEXEC: 'not an executable file',
  EFBIG: 'file too large',
};
