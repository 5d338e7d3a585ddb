// Chooses the path of a new trace, so that runs with the same `--out` at the same time don't replace each other's traces.

import { existsSync, statSync } from 'node:fs';

/** Identifies the current content of a file. Null if there is no file with this path. */
export function fileVersion(path: string): string | null {
  const file = statSync(path, { throwIfNoEntry: false });
  return file?.isFile() ? `${file.ino} ${file.mtimeMs}` : null;
}

/** Returns `file`, or the next free name if the file has changed since `previous`, its version at the start of the run. */
export function chooseTracePath(file: string, previous: string | null): string {
  const current = fileVersion(file);
  if (current === null || current === previous) return file;
  const stem = file.replace(/\.ctrace$/, '');
  for (let number = 2; ; number++) {
    const next = `${stem}-${number}${file.slice(stem.length)}`;
    if (!existsSync(next)) return next;
  }
}
