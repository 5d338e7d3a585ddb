// The limits of a run's segment files: how large they become, and which ones are deleted.

import { type RecordingLimits, type SegmentName, samplerPid } from '../contract/launch.ts';
import { triggerFileName, triggerKinds } from '../contract/triggers.ts';

/** About half a million records. A file is the smallest part that can be replayed, so this decides how long the report of a run takes. */
const largeFileBytes = 2 << 20;
/** Maximum size of one file, as a share of the run's size limit. */
const maxFileShare = 1 / 16;

/** Maximum size of a file, even if it can't be continued in a new one. */
export function maxFileBytes({ bytes }: RecordingLimits): number {
  return (bytes ?? Infinity) * maxFileShare;
}

/** Size at which a file is continued in a new one. */
export function fullFileBytes(limits: RecordingLimits): number {
  return Math.min(largeFileBytes, maxFileBytes(limits));
}

export interface SegmentOnDisk extends SegmentName {
  readonly path: string;
  readonly bytes: number;
  readonly modifiedMs: number;
}

/** A trigger that has waited this long for its trace has nobody to save it. */
const maxSaveDelayMs = 60_000;

/**
 * When the time to keep ends: now, or at the oldest trigger whose trace is not saved yet. On a busy machine, the launcher can be later
 * than the whole time to keep.
 * @param statusOf - of a file in the run's folder; undefined if it does not exist
 */
export function endOfKeptTime(
  nowMs: number,
  statusOf: (name: string) => { readonly size: number; readonly mtimeMs: number } | undefined,
): number {
  return triggerKinds.reduce((endMs, kind) => {
    const report = statusOf(triggerFileName(kind));
    const isPending = report !== undefined && report.size > 0 && nowMs - report.mtimeMs < maxSaveDelayMs;
    return isPending ? Math.min(endMs, report.mtimeMs) : endMs;
  }, nowMs);
}

/**
 * Returns the files that exceed the limits, oldest first. Keeps the last file of each thread, unless the thread has ended and another one
 * has newer records: the trace of a run is never empty, even if a single file exceeds the limits.
 * O(files log files), and one call of `hasEnded` for each last file that exceeds the limits.
 */
export function expiredFiles(
  files: readonly SegmentOnDisk[],
  { keepNs, bytes: limit }: RecordingLimits,
  nowMs: number,
  hasEnded: (last: SegmentOnDisk) => boolean,
): readonly SegmentOnDisk[] {
  let total = files.reduce((sum, { bytes }) => sum + bytes, 0);
  const oldestMs = keepNs === null ? -Infinity : nowMs - keepNs / 1e6;
  const isLast = lastFiles(files);
  const oldestFirst = files.slice().sort((a, b) => a.modifiedMs - b.modifiedMs || a.fileIndex - b.fileIndex);
  const newest = oldestFirst.findLast((file) => file.pid !== samplerPid && isLast(file));
  return oldestFirst.filter((file) => {
    if (file.modifiedMs >= oldestMs && (limit === null || total <= limit)) return false;
    if (isLast(file) && (file === newest || !hasEnded(file))) return false;
    total -= file.bytes;
    return true;
  });
}

/** Returns a function that checks whether a file is the last one of its thread. */
export function lastFiles(files: readonly SegmentName[]): (file: SegmentName) => boolean {
  const last = new Map<string, number>();
  const threadOf = ({ pid, startNs, threadId }: SegmentName): string => `${pid} ${startNs} ${threadId}`;
  // No `for…of`, because a traced program may have replaced the array iterator.
  files.forEach((file) => {
    last.set(threadOf(file), Math.max(file.fileIndex, last.get(threadOf(file)) ?? 0));
  });
  return (file) => file.fileIndex === last.get(threadOf(file));
}
