// The commands that this user has run on this machine, by run. A trace can come from anywhere, so its command is not run unseen.

import { appendFileSync, readFileSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { RunManifest } from '../../model/contract/launch.ts';
import { cleanText } from '../../model/texts/cleanText.ts';
import { outlineCommand } from '../../model/texts/commandOutline.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** One JSON array per run: its id, folder and command. */
const fileName = 'history.ndjson';
/** The file is then renamed, and replaces the previous one. */
const maxBytes = 1 << 20;

type RecordedCommand = Pick<RunManifest, 'runId' | 'cwd' | 'command'>;

/** @param folder - a folder that only the user can write. Never throws: without an entry, the user is asked before the command is repeated */
export function rememberRun(folder: string, { runId, cwd, command }: RecordedCommand): void {
  const file = join(folder, fileName);
  try {
    if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) > maxBytes) renameSync(file, `${file}.old`);
    appendFileSync(file, `${JSON.stringify([runId, cwd, ...command])}\n`, { mode: 0o600 });
  } catch {
    // The disk is full or read-only.
  }
}

/** Returns the command as it was run; null if this user has not run it on this machine, or the trace was changed. */
export function findRecordedCommand(folder: string, trace: RecordedCommand): readonly string[] | null {
  const start = JSON.stringify([trace.runId]).slice(0, -1);
  const line = [fileName, `${fileName}.old`].flatMap((name) => readLines(join(folder, name))).find((each) => each.startsWith(start));
  if (line === undefined) return null;
  const [, cwd = '', ...command] = JSON.parse(line) as readonly string[];
  // Readers have cleaned the texts of the trace.
  const isInTrace = (words: readonly string[]): boolean =>
    JSON.stringify([cwd, ...words].map(cleanText)) === JSON.stringify([trace.cwd, ...trace.command]);
  return isInTrace(command) || isInTrace(outlineCommand(command)) ? command : null;
}

function readLines(file: string): readonly string[] {
  // Without the last line, which may be incomplete.
  return valueOrNull(() => readFileSync(file, 'utf8').split('\n').slice(0, -1)) ?? [];
}
