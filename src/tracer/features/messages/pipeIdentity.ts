// Creates the keys of Unix sockets and stdio pipes, from which replay matches both ends of a connection.

import { constants, type Stats } from 'node:fs';
import { resolve } from 'node:path';
import { fstatUnobserved } from '../../base/fstatUnobserved.ts';
import { statSync } from '../../base/originalFs.ts';
import { ownerOf } from '../../base/properties.ts';
import type { Identity, StreamHandle } from './stream.ts';

const isWindows = process.platform === 'win32';
const pipeType = 0o10000;

const descriptorId = (fd: number): string => `fd${fd}`;

/** Device and inode of an open pipe or socket, which are the same in all processes; null for any other descriptor. */
function openFileId(fd: number): string | null {
  try {
    const stats = fstatUnobserved(fd);
    // Windows has no such id, and Node.js denies there that anything is a pipe. The ends are matched by process and descriptor.
    if (isWindows) return (stats.mode & constants.S_IFMT) === pipeType ? descriptorId(fd) : null;
    return stats.isFIFO() || stats.isSocket() ? fileIdOf(stats) : null;
  } catch {
    return null; // The descriptor is closed or not accessible.
  }
}

/** The ids of the pipes and sockets that are this process's stdin, stdout and stderr. */
export function stdioFileIds(): readonly string[] {
  return [0, 1, 2].map(openFileId).filter((file) => file !== null);
}

/** The ids of the external pipes for a child process. Those on Windows name a descriptor, which its parent may have replaced by a new pipe. */
export function externalPipesOfChild(external: readonly string[], stdio: unknown): readonly string[] {
  if (!isWindows || !Array.isArray(stdio)) return external;
  const isNew = (fd: number): boolean => stdio[fd]?.type === 'pipe' || stdio[fd]?.type === 'overlapped';
  return external.filter((id) => !stdio.some((_, fd) => id === descriptorId(fd) && isNew(fd)));
}

/**
 * The parent's identity of the pipe to descriptor `fd` of a child. The key contains the id of the parent's end and, on Linux
 * while the child is running, that of the child's end.
 */
export function childPipeIdentity(pid: number, fd: number, handle: StreamHandle): Identity {
  let childFile: string | null = null;
  try {
    if (process.platform === 'linux') childFile = fileIdOf(statSync(`/proc/${pid}/fd/${fd}`));
  } catch {
    // The child has already exited.
  }
  return { transport: 'pipe', key: `${pid}.${fd}p ${openFileId(handle.fd ?? -1) ?? '-'} ${childFile ?? '-'}` };
}

function fileIdOf({ dev, ino }: Stats): string {
  return `${dev}.${ino}`;
}

/** Keeps track of the pipes of this thread. Its methods are called when pipes are created, connected and opened. */
export class PipeIdentities {
  /** Ids of pipes that are connected to processes outside the run. */
  readonly #externalPipes: ReadonlySet<string>;
  /** The number of connections accepted so far, by the async id of the listening server. */
  readonly #listeners = new Map<number, number>();
  /** For each accepted connection, `<async id of the server>.<ordinal of the connection>`. */
  readonly #accepted = new WeakMap<object, string>();
  readonly #connected = new WeakMap<object, Identity>();

  constructor(externalPipes: readonly string[]) {
    this.#externalPipes = new Set(externalPipes);
  }

  listening(asyncId: number): void {
    this.#listeners.set(asyncId, 0);
  }

  /** `trigger`: for an accepted connection, the async id of the listening server. */
  created(handle: object, trigger: number): void {
    const accepted = this.#listeners.get(trigger);
    if (accepted === undefined) return;
    this.#listeners.set(trigger, accepted + 1);
    this.#accepted.set(handle, `${trigger}.${accepted + 1}`);
  }

  /**
   * The operating system queues or refuses a connection during the call of `connect`, between `startNs` and `endNs`. A server
   * accepts connections in the order in which they were queued.
   */
  connected(handle: object, path: string, startNs: number, endNs: number): void {
    const key = `client ${Math.floor(startNs)}-${Math.ceil(endNs)} ${absolute(path)}`;
    this.#connected.set(handle, { transport: 'unix', key });
  }

  opened(handle: object, fd: number): void {
    const file = openFileId(fd);
    if (file === null || this.#externalPipes.has(file)) return;
    const role = fstatUnobserved(fd).isFIFO() ? 'f' : 'c';
    this.#connected.set(handle, { transport: 'pipe', key: `${process.pid}.${fd}${role} ${file}` });
  }

  identify(handle: object): Identity | null {
    return this.#connected.get(handle) ?? this.#acceptedIdentity(handle);
  }

  /** Whether a handle is a connection of a Unix socket. These are recorded even if unused, because replay matches them by order. */
  isConnection(handle: object): boolean {
    if (this.#accepted.has(handle)) return true;
    if (this.#connected.get(handle)?.transport !== 'unix') return false;
    const owner = ownerOf(handle) as { readonly errored?: { readonly syscall?: unknown } | null } | undefined;
    return owner?.errored?.syscall !== 'connect';
  }

  #acceptedIdentity(handle: object): Identity | null {
    const owner = ownerOf(handle) as { readonly server?: { readonly _pipeName?: unknown } } | undefined;
    const path = owner?.server?._pipeName;
    if (typeof path !== 'string') return null;
    // A connection that another process accepted and passed to this one has no ordinal.
    return { transport: 'unix', key: `server ${this.#accepted.get(handle) ?? '-'} ${absolute(path)}` };
  }
}

/** Names that start with a null character are abstract socket names, not paths. */
function absolute(path: string): string {
  return path.startsWith('\0') ? path : resolve(path);
}
