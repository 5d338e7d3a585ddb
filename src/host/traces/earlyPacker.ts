// Packs the closed segment files of a long run while its program runs, so that little is left to do at its end.
//
// The segments stay, for live views and in case this process is killed. If anything is amiss, the run is packed at its end as usual.

import { statfsSync } from 'node:fs';
import { join } from 'node:path';
import type { RunManifest } from '../../model/contract/launch.ts';
import { manifestChunk } from '../../model/stored/encodeContainer.ts';
import type { RecordedThread } from '../../model/stored/recordedRun.ts';
import type { Frame } from '../../model/stored/segment.ts';
import { type AtomicFile, openAtomicFile } from '../files/atomicFile.ts';
import { belongsToOtherUser, type ListedSegment, listThreads } from '../runFolder/runFolder.ts';
import { readSegment } from '../runFolder/segmentFrames.ts';
import { valueOrNull } from '../valueOrNull.ts';
import type { RunInFolder } from './maskRun.ts';
import { packChunk, packFrame, packRest, packStart } from './packRun.ts';

/** About 16 MB. Fewer are packed within a few hundredths of a second. */
const minClosedFiles = 8;
/** The copy must not take the last space from the program. */
const minFreeBytes = 2e9;

interface PackedThread {
  readonly number: number;
  files: number;
  /** Of each frame: see {@link describeFrame}. */
  readonly frames: string[];
  /** The last packed file. */
  last?: ListedSegment;
}

const describeFrame = ({ records, payloadBytes, startNs }: Frame): string => `${records} ${payloadBytes} ${startNs}`;

/** No method throws. */
export class EarlyPacker {
  /** The segments that can no longer change, by path. At the end of a long run, reading them again would wait for the disk. */
  readonly finalSegments: Map<string, RecordedThread> = new Map();
  readonly #folder: string;
  readonly #manifest: RunManifest;
  /** By the path of the first file. */
  readonly #threads = new Map<string, PackedThread>();
  #file: AtomicFile | undefined;
  #hasEnded = false;

  constructor(folder: string, manifest: RunManifest) {
    this.#folder = folder;
    this.#manifest = manifest;
  }

  /** Packs closed files, for about `maxMs`. @returns whether more are waiting */
  advance(maxMs: number): boolean {
    if (this.#hasEnded) return false;
    const hasMore = valueOrNull(() => this.#advance(performance.now() + maxMs));
    if (hasMore === null) this.discard();
    return hasMore === true;
  }

  /** Null to give up. */
  #advance(untilMs: number): boolean | null {
    const listed = listThreads(this.#folder);
    if (this.#file === undefined && listed.reduce((sum, { length }) => sum + length - 1, 0) < minClosedFiles) return false;
    const { bavail, bsize } = statfsSync(this.#folder);
    // A limit of the run has deleted the first file of a thread.
    const hasExpired = listed.filter(([first]) => this.#threads.has(first!.path)).length < this.#threads.size;
    if (hasExpired || bavail * bsize < minFreeBytes || belongsToOtherUser(this.#folder)) return null;
    if (this.#file === undefined) {
      this.#file = openAtomicFile(join(this.#folder, 'trace'), 0o600);
      this.#write(packStart(this.#manifest));
    }
    for (const segments of listed)
      for (const segment of segments.slice(this.#threads.get(segments[0]!.path)?.files ?? 0, -1)) {
        if (performance.now() > untilMs) return true;
        this.#pack(segments[0]!.path, segment);
      }
    return false;
  }

  #pack(firstFile: string, segment: ListedSegment): void {
    const thread = this.#threads.get(firstFile) ?? { number: this.#threads.size, files: 0, frames: [] };
    const { frames } = readSegment(segment);
    // The numbers of threads have no gaps.
    if (frames.length === 0) throw new Error('The segment is empty.');
    this.#threads.set(firstFile, thread);
    thread.files++;
    // A thread creates its next file before it closes one, so only the file before this one is certainly final.
    if (thread.last !== undefined) this.finalSegments.set(thread.last.path, readSegment(thread.last));
    thread.last = segment;
    for (const frame of frames) {
      this.#write(packFrame(thread.number, frame));
      thread.frames.push(describeFrame(frame));
    }
  }

  #write(parts: Iterable<Uint8Array>): void {
    for (const part of parts) this.#file!.write(part);
  }

  /**
   * Packs the rest, and moves the file to the path that `choosePath` then returns, which is beside the folder.
   * @returns that path; null if the run has to be packed as a whole
   */
  finish(run: RunInFolder, choosePath: () => string, onFrame?: () => void): string | null {
    const path =
      this.#file === undefined || !this.#startsWithPacked(run) ? null : valueOrNull(() => this.#finish(run, choosePath, onFrame));
    this.discard();
    return path;
  }

  #startsWithPacked({ threads, isRewritten }: RunInFolder): boolean {
    if (isRewritten) return false;
    const same = threads.filter(({ firstFile, frames }) =>
      this.#threads.get(firstFile)?.frames.every((packed, at) => at < frames.length && packed === describeFrame(frames[at]!)),
    );
    return same.length === this.#threads.size;
  }

  #finish(run: RunInFolder, choosePath: () => string, onFrame: (() => void) | undefined): string | null {
    // That user could have replaced the file.
    if (belongsToOtherUser(this.#folder)) return null;
    let next = this.#threads.size;
    const places = run.threads.map(({ firstFile }) => {
      const packed = this.#threads.get(firstFile);
      return { number: packed?.number ?? next++, packedFrames: packed?.frames.length ?? 0 };
    });
    this.#write(packChunk(manifestChunk(run.manifest)));
    this.#write(packRest(run, places, onFrame));
    const path = choosePath();
    this.#file!.finish(path);
    return path;
  }

  discard(): void {
    valueOrNull(() => this.#file?.discard());
    this.#file = undefined;
    this.finalSegments.clear();
    this.#hasEnded = true;
  }
}
