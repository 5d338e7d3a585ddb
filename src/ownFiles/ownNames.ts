// The names that the product reserves for its files and folders. No program would choose them for its own data.

/** The folder in which `build.ctrace` is recorded is `build.ctrace-run`. */
export const runFolderExtension = '.ctrace-run';
/** At least six characters that make the name unique follow it. It is short, because the paths of Unix sockets are limited. */
export const temporaryPrefix = 'ctrace-tmp-';
/** The start of a name that the product has chosen for a run, as in `2026-11-21T09-15-30-server`. */
export const timePrefix: RegExp = /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d-/;

const temporaryName = /(?:^|\.)ctrace-tmp-[\w-]{6,}$/;
/** Only earlier releases write `json` and `words`. */
const cacheEntryName = /^[a-z\d]{23,}\.(?:code|texts|story|json|words)(?:\.\d+-\d+)?$/;
/** VS Code names the storage of an extension after its id. */
const extensionStorageName = 'trace-concurrency.trace-concurrency';
/** The product's folder in the cache of the user. A clone of this project has the same name, so the name alone proves nothing. */
export const cacheFolderName = 'trace-concurrency';

// Captured at startup, because a traced program may replace it.
const readNs = process.hrtime.bigint;

/** Returns a reserved path beside `path`, for content that is renamed to `path` when it is complete. */
export function temporaryPathOf(path: string): string {
  return `${path}.${temporaryPrefix}${process.pid}-${readNs().toString(36)}`;
}

export function isTemporaryName(name: string): boolean {
  return temporaryName.test(name);
}

export function isCacheEntryName(name: string): boolean {
  return cacheEntryName.test(name);
}

/** Whether a folder of this name belongs to the product with all that it contains. */
export function isOwnFolderName(name: string): boolean {
  return name.endsWith(runFolderExtension) || name === extensionStorageName || isTemporaryName(name);
}

/** Whether a file of this name is a trace, or an entry of the cache. */
export function isOwnFileName(name: string, folderName: string): boolean {
  return name.endsWith('.ctrace') || (folderName === cacheFolderName && isCacheEntryName(name));
}

/** Whether a path is that of the failing or the passing run that a search has recorded. */
export function isTraceOfSearch(path: string): boolean {
  return /-(?:failing|passing)\.ctrace$/.test(path);
}
