// Finds the frames of a segment file, and joins them into larger ones, which are read when they are needed.

import { fstatSync } from 'node:fs';
import type { RecordedThread } from '../../model/stored/recordedRun.ts';
import { checkSegmentHeader, type FrameHeader, frameHeaderBytes, readFrameHeader, segmentHeaderBytes } from '../../model/stored/segment.ts';
import { absoluteTimeOf, firstCheckpoint } from '../../model/wire/absoluteTime.ts';
import { type FileToRead, readPart, withDescriptor } from '../files/fileBytes.ts';
import type { ListedSegment } from './runFolder.ts';
import { readHeaderAt } from './settledHeader.ts';

/** Maximum size of a joined frame, unless a single frame is larger. */
const maxJoinedBytes = 1 << 20;
/** Damage destroys a whole frame. At the start of a thread, a joined frame is therefore at most this share of the bytes before it. */
const maxJoinedShare = 1 / 8;

/** Number of records in the last frame of a thread that closed its segment: a checkpoint, which has the time, and the end. */
const finalRecords = 2;

/** A frame, with the offset of its header in the file. */
interface FoundFrame extends FrameHeader {
  readonly at: number;
}

/**
 * Returns the frames that are complete now. O(frames): reads only their headers.
 * @throws TraceFormatError if the file is not a segment; the Node.js system error if it can't be read
 */
export function readSegment({ startNs, fileIndex, ...segment }: ListedSegment): RecordedThread {
  const path = segment.descriptor ?? segment.path;
  checkSegmentHeader(readPart(path, 0, segmentHeaderBytes));
  const found: FoundFrame[] = [];
  const { end, incompleteBytes, isUnused } = visitFrames(path, segmentHeaderBytes, (frame, at) => found.push({ ...frame, at }));
  const cutBytes = isUnused ? countUsedBytes(path, end) : incompleteBytes;
  const [first, last] = [found[0], found.at(-1)];
  if (first === undefined || last === undefined) return { frames: [], cutBytes };
  const timeOf = (frame: FoundFrame): number | undefined => absoluteTimeOf(readJoined(path, [frame]));
  return {
    frames: joinFrames(found, fileIndex === 0).map((part, index) => ({
      records: part.reduce((sum, { records }) => sum + records, 0),
      payloadBytes: part.reduce((sum, { payloadBytes }) => sum + payloadBytes, 0),
      ...(index === 0 ? { startNs: fileIndex === 0 ? startNs : timeOf(first) } : {}),
      get payload() {
        return readJoined(path, part);
      },
    })),
    cutBytes,
    ...(last.records === finalRecords ? { endNs: timeOf(last) } : {}),
  };
}

/** Returns the frame with which a thread has closed its segment; empty if it has not. */
export function readFinalFrame({ path }: ListedSegment): Uint8Array {
  const found: FoundFrame[] = [];
  visitFrames(path, segmentHeaderBytes, (frame, at) => found.push({ ...frame, at }));
  return found.at(-1)?.records === finalRecords ? readJoined(path, found.slice(-1)) : new Uint8Array();
}

/** Returns the number of records that the thread had created when it closed this file, its last one. Includes dropped and lost ones. */
export function totalRecords(file: ListedSegment): number {
  const { frames } = readSegment(file);
  const before = frames[0] === undefined ? 0 : (firstCheckpoint(frames[0].payload)?.records ?? 0);
  return frames.reduce((sum, { records }) => sum + records, before);
}

/** Returns the number of bytes from offset `from` on, without zeros at the end. They are data that follows unused space: the file is damaged. */
function countUsedBytes(path: FileToRead, from: number): number {
  const zeros = new Uint8Array(maxJoinedBytes);
  let used = 0;
  for (let at = from; ; at += maxJoinedBytes) {
    const block = readPart(path, at, maxJoinedBytes);
    if (block.length === 0) return used;
    const isUnused = Buffer.compare(block, zeros.subarray(0, block.length)) === 0;
    if (!isUnused) used = at - from + block.findLastIndex((byte) => byte !== 0) + 1;
  }
}

/** Groups consecutive frames, so that each group is large enough to be read efficiently. */
function joinFrames(frames: readonly FoundFrame[], isStart: boolean): readonly (readonly FoundFrame[])[] {
  const groups: FoundFrame[][] = [];
  for (const frame of frames) {
    const group = groups.at(-1);
    const from = group?.[0]?.at ?? 0;
    const maxBytes = isStart ? Math.min(maxJoinedBytes, from * maxJoinedShare) : maxJoinedBytes;
    if (group !== undefined && endOf(frame) - from <= maxBytes) group.push(frame);
    else groups.push([frame]);
  }
  return groups;
}

function endOf({ at, payloadBytes }: FoundFrame): number {
  return at + frameHeaderBytes + payloadBytes;
}

/** Reads consecutive frames, and removes the headers between them. Empty if the thread has deleted the file, because it was too old. */
function readJoined(path: FileToRead, frames: readonly FoundFrame[]): Uint8Array {
  const start = frames[0]!.at + frameHeaderBytes;
  const bytes = readExisting(path, start, endOf(frames.at(-1)!) - start);
  let length = 0;
  for (const { at, payloadBytes } of frames) {
    const from = at + frameHeaderBytes - start;
    bytes.copyWithin(length, from, from + payloadBytes);
    length += Math.max(0, Math.min(payloadBytes, bytes.length - from));
  }
  return bytes.subarray(0, length);
}

function readExisting(path: FileToRead, from: number, length: number): Uint8Array {
  try {
    return readPart(path, from, length);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return new Uint8Array();
    throw error;
  }
}

/**
 * Visits the complete frames of a segment from offset `from` on. The open frame, to which the thread still appends, is the last one.
 * @param visit - `at`: offset of the frame's header
 * @returns the offset after the last closed frame, the number of bytes there that belong to an incomplete frame, and whether unused
 * space follows instead
 * @throws the Node.js system error if the file can't be read
 */
export function visitFrames(
  path: FileToRead,
  from: number,
  visit: (frame: FrameHeader, at: number) => void,
): { readonly end: number; readonly incompleteBytes: number; readonly isUnused: boolean } {
  return withDescriptor(path, (file) => {
    const { size } = fstatSync(file);
    let at = from;
    while (at < size) {
      const header = readHeaderAt(file, at);
      if (header.length < frameHeaderBytes) break;
      const frame = readFrameHeader(header, 0);
      if (frame === null) return { end: at, incompleteBytes: 0, isUnused: true };
      const end = at + frameHeaderBytes + frame.payloadBytes;
      if (end > size) break;
      visit(frame, at);
      if (frame.isOpen) return { end: at, incompleteBytes: 0, isUnused: false };
      at = end;
    }
    return { end: at, incompleteBytes: Math.max(0, size - at), isUnused: false };
  });
}
