// The default folder for traces, and the names of new traces.

import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import { timePrefix } from '../../ownFiles/ownNames.ts';
import { HostError } from '../errors.ts';
import { createFolders } from '../files/createFolders.ts';

const writableByAll = 0o002;
/** In a folder with this bit, such as /tmp, only the owner of an entry can replace it. */
const sticky = 0o1000;

/**
 * Creates a folder for traces that only its owner can read, and excludes it from Git. Does not change an existing folder, which may
 * contain other files of the user. @throws HostError OUTPUT_UNWRITABLE if another user could replace the files in it; the Node.js system error
 */
export function makeTracesFolder(folder: string, mode = 0o700): void {
  if (createFolders(folder, mode)) writeFileSync(join(folder, '.gitignore'), '*\n');
  else if (!isTrusted(folder))
    throw new HostError('OUTPUT_UNWRITABLE', `${folder}: expected a folder that no other user can write; delete it, or use --out FILE`);
}

/**
 * Whoever can replace the entries of the parent folder is trusted, because they could also replace this folder, or change the program.
 * That is its owner, and on a mount where every folder has the mode 0777, everybody. Code is never loaded from there: see `readCacheFile`.
 */
function isTrusted(folder: string): boolean {
  // Windows has no user ids. There, the folder's access control list protects the files.
  if (process.geteuid === undefined) return true;
  const { uid, mode } = statSync(folder);
  const parent = statSync(dirname(folder));
  const isParentOpen = (parent.mode & (writableByAll | sticky)) === writableByAll;
  return ((mode & writableByAll) === 0 || isParentOpen) && (uid === process.geteuid() || uid === parent.uid);
}

/** Returns a name for the trace of a program, without extension: `2026-11-21T09-15-30-crawler`, in local time. */
export function traceNameOf(program: string, now: Date): string {
  // Without characters that are invalid in file names on Windows.
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000);
  return `${local.toISOString().slice(0, 19).replaceAll(':', '-')}-${cleanFileName(basename(program, extname(program)))}`;
}

/** Not a literal, and only used if necessary: V8 needs half a millisecond for these classes, which would delay the program. */
const notInNames = String.raw`[^\p{L}\p{N}._-]+`;

function cleanFileName(text: string): string {
  const name = (/^[\w.-]*$/.test(text) ? text : text.replaceAll(new RegExp(notInNames, 'gu'), '-')).slice(0, 60);
  return name === '' || /^[.-]+$/.test(name) ? 'program' : name;
}

/** Whether a trace file still has a name from {@link traceNameOf}. Returns false if the user has renamed it. */
export function hasGeneratedName(file: string): boolean {
  return timePrefix.test(basename(file)) && file.endsWith('.ctrace');
}

/** The trace of a folder that was written last. */
export function findLatestTrace(folder: string): string | undefined {
  const paths = (attempt(() => readdirSync(folder)) ?? []).filter((name) => name.endsWith('.ctrace')).map((name) => join(folder, name));
  const modifiedMs = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return paths.sort((a, b) => modifiedMs(b) - modifiedMs(a))[0];
}
