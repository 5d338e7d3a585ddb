// Chooses the file name of a new trace, and deletes old traces.

import { accessSync, constants, existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { hasGeneratedName, makeTracesFolder, traceNameOf } from '../../host/traces/tracesFolder.ts';

/**
 * Returns an unused path in `folder`, such as `2026-11-21T09-15-30-crawler.ctrace`, in local time. Creates the folder if necessary.
 * @throws the Node.js system error if the folder can't be written
 */
export function newTracePath(folder: string, program: string, now: Date): string {
  makeTracesFolder(folder);
  accessSync(folder, constants.W_OK);
  const stem = traceNameOf(program, now);
  for (let attempt = 1; ; attempt++) {
    const path = join(folder, attempt === 1 ? stem : `${stem}-${attempt}`);
    if (!existsSync(path) && !existsSync(`${path}.ctrace`)) return `${path}.ctrace`;
  }
}

/** Deletes all but the newest `keep` traces, except renamed ones; 0 keeps all. */
export function deleteOldTraces(folder: string, keep: number): void {
  if (keep === 0) return;
  const oldestFirst = readdirSync(folder)
    .filter((name) => hasGeneratedName(name) && statSync(join(folder, name)).isFile())
    .sort();
  for (const name of oldestFirst.slice(0, Math.max(0, oldestFirst.length - keep))) rmSync(join(folder, name), { force: true });
}
