// Finds the file behind a path or a descriptor, with native functions that neither the program's mocks nor the tracer see.

import { constants } from 'node:fs';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';
import type { Method } from '../../tracer/base/patch.ts';
import type { Internals, Methods } from '../internals.ts';

export interface Inode {
  /** The numbers of the device and the inode, as in `64:1234`. */
  readonly id: string;
  readonly type: 'file' | 'folder' | 'other';
  /** Whether it is a file with several hard links. */
  readonly hasOtherNames: boolean;
  readonly sizeBytes: number;
}

export interface OpenFile {
  readonly id: string;
  /** The real path by which it was opened. The file may have another name by now. */
  readonly path: string;
  readonly flags: number;
}

/** Positions in the array that the native `stat` returns. */
const fields = { device: 0, mode: 1, links: 2, inode: 7, size: 8 } as const;
/** Linux gives up after as many. */
const maxLinks = 40;

/** No method throws. Create it before the functions for files are replaced. */
export class FileLookup {
  readonly #binding: Methods;
  readonly #native: Methods;
  readonly #opened = new Map<number, OpenFile>();

  constructor({ binding }: Internals) {
    this.#binding = binding('fs');
    this.#native = { ...this.#binding };
  }

  inodeOf(file: string | number, followsLink = true): Inode | undefined {
    const name = typeof file === 'number' ? 'fstat' : followsLink ? 'stat' : 'lstat';
    const stats = this.#call<BigInt64Array>(name, file, true, undefined, false);
    if (stats === undefined) return undefined;
    const type = Number(stats[fields.mode]) & constants.S_IFMT;
    return {
      id: `${stats[fields.device]}:${stats[fields.inode]}`,
      type: type === constants.S_IFREG ? 'file' : type === constants.S_IFDIR ? 'folder' : 'other',
      hasOtherNames: type === constants.S_IFREG && stats[fields.links]! > 1n,
      sizeBytes: Number(stats[fields.size]),
    };
  }

  /** The absolute path without links of what a write to `path` changes or creates. */
  realPathOf(path: string, links = 0): string {
    const own = this.realNameOf(path);
    const target = links < maxLinks && this.inodeOf(own, false)?.type === 'other' ? this.#call<string>('readlink', own, 'utf8') : undefined;
    return target === undefined ? own : this.realPathOf(isAbsolute(target) ? target : dirname(own) + sep + target, links + 1);
  }

  /** As {@link realPathOf}, for a call such as `unlink`, which does not follow a link at the end of the path. */
  realNameOf(path: string): string {
    const folder = dirname(path);
    const realFolder = this.#call<string>('realpath', folder, 'utf8');
    if (folder === path) return realFolder ?? path;
    return join(realFolder ?? this.realNameOf(folder), basename(path));
  }

  /** The first bytes of a regular file, which are enough for a `#!` line. */
  startOf(path: string): string {
    const fd = this.#call<number>('open', path, constants.O_RDONLY, 0);
    if (fd === undefined) return '';
    const bytes = Buffer.alloc(256);
    const length = this.#call<number>('read', fd, bytes, 0, bytes.length, -1) ?? 0;
    this.#call('close', fd);
    return bytes.toString('latin1', 0, length);
  }

  noteOpened(fd: number, path: string, flags: number): void {
    const id = this.inodeOf(fd)?.id;
    if (id !== undefined) this.#opened.set(fd, { id, path, flags });
  }

  /** Undefined unless it is the descriptor of a regular file whose path is known. */
  fileOf(fd: number): OpenFile | undefined {
    const inode = this.inodeOf(fd);
    if (inode?.type !== 'file') return undefined;
    const known = this.#opened.get(fd);
    if (known?.id === inode.id) return known;
    // The descriptor comes from another thread or from the parent process. Only Linux can describe it.
    const path = this.#call<string>('readlink', `/proc/self/fd/${fd}`, 'utf8');
    const flags = /^flags:\s*(\d+)/m.exec(this.#call<string>('readFileUtf8', `/proc/self/fdinfo/${fd}`, 0) ?? '')?.[1];
    if (path === undefined || flags === undefined) return undefined;
    this.noteOpened(fd, path, Number.parseInt(flags, 8));
    return this.#opened.get(fd);
  }

  /** Undefined unless the descriptor was opened for writing, and its file still has that name. */
  writablePathOf(fd: number): string | undefined {
    const file = this.fileOf(fd);
    const isWritable = file !== undefined && (file.flags & (constants.O_WRONLY | constants.O_RDWR)) !== 0;
    return isWritable && this.inodeOf(file.path)?.id === file.id ? file.path : undefined;
  }

  #call<Result>(name: string, ...args: unknown[]): Result | undefined {
    try {
      return Reflect.apply(this.#native[name] as Method, this.#binding, args) as Result | undefined;
    } catch {
      // If that matters to the program, its own call fails too.
      return undefined;
    }
  }
}

/** Whether `path` is one of the folders, or is below one. */
export function isInside(path: string, folders: readonly string[]): boolean {
  return folders.some((folder) => (path + sep).startsWith(folder + sep));
}
