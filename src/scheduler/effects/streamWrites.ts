// Observes the data that is handed to a stream of a file. A busy stream writes it later, in the async context of an earlier write.

import type { FileChange } from '../../model/schedule/lockstep.ts';
import { type Observer, observe, observeSubclass } from '../../tracer/base/patch.ts';
import type { FileLookup } from '../files/fileLookup.ts';

/** A `WriteStream` has a `path`, and a `Utf8Stream` has a `file`. */
interface FileStream {
  readonly fd: number | null;
  readonly path?: unknown;
  readonly file?: unknown;
  readonly writable?: boolean;
}

const part = 'effects';

export function watchStreamWrites(lookup: FileLookup, isFollowed: () => boolean, onChange: (change: FileChange) => void): void {
  const before = (stream: FileStream, [data]: readonly unknown[]): void => {
    const hasData = typeof data === 'string' ? data !== '' : ArrayBuffer.isView(data) && data.byteLength > 0;
    if (!hasData || !isFollowed() || stream.writable === false) return;
    const file = findFile(stream, lookup);
    if (file !== undefined) onChange({ action: 'append', path: file.path, id: file.id });
  };
  const fs = process.getBuiltinModule('node:fs');
  for (const name of ['write', 'end']) observeSubclass(part, fs.WriteStream.prototype, name, { before } as Observer);
  // Node.js 22 has no such class.
  observe(part, fs.Utf8Stream?.prototype, 'write', { before });
}

/** Undefined unless it is a regular file, or will be one when the stream has opened it. */
function findFile({ fd, path, file }: FileStream, lookup: FileLookup): Pick<FileChange, 'path' | 'id'> | undefined {
  if (typeof fd === 'number' && fd >= 0) return lookup.fileOf(fd);
  const given = path ?? file;
  if (!given) return undefined;
  const inode = lookup.inodeOf(String(given));
  if (inode !== undefined && inode.type !== 'file') return undefined;
  return { path: lookup.realPathOf(String(given)), id: inode?.id ?? null };
}
