// The files of a run's folder that report triggers. An empty one has saved its trace, and keeps threads from reporting its kind again.

import { lstatSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Trigger, type TriggerKind, triggerFileName } from '../../model/contract/triggers.ts';
import { parseTrigger } from '../../model/stored/manifest.ts';
import { removeOwn, removeOwnFile } from '../../ownFiles/ownFiles.ts';
import { replaceFile } from '../system/fileEntries.ts';
import { valueOrNull } from '../valueOrNull.ts';

const maxFileBytes = 4096;

/** Has no effect if the kind has been reported already, or the folder can't be written. */
export function reportTrigger(folder: string, trigger: Trigger): void {
  try {
    writeFileSync(join(folder, triggerFileName(trigger.kind)), JSON.stringify(trigger), { flag: 'wx', mode: 0o600 });
  } catch (error) {
    // A full disk leaves an empty file.
    if ((error as NodeJS.ErrnoException).syscall === 'write') valueOrNull(() => clearTrigger(folder, trigger.kind));
  }
}

export function isReported(folder: string, kind: TriggerKind): boolean {
  return lstatSync(join(folder, triggerFileName(kind)), { throwIfNoEntry: false }) !== undefined;
}

/** Null if there is no valid report that still needs a trace. */
export function readTrigger(folder: string, kind: TriggerKind): Trigger | null {
  const path = join(folder, triggerFileName(kind));
  return valueOrNull(() => {
    const status = lstatSync(path);
    // From a thread without a free descriptor.
    if (status.isSymbolicLink()) return parseTrigger(readlinkSync(path));
    return status.isFile() && status.size <= maxFileBytes ? parseTrigger(readFileSync(path, 'utf8')) : null;
  });
}

/** @throws the Node.js system error, like {@link clearTrigger} */
export function markAsSaved(folder: string, kind: TriggerKind): void {
  const path = join(folder, triggerFileName(kind));
  // Neither `wx` nor the rename follows a link.
  valueOrNull(() => removeOwnFile(`${path}.part`));
  writeFileSync(`${path}.part`, '', { flag: 'wx', mode: 0o600 });
  replaceFile(`${path}.part`, path);
}

export function clearTrigger(folder: string, kind: TriggerKind): void {
  removeOwn(join(folder, triggerFileName(kind)));
}
