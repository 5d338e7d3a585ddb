// The folder of a run: its path, its manifest, and the segments to which the threads of the program append.

import { constants, existsSync, lstatSync, mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import {
  manifestFileName,
  parseSegmentFileName,
  type RunManifest,
  type SegmentName,
  segmentFileName,
  tracesFolderName,
} from '../../model/contract/launch.ts';
import { isOwn, removeOwn, removeOwnEmptyFolder, removeOwnFile } from '../../ownFiles/ownFiles.ts';
import { runFolderExtension, temporaryPathOf } from '../../ownFiles/ownNames.ts';
import { describeSystemError, HostError } from '../errors.ts';
import { checkReplaceable } from '../files/atomicFile.ts';
import { createFolders } from '../files/createFolders.ts';
import { withDescriptor } from '../files/fileBytes.ts';
import { checkSameKind } from '../files/outputKinds.ts';
import { replaceFile } from '../system/fileEntries.ts';
import { outFileName, stemOfTrace, traceOfRunFolder } from '../traces/traceOnDisk.ts';
import { makeTracesFolder, traceNameOf } from '../traces/tracesFolder.ts';
import { valueOrNull } from '../valueOrNull.ts';

export interface RunPaths {
  /** Absolute path of the folder of the run, which exists while the program runs. */
  readonly folder: string;
  /** Absolute path of the `.ctrace` file that is written at the end. */
  readonly file: string;
}

/**
 * Creates the folder for a run: `.trace-concurrency/<time>-<program>.ctrace-run/`, or a folder next to `out`.
 * @throws HostError OUTPUT_UNWRITABLE if the folder can't be created or `out` is not a file
 */
export function makeRunFolder(cwd: string, out: string | undefined, program: string, now: Date): RunPaths {
  const wanted = out === undefined ? join(cwd, tracesFolderName, `${traceNameOf(program, now)}.ctrace`) : resolve(cwd, out);
  try {
    if (out !== undefined) checkReplaceable(wanted, out);
    checkSameKind(wanted, 'trace');
    if (out === undefined) makeTracesFolder(dirname(wanted));
    else createFolders(dirname(wanted));
    return createUnusedFolder(wanted, out !== undefined);
  } catch (error) {
    if (error instanceof HostError) throw error;
    const advice = out === undefined ? '; use --out FILE to write the trace elsewhere' : '';
    const text = `${out ?? dirname(wanted)}: cannot be written: ${describeSystemError(error)}${advice}`;
    throw new HostError('OUTPUT_UNWRITABLE', text, { cause: error });
  }
}

/** Creates the folder for a run in a traces folder. @throws like {@link makeTracesFolder} */
export function makeRunFolderIn(traces: string, program: string, now: Date): RunPaths {
  makeTracesFolder(traces);
  return createUnusedFolder(join(traces, `${traceNameOf(program, now)}.ctrace`), false);
}

/** Appends a number if the name is taken: two runs may start in the same second, and a killed run leaves its folder behind. */
function createUnusedFolder(wanted: string, fixedFile: boolean): RunPaths {
  const stem = stemOfTrace(wanted);
  for (let attempt = 1; ; attempt++) {
    const folder = (attempt === 1 ? stem : `${stem}-${attempt}`) + runFolderExtension;
    const file = fixedFile ? wanted : traceOfRunFolder(folder);
    if (!fixedFile && statSync(file, { throwIfNoEntry: false }) !== undefined) continue;
    try {
      mkdirSync(folder, { mode: 0o700 });
      if (file !== traceOfRunFolder(folder)) writeFileSync(join(folder, outFileName), basename(file), { flag: 'wx', mode: 0o600 });
      return { folder, file };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}

/** Replaces the manifest atomically. If the disk is full, overwrites it: the end of the run fits into the space that the file already has. */
export function writeManifest(folder: string, manifest: RunManifest): void {
  const file = join(folder, manifestFileName);
  const text = `${JSON.stringify(manifest)}\n`;
  const part = `${file}.part`;
  try {
    valueOrNull(() => removeOwnFile(part));
    // `wx` does not follow a link.
    writeFileSync(part, text, { flag: 'wx', mode: 0o600 });
    replaceFile(part, file);
  } catch (error) {
    // Another user could have put a hard link in place of the manifest.
    if (!existsSync(file) || belongsToOtherUser(folder)) throw error;
    withDescriptor(file, (descriptor) => writeFileSync(descriptor, text), constants.O_RDWR | constants.O_NOFOLLOW);
    for (const remove of [removeOwnFile, removeOwnEmptyFolder]) valueOrNull(() => remove(part));
  }
}

export function belongsToOtherUser(path: string): boolean {
  return process.geteuid !== undefined && lstatSync(path).uid !== process.geteuid();
}

/** The time since the start of a run on this machine. */
export function runTimeNs({ origin }: Pick<RunManifest, 'origin'>): number {
  return Number(process.hrtime.bigint() - BigInt(origin));
}

/** The time of the last write to a segment, since the start of the run. Valid on any machine that has the folder. */
export function lastWriteNs(folder: string, { startedAt }: RunManifest): number {
  const startMs = Date.parse(startedAt);
  const modifiedMs = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const lastMs = listSegments(folder).reduce((last, { path }) => Math.max(last, modifiedMs(path)), startMs);
  return Math.round((lastMs - startMs) * 1e6);
}

export interface ListedSegment extends SegmentName {
  readonly path: string;
  /** If set, the segment is read through it, even after it was deleted. */
  readonly descriptor?: number;
}

/** Segments in `folder`, sorted by start of their thread and by file index. The segment of the sampler (pid 0) is last. */
export function listSegments(folder: string): readonly ListedSegment[] {
  const segments: ListedSegment[] = [];
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const parts = parseSegmentFileName(entry.name);
    // A folder that came with a workspace can contain pipes and links to devices, which would block a reader.
    if (parts !== null && entry.isFile()) segments.push({ path: join(folder, entry.name), ...parts });
  }
  return segments.sort(
    (a, b) =>
      Number(a.pid === 0) - Number(b.pid === 0) ||
      a.startNs - b.startNs ||
      a.pid - b.pid ||
      a.threadId - b.threadId ||
      a.fileIndex - b.fileIndex,
  );
}

/** For each thread, oldest first, its segment files in order. */
export function listThreads(folder: string): readonly (readonly ListedSegment[])[] {
  return groupByThread(listSegments(folder));
}

export function groupByThread(segments: readonly ListedSegment[]): readonly (readonly ListedSegment[])[] {
  return [...Map.groupBy(segments, (segment) => segmentFileName({ ...segment, fileIndex: 0 })).values()];
}

/**
 * Deletes the folder of a run. Renames it first, so that a process that outlives the run can't create a segment in it meanwhile.
 * Ignores errors: the trace has been written.
 */
export function removeRunFolder(folder: string): void {
  const renamed = temporaryPathOf(folder);
  valueOrNull(() => isOwn(folder) && removeOwn(isRenamed(folder, renamed) ? renamed : folder));
}

function isRenamed(from: string, to: string): boolean {
  try {
    renameSync(from, to);
    return true;
  } catch {
    return false;
  }
}
