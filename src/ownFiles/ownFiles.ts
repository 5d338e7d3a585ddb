// Deletes and cuts the files that the product has made, and refuses all others.

import {
  closeSync,
  constants,
  existsSync,
  ftruncateSync,
  lstatSync,
  mkdtempSync,
  openSync,
  promises,
  readdirSync,
  realpathSync,
  rmdirSync,
  rmSync,
  type Stats,
  unlinkSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { manifestFileName, pauseFileName } from '../model/contract/launch.ts';
import { isOwnFileName, isOwnFolderName, isTemporaryName, temporaryPrefix, timePrefix } from './ownNames.ts';

// Captured at startup, because a traced program may replace them.
const [lstat, unlink] = [lstatSync, unlinkSync];

/** The paths that were unused when this process claimed them, each with the real path that its folder had then. */
const claimed = new Map<string, string>();

/** Creates a folder with a reserved name that only this user can enter. @throws the Node.js system error */
export function makeTemporaryFolder(parent: string): string {
  return mkdtempSync(join(parent, temporaryPrefix));
}

/**
 * Call this before you create something under an ordinary name that you may have to delete again.
 * @returns false, and claims nothing, if the path is taken
 * @throws the Node.js system error if its folder does not exist
 */
export function claimUnused(path: string): boolean {
  const entry = resolve(path);
  if (statusOf(entry) === undefined) claimed.set(entry, realpathSync(dirname(entry)));
  else claimed.delete(entry);
  return claimed.has(entry);
}

/** Whether the product may delete what is at `path`. If that is a link, the answer is about the link, and not about its target. */
export function isOwn(path: string): boolean {
  const entry = resolve(path);
  const parent = dirname(entry);
  if (isOwnFolder(entry) || isInOwnFolder(entry)) return true;
  if (claimed.has(entry)) return statusOf(entry) === undefined || claimed.get(entry) === realpathSync(parent);
  if (statusOf(entry)?.isDirectory() === true) return false;
  // A run can be resumed under any name of its folder.
  if (basename(entry) === pauseFileName) return hasManifest(parent);
  return isOwnFileName(basename(entry), basename(parent));
}

/** Deletes a file, a link, or a folder with its contents, if it exists. @throws Error unless {@link isOwn}; the Node.js system error */
export function removeOwn(path: string): void {
  const entry = checked(path);
  const status = statusOf(entry);
  if (status === undefined) return;
  if (!status.isDirectory()) ignoringAbsence(() => unlink(entry));
  else if (process.geteuid !== undefined && status.uid !== process.geteuid()) removeFolderOfOtherUser(entry);
  // It tries again, because a process that still has the folder open may create another file.
  else rmSync(entry, { recursive: true, force: true, maxRetries: 5, retryDelay: 20 });
}

/** Deletes a file or a link. @throws like {@link removeOwn}, and also if there is nothing, or a folder */
export function removeOwnFile(path: string): void {
  unlink(checked(path));
}

/** @throws like {@link removeOwn}, and also if somebody has put something into the folder */
export function removeOwnEmptyFolder(path: string): void {
  rmdirSync(checked(path));
}

/** Deletes a temporary file without any blocking call, for a network drive that may hang. Rejects like {@link removeOwn}. */
export async function removeTemporaryFile(path: string): Promise<void> {
  if (!isTemporaryName(basename(path))) throw refusal(path);
  await promises.rm(path, { force: true });
}

/** Sets the size of a file. @throws like {@link removeOwn}, and also for a link */
export function truncateOwn(path: string, size: number): void {
  const descriptor = openSync(checked(path), constants.O_WRONLY | constants.O_NOFOLLOW);
  try {
    ftruncateSync(descriptor, size);
  } finally {
    closeSync(descriptor);
  }
}

/** Returns the path without `..`, so that the system finds the entry that was checked. */
function checked(path: string): string {
  if (!isOwn(path)) throw refusal(path);
  return resolve(path);
}

function refusal(path: string): Error {
  return new Error(`${path} was not made by Trace Concurrency, so it stays as it is`);
}

/** Up to release 7, the folder of a run has no extension. It counts only if the product has chosen its name. */
function isOwnFolder(path: string): boolean {
  return isOwnFolderName(basename(path)) || (timePrefix.test(basename(path)) && hasManifest(path));
}

function hasManifest(folder: string): boolean {
  return existsSync(join(folder, manifestFileName));
}

function isInOwnFolder(entry: string): boolean {
  for (let folder = dirname(entry); folder !== dirname(folder); folder = dirname(folder)) {
    if (statusOf(folder)?.isSymbolicLink() === true) return false;
    if (isOwnFolder(folder)) return true;
  }
  return false;
}

/**
 * The folder of a run can belong to the user to which its program has changed. That user could replace a subfolder by a link while it is
 * deleted, so this does not descend. On Linux, a path through the descriptor also prevents that the folder itself is replaced.
 */
function removeFolderOfOtherUser(folder: string): void {
  const descriptor = openSync(folder, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW);
  try {
    const opened = existsSync(`/proc/self/fd/${descriptor}`) ? `/proc/self/fd/${descriptor}` : folder;
    const entries = readdirSync(opened, { withFileTypes: true });
    for (const file of entries.filter((each) => !each.isDirectory())) ignoringAbsence(() => unlink(join(opened, file.name)));
    for (const inner of entries.filter((each) => each.isDirectory())) rmdirSync(join(opened, inner.name));
  } finally {
    closeSync(descriptor);
  }
  rmdirSync(folder);
}

function statusOf(path: string): Stats | undefined {
  return lstat(path, { throwIfNoEntry: false });
}

function ignoringAbsence(remove: () => void): void {
  try {
    remove();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
