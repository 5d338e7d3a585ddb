// Saves what a server has promised to remember. Everything that waits for the disk is saved together.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Disk } from './disk.ts';
import type { StoredState, StoredWrite } from './format.ts';
import { LogFile } from './logFile.ts';

const retryWhenFullMs = 500;
const isSnapshot = ({ kind }: StoredWrite): boolean => kind === 'snapshot';

export class Storage {
  /** Whether writes wait because the disk has no space left. */
  isFull = false;
  /** Called when `isFull` becomes true. */
  becameFull: () => void = () => {};
  readonly #file: LogFile;
  readonly #failed: (error: unknown) => void;
  #waiting: { readonly writes: readonly StoredWrite[]; readonly saved: () => void }[] = [];
  #saving: Promise<void> | null = null;
  #isSnapshotWaiting = false;
  #isClosed = false;
  /** The last such write, if there is one. A snapshot does not contain it, so each new file repeats it. */
  #identities: readonly StoredWrite[] = [];

  /** Calls `failed` if the disk fails. It is unknown then what the disk contains, so nothing is saved any more, and the server must end. */
  constructor(disk: Disk, folder: string, failed: (error: unknown) => void) {
    this.#file = new LogFile(disk, folder);
    this.#failed = failed;
  }

  /** Returns what was saved before, or else the result of `create`. If that throws, nothing is written. */
  async open(create: () => StoredState): Promise<StoredState> {
    const saved = await this.#file.open(create);
    if (saved.identities !== undefined) this.#identities = [{ kind: 'identities', identities: saved.identities }];
    return saved;
  }

  get needsSnapshot(): boolean {
    return !this.#isSnapshotWaiting && this.#file.needsSnapshot;
  }

  /** Calls `saved` when these writes and all before them are on disk. */
  write(writes: readonly StoredWrite[], saved: () => void): void {
    if (this.#isClosed) return;
    if (this.#saving === null && writes.length === 0) return saved();
    this.#waiting.push({ writes, saved });
    this.#isSnapshotWaiting ||= writes.some(isSnapshot);
    this.#saving ??= this.#saveWaiting().catch(this.#failed);
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#saving;
    this.#file.close();
  }

  async #saveWaiting(): Promise<void> {
    // Lets everything join the first batch that the server does in this turn.
    await null;
    while (this.#waiting.length > 0 && !this.#isClosed) {
      const batch = this.#waiting.splice(0);
      await this.#save(batch.flatMap(({ writes }) => writes));
      for (const { saved } of this.#isClosed ? [] : batch) saved();
    }
    this.#saving = null;
  }

  async #save(writes: readonly StoredWrite[]): Promise<void> {
    const snapshot = writes.findLastIndex(isSnapshot);
    this.#identities = [...this.#identities, ...writes.filter(({ kind }) => kind === 'identities')].slice(-1);
    const save = () => (snapshot === -1 ? this.#file.append(writes) : this.#file.replace([...writes.slice(snapshot), ...this.#identities]));
    while (writes.length > 0 && !this.#isClosed && !(await save())) {
      if (!this.isFull) this.becameFull();
      this.isFull = true;
      await sleep(retryWhenFullMs);
    }
    this.isFull = false;
    if (snapshot !== -1) this.#isSnapshotWaiting = false;
  }
}
