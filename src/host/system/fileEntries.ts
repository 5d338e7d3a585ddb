// Replaces and links files, within what the platform allows.

import { copyFileSync, renameSync, statSync, symlinkSync, writeFileSync } from 'node:fs';

/** On Windows, a file can't be renamed or replaced while a reader or a virus scanner has it open. */
const inUseCodes: readonly unknown[] = ['EPERM', 'EACCES', 'EBUSY'];
const pausesMs = [1, 2, 5, 10, 20, 50, 100, 200, 400, 600, 600];

/** Renames a file over another one. On Windows, waits up to two seconds until both are closed. @throws the Node.js system error */
export function replaceFile(
  from: string,
  to: string,
  platform: NodeJS.Platform = process.platform,
  rename: typeof renameSync = renameSync,
): void {
  for (const pauseMs of platform === 'win32' ? pausesMs : []) {
    try {
      rename(from, to);
      return;
    } catch (error) {
      if (!inUseCodes.includes((error as NodeJS.ErrnoException).code)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
    }
  }
  rename(from, to);
}

/** Readers see the old text or the new one. For a folder that only this user can write to. @throws the Node.js system error */
export function replaceText(path: string, text: string): void {
  writeFileSync(`${path}.part`, text, { mode: 0o600 });
  replaceFile(`${path}.part`, path);
}

/**
 * Makes a file or folder available at another path. On Windows, users may only link folders, so a file is copied.
 * @param original - says what the target is, if that does not exist yet
 * @throws the Node.js system error
 */
export function linkEntry(target: string, path: string, original: string = target, platform: NodeJS.Platform = process.platform): void {
  if (platform === 'win32' && statSync(original, { throwIfNoEntry: false })?.isFile()) copyFileSync(original, path);
  else symlinkSync(target, path, 'junction');
}
