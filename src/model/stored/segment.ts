// The segment file format: the records of one thread in frames. If the process is killed, only the last frame can be incomplete.
//
//   magic "TCSEG\0"  u16 version │ frame │ frame │ … │ zeros
//   frame = u32 payload length   u32 record count   payload         (little-endian)
//
// The highest bit of the record count marks an open frame, to which the thread may still append. It is always the last one.
// Zeros after the last frame are disk space that the thread has allocated in advance.

import { TraceFormatError } from '../errors.ts';

export const segmentVersion = 1;
export const segmentHeaderBytes = 8;
export const frameHeaderBytes = 8;

/** Flag in a frame's record count: the frame is still being written. */
export const openFrame: number = 1 << 31;

const magic = [0x54, 0x43, 0x53, 0x45, 0x47, 0x00] as const; // "TCSEG\0"

export interface Frame {
  readonly records: number;
  /** Of a recorded run, each access may read it from disk. */
  readonly payload: Uint8Array;
  /** The size of the payload, if that is on disk. */
  readonly payloadBytes?: number;
  /** Set if a section starts with this frame: the time since which the thread's records are in it or in later frames. */
  readonly startNs?: number | undefined;
}

export interface FrameHeader {
  readonly payloadBytes: number;
  readonly records: number;
  readonly isOpen: boolean;
}

export function segmentHeader(): Uint8Array {
  return Uint8Array.from([...magic, segmentVersion & 255, segmentVersion >> 8]);
}

/** Writes the header of a frame to `into` at offset `at`. */
export function writeFrameHeader(into: Uint8Array, at: number, payloadBytes: number, records: number): void {
  writeU32(into, at, payloadBytes);
  writeU32(into, at + 4, records);
}

/**
 * Checks the first {@link segmentHeaderBytes} bytes of a segment.
 * @throws TraceFormatError TRACE_EMPTY, TRACE_NOT_A_TRACE or TRACE_VERSION_NEWER
 */
export function checkSegmentHeader(bytes: Uint8Array): void {
  if (bytes.length < segmentHeaderBytes) {
    throw new TraceFormatError('TRACE_EMPTY', `expected the ${segmentHeaderBytes} bytes of a segment's header, found ${bytes.length}`);
  }
  // A mapped file is allocated before its header is written.
  if (bytes.every((byte) => byte === 0)) throw new TraceFormatError('TRACE_EMPTY', "expected a segment's header, found zeros");
  if (magic.some((byte, index) => bytes[index] !== byte)) {
    throw new TraceFormatError('TRACE_NOT_A_TRACE', 'byte 0: expected "TCSEG", the header of a segment');
  }
  const version = bytes[6]! | (bytes[7]! << 8);
  if (version > segmentVersion) {
    throw new TraceFormatError('TRACE_VERSION_NEWER', `segment format ${version}; this build reads up to ${segmentVersion}`);
  }
}

/** Reads the frame header at offset `at`. Returns null if no frame starts there yet. */
export function readFrameHeader(bytes: Uint8Array, at: number): FrameHeader | null {
  const payloadBytes = readU32(bytes, at);
  const count = readU32(bytes, at + 4);
  if (payloadBytes === 0) return null;
  return { payloadBytes, records: count & ~openFrame, isOpen: (count & openFrame) !== 0 };
}

function writeU32(into: Uint8Array, at: number, value: number): void {
  for (let byte = 0; byte < 4; byte++) into[at + byte] = (value >>> (8 * byte)) & 255;
}

function readU32(from: Uint8Array, at: number): number {
  return (from[at]! | (from[at + 1]! << 8) | (from[at + 2]! << 16) | (from[at + 3]! << 24)) >>> 0;
}
