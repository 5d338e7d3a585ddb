// The file that contains the saved state of a server. It grows until a snapshot replaces it.
// A snapshot starts a new file. That needs no second format, but writes wait while a large snapshot is saved. The file is closed before it
// is renamed and synchronized afterwards, because Windows can't replace an open file, and libuv renames without MOVEFILE_WRITE_THROUGH.

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Disk, DiskFile } from './disk.ts';
import { decodeLog, encodeBatch, type StoredState, type StoredWrite } from './format.ts';

/** A smaller file needs no snapshot. */
const minSnapshotBytes = 8 * 1024 * 1024;
/** Windows refuses to replace a file while another program, such as a virus scanner, has it open. */
const maxRenameMs = 10_000;

export class LogFile {
  readonly #disk: Disk;
  readonly #path: string;
  #file: DiskFile | undefined;
  #length = 0;
  #snapshotLength = 0;

  constructor(disk: Disk, folder: string) {
    this.#disk = disk;
    this.#path = join(folder, 'raft.log');
  }

  /** Whether more was written since the last snapshot than a new one will need, so that snapshots at most double what is written. */
  get needsSnapshot(): boolean {
    return this.#length > Math.max(minSnapshotBytes, 2 * this.#snapshotLength);
  }

  /** Returns what was saved before, or else creates the file with the result of `create`. */
  async open(create: () => StoredState): Promise<StoredState> {
    const bytes = this.#disk.read(this.#path);
    if (bytes === null) {
      const initial = create();
      if (await this.replace([{ kind: 'snapshot', ...initial }])) return initial;
      throw new Error(`There is no space for ${this.#path}`);
    }
    const { saved, length } = decodeLog(this.#path, bytes);
    await this.#continueAt(length, bytes.indexOf('\n'));
    return saved;
  }

  /** Returns false if there is no space. */
  async append(writes: readonly StoredWrite[]): Promise<boolean> {
    const batch = encodeBatch(writes);
    const isSaved = await save(this.#file!, batch, this.#length);
    if (isSaved) this.#length += batch.length;
    return isSaved;
  }

  /** Starts a new file, which gets the name of the old one when it is complete. Returns false if there is no space. */
  async replace(writes: readonly StoredWrite[]): Promise<boolean> {
    const batch = encodeBatch(writes);
    const file = this.#disk.open(`${this.#path}.new`);
    file.truncate(0);
    if (!(await save(file, batch, 0).finally(file.close))) return false;
    this.close();
    await rename(this.#disk, `${this.#path}.new`, this.#path);
    await this.#continueAt(batch.length, batch.length);
    return true;
  }

  close(): void {
    this.#file?.close();
    this.#file = undefined;
  }

  /** Also makes the name of the file safe. A process that was killed after the rename may not have done that. */
  async #continueAt(length: number, snapshotLength: number): Promise<void> {
    this.#file = this.#disk.open(this.#path);
    this.#length = length;
    this.#snapshotLength = snapshotLength;
    await cut(this.#file, length);
  }
}

async function rename(disk: Disk, from: string, to: string): Promise<void> {
  for (const endMs = performance.now() + maxRenameMs; ; await sleep(20)) {
    try {
      return disk.rename(from, to);
    } catch (error) {
      if (!['EPERM', 'EBUSY'].includes((error as NodeJS.ErrnoException).code!) || performance.now() > endMs) throw error;
    }
  }
}

async function save(file: DiskFile, batch: Buffer, position: number): Promise<boolean> {
  try {
    file.write(batch, position);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    await cut(file, position);
    return false;
  }
  await file.sync();
  return true;
}

/** Removes an incomplete batch. If this was not on disk before the next batch, a power cut could leave damage in the middle. */
async function cut(file: DiskFile, length: number): Promise<void> {
  file.truncate(length);
  await file.sync();
}
