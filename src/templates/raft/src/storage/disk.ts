// The file system as the log needs it, so that tests can cut the power, fill the disk or break it.

import fs from 'node:fs';
import { dirname, resolve } from 'node:path';
import { promisify } from 'node:util';

const syncData = promisify(fs.fdatasync);

export interface Disk {
  /** Returns null if the file does not exist. */
  readonly read: (path: string) => Buffer | null;
  /** Opens a file to write to it, and creates it if necessary. Its name is safe from a power cut after its next `sync`. */
  readonly open: (path: string) => DiskFile;
  /** Replaces a file by another one. Both must be closed. A power cut can undo this until the file is opened and synchronized. */
  readonly rename: (from: string, to: string) => void;
}

export interface DiskFile {
  /** Writes all bytes, or throws. They can be lost in a power cut until `sync` has resolved. */
  readonly write: (bytes: Buffer, position: number) => void;
  readonly truncate: (length: number) => void;
  readonly sync: () => Promise<void>;
  readonly close: () => void;
}

export const realDisk: Disk = {
  read: (path) => (fs.existsSync(path) ? fs.readFileSync(path) : null),
  open(path) {
    const folder = resolve(dirname(path));
    // A new folder can vanish in a power cut until the one that contains it is saved.
    const firstCreated = fs.mkdirSync(folder, { recursive: true });
    for (let each = folder; firstCreated !== undefined && each.length >= firstCreated.length; each = dirname(each))
      syncFolder(dirname(each));
    const file = fs.openSync(path, fs.constants.O_WRONLY | fs.constants.O_CREAT);
    syncFolder(folder);
    return {
      write(bytes, position) {
        for (let done = 0; done < bytes.length;) done += fs.writeSync(file, bytes, done, bytes.length - done, position + done);
      },
      truncate: (length) => fs.ftruncateSync(file, length),
      sync: () => syncData(file),
      close: () => fs.closeSync(file),
    };
  },
  rename: fs.renameSync,
};

function syncFolder(path: string): void {
  // NTFS saves the name of a file when the file is synchronized. See "What a power cut can't take" in the README.
  if (process.platform === 'win32') return;
  const folder = fs.openSync(path, 'r');
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}
