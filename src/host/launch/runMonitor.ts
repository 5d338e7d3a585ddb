// Watches the folder and the processes of a run while it is recorded: applies the limits to threads that have ended, and finds untraced
// processes.

import { lstatSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ExpiredThreads, RecordingLimits, RunManifest, SegmentName } from '../../model/contract/launch.ts';
import { samplerPid, segmentFileName } from '../../model/contract/launch.ts';
import type { SegmentOnDisk } from '../../model/stored/segmentLimits.ts';
import { endOfKeptTime, expiredFiles, lastFiles } from '../../model/stored/segmentLimits.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { listSegments, runTimeNs, writeManifest } from '../runFolder/runFolder.ts';
import { readSegment, totalRecords } from '../runFolder/segmentFrames.ts';
import { isRunning } from '../runFolder/writers.ts';
import { valueOrNull } from '../valueOrNull.ts';
import type { Pace } from './pace.ts';
import { UntracedNodes } from './untracedNodes.ts';

const minIntervalMs = 100;
const maxIntervalMs = 5000;
/** Maximum share of one CPU that monitoring may use. The interval grows to stay below it. */
const maxCpuShare = 1 / 50;

/** No method throws. Does not keep the process alive. */
export class RunMonitor {
  readonly #folder: string;
  readonly #limits: RecordingLimits;
  readonly #manifest: RunManifest;
  readonly #untraced: UntracedNodes | null;
  readonly #killed = new KilledThreads();
  /** If not, the processes may have ended long before the first look. */
  readonly #hasSeenStart: boolean;
  #expired: ExpiredThreads | undefined;
  readonly #pace: Pace;
  #cancel: () => void;

  /** `program`: pid of the program, which has just been started; null if it has ended. */
  constructor(folder: string, limits: RecordingLimits, manifest: RunManifest, program: number | null, pace: Pace) {
    this.#pace = pace;
    this.#hasSeenStart = program !== null;
    this.#folder = folder;
    this.#limits = limits;
    this.#manifest = manifest;
    this.#expired = manifest.expired;
    const ancestor = manifest.adopted?.pid ?? process.pid;
    this.#untraced = process.platform === 'linux' && program !== null ? new UntracedNodes(ancestor, program, manifest.runId) : null;
    this.#cancel = pace.after(minIntervalMs, () => this.#pass());
  }

  #pass(): void {
    const before = process.cpuUsage();
    this.look();
    const { user, system } = process.cpuUsage(before);
    const delayMs = Math.min(maxIntervalMs, Math.max(minIntervalMs, (user + system) / 1000 / maxCpuShare));
    this.#cancel = this.#pace.after(delayMs, () => this.#pass());
  }

  /** Checks the run now, between the regular passes. */
  look(): void {
    try {
      this.#check();
    } catch {
      // The folder was deleted, or a thread has just deleted a file. The next pass may succeed.
    }
  }

  #check(): void {
    const files = measureSegments(this.#folder);
    const writers = writersOf(files);
    valueOrNull(() => this.#untraced?.look(writers));
    // Each process is asked once. One that ended between two questions would expire before its end is known.
    const pids = this.#untraced?.hasOtherPids === true ? [] : [...new Set(files.map(({ pid }) => pid))];
    const killed = new Set(pids.filter((pid) => pid !== samplerPid && !isRunning(pid)));
    const isKilled = (pid: number): boolean => killed.has(pid);
    const nowNs = runTimeNs(this.#manifest);
    this.#killed.look(files, nowNs, isKilled);
    const dated = this.#hasSeenStart ? this.#killed.withEnds(files, nowNs) : files;
    const expired = deleteExpired(dated, this.#limits, this.#expired, isKilled);
    if (expired === this.#expired) return;
    this.#expired = expired;
    // Written immediately, so that the trace is correct even if this process is killed.
    writeManifest(this.#folder, this.#describe());
  }

  /** See {@link KilledThreads.seenNs}. */
  get seenNs(): ReadonlyMap<number, number> {
    return this.#killed.seenNs;
  }

  /** See {@link KilledThreads.endOf}. */
  endOf(thread: SegmentName): number | undefined {
    return this.#killed.endOf(thread);
  }

  /** Returns the manifest with everything that was found. Call it after the traced processes have written their last records. */
  stop(): RunManifest {
    this.#cancel();
    return { ...this.#describe(), ...this.#listUntraced() };
  }

  #describe(): RunManifest {
    return this.#expired === undefined ? this.#manifest : { ...this.#manifest, expired: this.#expired };
  }

  #listUntraced(): Pick<RunManifest, 'untraced'> {
    const untraced = valueOrNull(() => this.#untraced?.list(writersOf(measureSegments(this.#folder)))) ?? [];
    return untraced.length === 0 ? {} : { untraced };
  }
}

/** Pids of the processes with records. A process creates an empty file if the disk is full. */
function writersOf(files: readonly SegmentOnDisk[]): ReadonlySet<number> {
  return new Set(files.filter(({ bytes }) => bytes > 0).map(({ pid }) => pid));
}

/** Finds out when the threads of killed processes ended, because these can't record it. */
class KilledThreads {
  /** By thread, because the system reuses pids. */
  readonly #ends = new Map<string, number>();
  /** By pid: the time of the last look at which the process was running. */
  readonly seenNs: Map<number, number> = new Map();

  /** To be called repeatedly. `isKilled`: whether the process with this pid has ended. O(segments). */
  look(segments: readonly SegmentName[], nowNs: number, isKilled: (pid: number) => boolean): void {
    const ended = new Set([...new Set(segments.map(({ pid }) => pid))].filter((pid) => pid !== samplerPid && isKilled(pid)));
    for (const segment of segments) {
      const key = keyOf(segment);
      if (this.#ends.has(key) || segment.pid === samplerPid) continue;
      if (ended.has(segment.pid)) this.#ends.set(key, nowNs);
      else this.seenNs.set(segment.pid, nowNs);
    }
  }

  /**
   * Dates the last file of each ended thread to the first look after its end, so that one that has waited until then does not expire at
   * once. The look before that can be seconds earlier.
   */
  withEnds(files: readonly SegmentOnDisk[], nowNs: number): readonly SegmentOnDisk[] {
    const isLast = lastFiles(files);
    return files.map((file) => {
      const endNs = this.endOf(file) ?? -Infinity;
      return isLast(file) ? { ...file, modifiedMs: Math.max(file.modifiedMs, Date.now() - (nowNs - endNs) / 1e6) } : file;
    });
  }

  /** Returns the time of the first {@link look} after the end of the process; undefined if it was still running. */
  endOf(thread: SegmentName): number | undefined {
    return this.#ends.get(keyOf(thread));
  }
}

function keyOf(thread: SegmentName): string {
  return segmentFileName({ ...thread, fileIndex: 0 });
}

// Deletes the files of ended threads when a run exceeds its limits. The threads themselves delete only files that they continue elsewhere.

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
  if (files[0] === undefined) return before;
  const folder = dirname(files[0].path);
  const isLast = lastFiles(files);
  // The time to keep ends with the last records, so that the trace is not empty if nothing was recorded since then.
  const lastMs = files.reduce((last, { pid, modifiedMs }) => (pid === samplerPid ? last : Math.max(last, modifiedMs)), 0);
  const endMs = endOfKeptTime(lastMs, (name) => lstatSync(join(folder, name), { throwIfNoEntry: false }));
  const hasEnded = ({ pid, ...last }: SegmentOnDisk): boolean =>
    pid !== samplerPid && (isKilled(pid) || valueOrNull(() => readSegment({ pid, ...last }).endNs) != null);
  let expired = before;
  for (const file of expiredFiles(files, limits, endMs, hasEnded)) {
    const records = isLast(file) ? (valueOrNull(() => totalRecords(file)) ?? 0) : null;
    // The thread may have deleted the file itself. On Windows, a file that is in use stays until a later check.
    if (valueOrNull(() => removeOwn(file.path)) === null) continue;
    if (records !== null) {
      expired = {
        threads: (expired?.threads ?? 0) + 1,
        records: (expired?.records ?? 0) + records,
        lastStartNs: Math.max(expired?.lastStartNs ?? 0, file.startNs),
      };
    }
  }
  return expired;
}
