// Writes and reads the schedule of a failure, and finds the command that belongs to it.

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { tracesFolderName } from '../../model/contract/launch.ts';
import {
  type ClusterScheduleFile,
  clusterScheduleVersion,
  isOfCluster,
  parseScheduleFile,
  type ScheduleFile,
  scheduleExtension,
  scheduleFileVersion,
} from '../../model/schedule/scheduleFile.ts';
import { outlineCommand } from '../../model/texts/commandOutline.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { claimUnused, removeOwn } from '../../ownFiles/ownFiles.ts';
import { describeSystemError, HostError, reportAsUnwritable } from '../errors.ts';
import { writePrivateFile } from '../files/atomicFile.ts';
import { openCacheFolder } from '../files/cacheFolder.ts';
import { createFolders } from '../files/createFolders.ts';
import { checkSameKind } from '../files/outputKinds.ts';
import { makeRunId } from '../launch/prepareRun.ts';
import { findRecordedCommand, rememberRun } from '../traces/runHistory.ts';
import { makeTracesFolder, traceNameOf } from '../traces/tracesFolder.ts';
import { valueOrNull } from '../valueOrNull.ts';

type Unsaved<File> = Omit<File, 'version' | 'runId'>;

const maxFileBytes = 200e6;
const extensions = { schedule: scheduleExtension as string, trace: '.ctrace' as string };

/**
 * Creates the folder of the file, so that a wrong `out` does not cost a whole exploration. A search runs without its default folder too.
 * @throws HostError OUTPUT_UNWRITABLE
 */
export function prepareOutputPath(kind: keyof typeof extensions, cwd: string, out: string | undefined, program: string): string {
  // The file is written much later, so its absence does not show that no other search has chosen the name.
  const name = `${traceNameOf(program, new Date())}-${randomBytes(3).toString('hex')}${extensions[kind]}`;
  const path = out === undefined ? join(cwd, tracesFolderName, name) : resolve(cwd, out);
  if (out === undefined) {
    valueOrNull(() => makeTracesFolder(dirname(path)));
    return path;
  }
  return reportAsUnwritable(path, () => {
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) throw new Error('expected a file, found a folder');
    checkSameKind(path, kind);
    createFolders(dirname(path));
    return path;
  });
}

/** The folder may have been deleted during the search. @throws HostError OUTPUT_UNWRITABLE */
export function restoreFolderOf(path: string): void {
  const folder = dirname(path);
  if (!existsSync(folder))
    reportAsUnwritable(path, () => (basename(folder) === tracesFolderName ? makeTracesFolder(folder) : createFolders(folder)));
}

/** `failure.command` is not masked yet. @throws HostError OUTPUT_UNWRITABLE */
export function saveFailure(path: string, failure: Unsaved<ScheduleFile> | Unsaved<ClusterScheduleFile>): void {
  const masked = maskCommand(failure.command);
  const command = failure.isProgram ? masked : outlineCommand(masked);
  const version = 'threads' in failure ? scheduleFileVersion : clusterScheduleVersion;
  const file = { version, runId: makeRunId(), ...failure, command };
  restoreFolderOf(path);
  reportAsUnwritable(path, () => writePrivateFile(path, [Buffer.from(`${JSON.stringify(file)}\n`)]));
  const history = openCacheFolder(process.env);
  // A masked command would not work.
  if (history !== null && String(masked) === String(failure.command)) rememberRun(history, { ...entryOf(file), command: masked });
}

/** Returns a function that takes back a later {@link saveFailure}, for a failure that further runs have refuted. */
export function rememberFile(path: string): () => void {
  restoreFolderOf(path);
  const before = reportAsUnwritable(path, () => (claimUnused(path) ? null : readFileSync(path)));
  return () => void reportAsUnwritable(path, () => (before === null ? removeOwn(path) : writeFileSync(path, before)));
}

/** A passing run is saved beside the file of `--out`, which only a failure writes. Null if that would replace anything but a passing run. */
export function passingPathOf(out: string): string | null {
  const path = `${stemOf(out)}-passing${scheduleExtension}`;
  return !existsSync(path) || valueOrNull(() => !readSchedule(path).failure?.signature) === true ? path : null;
}

/** The folder beside the file of a search that has the schedule of each outcome. */
export function outcomesFolderOf(path: string): string {
  return `${stemOf(path)}-outcomes`;
}

export function stemOf(path: string): string {
  return path.replace(/(?:\.schedule)?\.json$/, '');
}

/** As {@link readSchedule}, for the steps of threads. */
export function readFailure(path: string): ScheduleFile {
  const schedule = readSchedule(path);
  if (isOfCluster(schedule))
    throw new HostError('INPUT_MISSING', `${path}: expected the schedule of a test, found the schedule of a cluster`);
  return schedule;
}

/** @throws HostError INPUT_MISSING, TraceFormatError */
export function readSchedule(path: string): ScheduleFile | ClusterScheduleFile {
  let json: string;
  try {
    const stats = statSync(path);
    if (!stats.isFile() || stats.size > maxFileBytes) throw new Error('expected a file of at most 200 MB');
    json = readFileSync(path, 'utf8');
  } catch (error) {
    throw new HostError('INPUT_MISSING', `${path}: cannot be read: ${describeSystemError(error)}`, { cause: error });
  }
  return parseScheduleFile(json, path);
}

/** Returns null unless this user has explored this command on this machine: a file from elsewhere must not choose what runs. */
export function findExploredCommand(file: ScheduleFile | ClusterScheduleFile): readonly string[] | null {
  const history = openCacheFolder(process.env);
  return history === null ? null : findRecordedCommand(history, entryOf(file));
}

/** The file of invariants is code too, so the history vouches for its path. */
function entryOf(
  file: Pick<ScheduleFile, 'runId' | 'cwd' | 'command'> & { readonly invariants?: string | null },
): Pick<ScheduleFile, 'runId' | 'cwd' | 'command'> {
  return { ...file, runId: file.invariants ? `${file.runId} ${file.invariants}` : file.runId };
}

/** Moves a trace out of the temporary folder of a search. @throws HostError OUTPUT_UNWRITABLE */
export function saveTrace(temporary: string, path: string): void {
  restoreFolderOf(path);
  const isMoved = valueOrNull(() => renameSync(temporary, path)) !== null;
  if (!isMoved) reportAsUnwritable(path, () => writePrivateFile(path, [readFileSync(temporary)]));
}
