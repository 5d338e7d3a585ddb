// A file of JSON lines to which all threads of a run append.

import { constants } from 'node:fs';
import type { Method } from '../tracer/base/patch.ts';
import type { Internals } from './internals.ts';

// Captured at startup, because the program may replace it.
const { parse, stringify } = JSON;
/** The lines that each open log has written. */
const written: Set<string>[] = [];

/** For a process that takes part in another run, whose logs are empty. */
export function forgetLogged(): void {
  for (const logged of written) logged.clear();
}

/**
 * The returned function writes at once, so that a killed process loses nothing, and logs each entry only once.
 * Open the log before the functions for files are replaced.
 */
export function openSharedLog<Entry>({ binding }: Internals, path: string): (entry: Entry) => void {
  const files = binding('fs');
  const writeFile = (files.writeFileUtf8 as Method).bind(files);
  return openLog((line) => writeFile(path, line, constants.O_WRONLY | constants.O_CREAT | constants.O_APPEND, 0o600));
}

/** The returned function reads the complete lines of all threads. Open it before the functions for files are replaced. */
export function openSharedLogReader<Entry>({ binding }: Internals, path: string): () => readonly Entry[] {
  const files = binding('fs');
  const exists = (files.existsSync as Method).bind(files);
  const readFile = (files.readFileUtf8 as Method).bind(files);
  return () => {
    try {
      const text = exists(path) ? (readFile(path, constants.O_RDONLY) as string) : '';
      const lines = text.split('\n').slice(0, -1);
      return lines.map((line) => parse(line) as Entry);
    } catch {
      // The process has outlived its run, or has no free descriptor.
      return [];
    }
  };
}

/** As {@link openSharedLog}, for a thread without the internals. */
export function openLog<Entry>(append: (line: string) => void): (entry: Entry) => void {
  const logged = new Set<string>();
  written.push(logged);
  return (entry) => {
    const line = `${stringify(entry)}\n`;
    if (logged.has(line)) return;
    try {
      append(line);
      logged.add(line);
    } catch {
      // The process has outlived its run, or has no free descriptor. Neither may fail the call of the program.
    }
  };
}
