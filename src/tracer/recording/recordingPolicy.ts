// Decides when a thread drops records (recording paused, rate limit) and when it rotates its file, and deletes the oldest files of the run.

import { parseSegmentFileName, pauseFileName, type RecordingLimits } from '../../model/contract/launch.ts';
import { endOfKeptTime, expiredFiles, fullFileBytes, maxFileBytes, type SegmentOnDisk } from '../../model/stored/segmentLimits.ts';
import type { GapReason } from '../../model/vocabulary.ts';
import { preserveStatValues } from '../base/fstatUnobserved.ts';
import { join } from '../base/joinPath.ts';
import { lstatSync, readdirSync, statSync } from '../base/originalFs.ts';
import { removeUnobserved } from '../base/removeUnobserved.ts';

/** Minimum interval between checks whether recording is paused. Only a thread that records something checks: idle programs are not woken. */
const minCheckIntervalNs = 100e6;
const second = 1e9;
/** Each file repeats all definitions. It becomes at least this many times as large. */
const minDefinitionsRatio = 16;
/** The same for the spots of `--variables`, which take about 50 bytes each. Each file repeats those of the functions that run in it. */
const minBytesPerSpot = 500;
/** Number of files that cover the time to keep. Only whole files are deleted, so up to one file more than that time is kept. */
const filesPerKeptTime = 4;

/** No method throws. While the run's folder can't be read, recording stays paused if it was, and no files are deleted. */
export class RecordingPolicy {
  readonly #folder: string;
  readonly #limits: RecordingLimits;
  #nextCheckNs = 0;
  #isPaused = false;
  #secondStart = 0;
  #recordsBefore = 0;
  #minFileBytes = 0;
  /** In the current file. */
  #spots = 0;

  constructor(folder: string, limits: RecordingLimits) {
    this.#folder = folder;
    this.#limits = limits;
  }

  /** The reason to drop records at `time`; null if there is none. `records`: number of records so far. */
  gapReason(time: number, records: number): GapReason | null {
    if (time >= this.#nextCheckNs) {
      this.#nextCheckNs = time + minCheckIntervalNs;
      this.#checkFolder(() => {
        this.#isPaused = statSync(join(this.#folder, pauseFileName), { throwIfNoEntry: false }) !== undefined;
      });
    }
    if (this.#isPaused) return 'paused';
    return this.#exceedsRate(time, records) ? 'rate' : null;
  }

  /** Whether a file that was started at `startedAt` and has `bytes` bytes should be continued in a new one. */
  shouldRotate(startedAt: number, time: number, bytes: number): boolean {
    const { keepNs } = this.#limits;
    if (keepNs !== null && time - startedAt > keepNs / filesPerKeptTime) return true;
    const forSpots = Math.min(this.#spots * minBytesPerSpot, maxFileBytes(this.#limits));
    return bytes > Math.max(this.#minFileBytes, forSpots, fullFileBytes(this.#limits));
  }

  countSpots(count: number): void {
    this.#spots += count;
  }

  /** Whether a file has its maximum size. It must not grow then, even if no new one can be created. */
  isFull(bytes: number): boolean {
    return bytes > maxFileBytes(this.#limits);
  }

  /** Called when a new file has been started. `bytes`: size of the definitions that it repeats. */
  onRotate(bytes: number): void {
    this.#spots = 0;
    // The size limit has priority, as long as half of a file remains for new records.
    this.#minFileBytes = Math.min(bytes * minDefinitionsRatio, Math.max(2 * bytes, maxFileBytes(this.#limits)));
    // Deletes files of all threads, because idle threads can't delete their own. The launcher deletes those of threads that have ended.
    this.#checkFolder(() => {
      const endMs = endOfKeptTime(Date.now(), (name) => lstatSync(join(this.#folder, name), { throwIfNoEntry: false }));
      expiredFiles(listSegments(this.#folder), this.#limits, endMs, () => false).forEach(({ path }) => {
        removeUnobserved(path);
      });
    });
  }

  #exceedsRate(time: number, records: number): boolean {
    const { recordsPerSecond } = this.#limits;
    if (recordsPerSecond === null) return false;
    if (time - this.#secondStart >= second) {
      this.#secondStart = time;
      this.#recordsBefore = records;
    }
    return records - this.#recordsBefore >= recordsPerSecond;
  }

  #checkFolder(check: () => void): void {
    try {
      preserveStatValues(check);
    } catch {
      // The folder can't be read, or another thread has deleted a file. The next check may succeed.
    }
  }
}

export function listSegments(folder: string): readonly SegmentOnDisk[] {
  return readdirSync(folder).flatMap((name) => {
    const parts = parseSegmentFileName(name);
    const path = join(folder, name);
    const stat = parts === null ? undefined : statSync(path, { throwIfNoEntry: false });
    return parts === null || stat === undefined ? [] : [{ path, bytes: stat.size, modifiedMs: stat.mtimeMs, ...parts }];
  });
}
