// Counts the records in the folder of a run. Reads only the headers of frames.

import { statSync } from 'node:fs';
import { segmentFileName } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { frameHeaderBytes, segmentHeaderBytes } from '../../model/stored/segment.ts';
import { listSegments } from './runFolder.ts';
import { visitFrames } from './segmentFrames.ts';

/** What has been read of a segment so far. */
interface SegmentCount {
  /** Start of the next frame to read, or of the open frame, to which the thread still appends. */
  offset: number;
  records: number;
  /** Records in the open frame. */
  openRecords: number;
  openBytes: number;
}

export interface RecordingSize {
  readonly threads: number;
  readonly records: number;
  /** Bytes of records. The files are larger, because their space is allocated in advance. */
  readonly bytes: number;
}

/** Counts the records in the folder of a run in progress. Each call reads only what was added since the previous one. */
export class RecordCount {
  readonly #folder: string;
  readonly #segments = new Map<string, SegmentCount>();
  #threads = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Returns the last count if the folder no longer exists. O(segments + new frames). */
  read(): number {
    return this.readSize().records;
  }

  readSize(): RecordingSize {
    try {
      // Pid 0 is the sampler, not a thread of the program.
      const segments = listSegments(this.#folder).filter(({ pid }) => pid !== 0);
      for (const { path } of segments) this.#readNewHeaders(path);
      this.#threads = new Set(segments.map((segment) => segmentFileName({ ...segment, fileIndex: 0 }))).size;
    } catch {
      // The folder does not exist yet, or was packed and deleted.
    }
    let records = 0;
    let bytes = 0;
    for (const { offset, records: closed, openRecords, openBytes } of this.#segments.values()) {
      records += closed + openRecords;
      bytes += offset + openBytes;
    }
    return { threads: this.#threads, records, bytes };
  }

  #readNewHeaders(path: string): void {
    const count = entryOf(this.#segments, path, () => ({ offset: segmentHeaderBytes, records: 0, openRecords: 0, openBytes: 0 }));
    if ((statSync(path, { throwIfNoEntry: false })?.size ?? 0) < count.offset + frameHeaderBytes) return;
    count.openRecords = 0;
    count.openBytes = 0;
    const { end } = visitFrames(path, count.offset, ({ isOpen, records, payloadBytes }) => {
      if (!isOpen) count.records += records;
      else [count.openRecords, count.openBytes] = [records, frameHeaderBytes + payloadBytes];
    });
    count.offset = end;
  }
}
