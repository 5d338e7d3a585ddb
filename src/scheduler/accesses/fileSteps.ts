// Says whether a file operation of the thread pool takes effect at one moment, as the search of all orders presumes of each step.
//
// Other code can see the middle of any other operation, such as a folder that is half copied. The search can't try that order, so it
// names the operation if another step races with it. `test/e2e/search/fileModels.test.ts` compares these claims with the real system.

import { dirname } from 'node:path';
import type { FileLookup } from '../files/fileLookup.ts';
import type { FileCall } from '../operations.ts';

/** The system copies the contents of a file page by page, and lets readers in between. */
const pageBytes = 4096;

/** These native functions and jobs change or read one thing with one system call. An unsplit `ReadFileJob` only opens its file. */
const singleCalls: ReadonlySet<string> = new Set(
  `access chmod chown close fchmod fchown fdatasync fstat fsync ftruncate futimes lchown link lstat lutimes mkdtemp mkstemp open
  openFileHandle ReadFileJob readdir readlink rename rmdir stat symlink unlink utimes`.split(/\s+/),
);

/** Call it just before the step. It is false for a native function that is not known. */
export function takesEffectAtOnce({ name, file, args = [], writtenBytes }: FileCall, lookup: FileLookup): boolean {
  const sizeBytes = (): number => (typeof file === 'number' ? (lookup.inodeOf(file)?.sizeBytes ?? 0) : 0);
  const writesOnePage = (bytes: number, position?: unknown): boolean => {
    const start = typeof position === 'number' && position >= 0 ? position : sizeBytes();
    return (start % pageBytes) + bytes <= pageBytes;
  };

  if (writtenBytes !== undefined) return writesOnePage(writtenBytes);
  switch (name) {
    case 'writeBuffer':
      return writesOnePage(typeof args[3] === 'number' ? args[3] : lengthOf(args[1]), args[4]);
    case 'writeBuffers':
    case 'writeString':
      return writesOnePage(lengthOf(args[1]), args[2]);
    case 'read':
    case 'readBuffers':
      return sizeBytes() <= pageBytes;
    case 'mkdir':
      return args[2] !== true || lookup.inodeOf(dirname(String(file))) !== undefined;
    default:
      return singleCalls.has(name) || name.endsWith(' of a folder');
  }
}

function lengthOf(data: unknown): number {
  if (Array.isArray(data)) return data.reduce<number>((sum, part) => sum + lengthOf(part), 0);
  return Buffer.byteLength(data as string | NodeJS.ArrayBufferView);
}
