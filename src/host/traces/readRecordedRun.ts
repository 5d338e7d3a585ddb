// Reads the structure of a run from a trace file or from the folder of a run, finished or not. Records are read when they are needed.

import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { manifestFileName, type RunManifest, type SegmentName } from '../../model/contract/launch.ts';
import { TraceFormatError } from '../../model/errors.ts';
import { convertFrames } from '../../model/olderLayouts/convert.ts';
import type { ByteSource } from '../../model/stored/byteSource.ts';
import { parseManifest } from '../../model/stored/manifest.ts';
import { type RecordedRun, type RecordedThread, readRunFrom } from '../../model/stored/recordedRun.ts';
import { describeSystemError, HostError } from '../errors.ts';
import { openSource, withSource } from '../files/fileBytes.ts';
import { type ListedSegment, listThreads } from '../runFolder/runFolder.ts';
import { readSegment } from '../runFolder/segmentFrames.ts';
import { maskOlderRun, maskRun, type RunInFolder } from './maskRun.ts';

/** A manifest contains a command line and the facts of a machine. */
const maxManifestBytes = 16 * 1024 * 1024;

/**
 * Damaged files and unreadable segments are reported in `damage` of the result.
 * @throws HostError INPUT_MISSING if the path can't be read; TraceFormatError if it contains no part of a trace. Both messages include the path.
 */
export function readRecordedRun(path: string): RecordedRun {
  try {
    return statSync(path).isDirectory() ? readRunFolder(path) : maskOlderRun(readRunFrom(openSource(path), crc32));
  } catch (error) {
    if (error instanceof TraceFormatError) throw new TraceFormatError(error.code, `${path}: ${error.message}`, { cause: error });
    throw new HostError('INPUT_MISSING', `${path}: cannot be read: ${describeSystemError(error)}`, { cause: error });
  }
}

/**
 * @param endOf - returns the end of a thread that has not recorded it; undefined if unknown
 * @param known - segments that can no longer change, by path; they are not read again
 * @throws TraceFormatError if it is not the folder of a run; the Node.js system error if it can't be read
 */
export function readRunFolder(folder: string, endOf?: EndOf, known?: KnownSegments): RunInFolder {
  return readThreads(readManifest(folder), listThreads(folder), endOf, known);
}

type EndOf = (thread: SegmentName) => number | undefined;
type KnownSegments = ReadonlyMap<string, RecordedThread>;

/** @param listed - the segments of each thread */
export function readThreads(
  manifest: RunManifest,
  listed: readonly (readonly ListedSegment[])[],
  endOf?: EndOf,
  known?: KnownSegments,
): RunInFolder {
  const damage: string[] = [];
  const threads = listed.map((segments) => {
    const thread = joinSegments(segments.map((segment) => known?.get(segment.path) ?? tryReadSegment(segment, damage)));
    const first = segments[0]!;
    return { ...thread, frames: convertFrames(manifest, thread.frames), endNs: thread.endNs ?? endOf?.(first), firstFile: first.path };
  });
  const run = maskRun({
    manifest,
    threads: threads.filter(({ frames }) => frames.length > 0),
    damage: damage.length === 0 ? null : damage.join('; '),
  });
  return maskOlderRun(run);
}

/** @throws TraceFormatError if it is not the folder of a run */
export function readManifest(folder: string): RunManifest {
  try {
    return parseManifest(withSource(join(folder, manifestFileName), readManifestText));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    throw new TraceFormatError('TRACE_NOT_A_TRACE', `expected the folder of a run, found no ${manifestFileName} in it`, { cause: error });
  }
}

function readManifestText(source: ByteSource): string {
  if (source.size > maxManifestBytes)
    throw new TraceFormatError(
      'TRACE_NOT_A_TRACE',
      `${manifestFileName}: expected at most ${maxManifestBytes} bytes, found ${source.size}`,
    );
  return new TextDecoder().decode(source.read(0, source.size));
}

function joinSegments(segments: readonly RecordedThread[]): RecordedThread {
  return {
    frames: segments.flatMap(({ frames }) => frames),
    cutBytes: segments.reduce((sum, { cutBytes }) => sum + cutBytes, 0),
    endNs: segments.at(-1)?.endNs,
  };
}

/** Returns no frames if the segment can't be read, and adds the reason to `damage`. */
function tryReadSegment(segment: ListedSegment, damage: string[]): RecordedThread {
  try {
    return readSegment(segment);
  } catch (error) {
    // The thread has just deleted the file, because its records are too old, or has not written to it yet.
    const isEmpty = (error as NodeJS.ErrnoException).code === 'ENOENT' || (error as TraceFormatError).code === 'TRACE_EMPTY';
    const why = error instanceof TraceFormatError ? error.message : `cannot be read: ${describeSystemError(error)}`;
    if (!isEmpty) damage.push(`${basename(segment.path)}: ${why}`);
    return { frames: [], cutBytes: 0 };
  }
}
