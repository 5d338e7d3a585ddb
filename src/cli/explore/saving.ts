// Lets a search keep its result if its files can't be written, as in a full or read-only folder.

import { HostError } from '../../host/errors.ts';

export class Saving {
  /** The first file that could not be written, and the reason. */
  problem: string | undefined;
  readonly #missing = new Set<string>();

  /** Returns whether `write` has written the file. */
  save(path: string, write: () => void): boolean {
    try {
      write();
      this.#missing.delete(path);
      return true;
    } catch (error) {
      this.#missing.add(path);
      this.note(error);
      return false;
    }
  }

  /** Null if the last attempt to save the file has failed. */
  pathIfSaved(path: string | null): string | null {
    return path === null || this.#missing.has(path) ? null : path;
  }

  /** @throws the error, unless it says that a file can't be written */
  note(error: unknown): null {
    if (!(error instanceof HostError && error.code === 'OUTPUT_UNWRITABLE')) throw error;
    this.problem ??= error.message;
    return null;
  }
}
