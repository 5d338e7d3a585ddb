// Deletes the files of ended threads when a run exceeds its limits. The threads themselves delete only files that they continue elsewhere.

import { rmSync, statSync } from 'node:fs';
import { type ExpiredThreads, type RecordingLimits, samplerPid } from '../../model/contract/launch.ts';
import { expiredFiles, lastFiles, type SegmentOnDisk } from '../../model/stored/segmentLimits.ts';
import { listSegments } from '../runFolder/runFolder.ts';
import { readSegment, totalRecords } from '../runFolder/segmentFrames.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** Segments with their current sizes. Those that were just deleted are omitted. */
export function measureSegments(folder: string): readonly SegmentOnDisk[] {
  return listSegments(folder).flatMap((segment) => {
    const file = statSync(segment.path, { throwIfNoEntry: false });
    return file === undefined ? [] : [{ ...segment, bytes: file.size, modifiedMs: file.mtimeMs }];
  });
}

/**
 * Deletes the files that exceed the limits.
 * @param isKilled - whether the process with this pid has ended without closing its files
 * @returns `before`, plus the threads that have no files any more
 */
export function deleteExpired(
  files: readonly SegmentOnDisk[],
  limits: RecordingLimits,
  before: ExpiredThreads | undefined,
  isKilled: (pid: number) => boolean,
): ExpiredThreads | undefined {
  const isLast = lastFiles(files);
  // The time to keep ends with the last records, so that the trace is not empty if nothing was recorded since then.
  const lastMs = files.reduce((last, { pid, modifiedMs }) => (pid === samplerPid ? last : Math.max(last, modifiedMs)), 0);
  const hasEnded = ({ pid, ...last }: SegmentOnDisk): boolean =>
    pid !== samplerPid && (isKilled(pid) || valueOrNull(() => readSegment({ pid, ...last }).endNs) != null);
  let expired = before;
  for (const file of expiredFiles(files, limits, lastMs, hasEnded)) {
    if (isLast(file)) {
      expired = {
        threads: (expired?.threads ?? 0) + 1,
        records: (expired?.records ?? 0) + (valueOrNull(() => totalRecords(file)) ?? 0),
        lastStartNs: Math.max(expired?.lastStartNs ?? 0, file.startNs),
      };
    }
    // The thread may have deleted the file itself.
    rmSync(file.path, { force: true });
  }
  return expired;
}
