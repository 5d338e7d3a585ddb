// Finds the files of a scratch copy by their inodes, and gives one of them an earlier content.

import { appendFileSync, type BigIntStats, chmodSync, lstatSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { isOwn, truncateOwn } from '../../ownFiles/ownFiles.ts';
import { valueOrNull } from '../valueOrNull.ts';

export interface ScratchFile {
  readonly stats: BigIntStats;
  /** A file has several if it has hard links. */
  readonly paths: [string, ...string[]];
}

/** Does not follow a link at the end of the path. */
export function statusOf(path: string): BigIntStats | undefined {
  return valueOrNull(() => lstatSync(path, { bigint: true, throwIfNoEntry: false })) ?? undefined;
}

/** The `id` of a `FileChange`. */
export function idOf({ dev, ino }: BigIntStats): string {
  return `${dev}:${ino}`;
}

/** Changes when the file is written, but not when it is renamed. */
export function versionOf({ size, mtimeNs }: BigIntStats): string {
  return `${size} ${mtimeNs}`;
}

/** Returns the regular files below these folders by their ids. It follows no link. O(entries). */
export function listFiles(folders: readonly string[]): ReadonlyMap<string, ScratchFile> {
  const files = new Map<string, ScratchFile>();
  const visit = (path: string): void => {
    const stats = statusOf(path);
    if (stats?.isDirectory()) for (const name of valueOrNull(() => readdirSync(path)) ?? []) visit(join(path, name));
    else if (stats?.isFile()) files.set(idOf(stats), { stats, paths: [path, ...(files.get(idOf(stats))?.paths ?? [])] });
  };
  for (const folder of folders) visit(folder);
  return files;
}

/** False if the file has another name elsewhere, which makes it a real file. */
export function isOnlyScratch({ stats, paths }: ScratchFile): boolean {
  return Number(stats.nlink) === paths.length && paths.every((path) => isOwn(path));
}

export function readStart(descriptor: number, size: number): Uint8Array {
  const bytes = Buffer.allocUnsafe(size);
  return bytes.subarray(0, size === 0 ? 0 : readSync(descriptor, bytes, 0, size, 0));
}

/** `content`: the bytes, or how many of its first bytes the file keeps. Only for a file that {@link isOnlyScratch}. */
export function restoreContent({ stats, paths: [path] }: ScratchFile, content: Uint8Array | number): void {
  // The program may have made the file read-only.
  chmodSync(path, 0o600);
  truncateOwn(path, typeof content === 'number' ? content : 0);
  if (typeof content !== 'number') appendFileSync(path, content);
  chmodSync(path, Number(stats.mode));
}
