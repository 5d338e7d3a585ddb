// Reads the frames that a test has written.

import { type Frame, frameHeaderBytes, readFrameHeader } from '../../src/model/stored/segment.ts';

/**
 * Splits `bytes` into frames. They must start at the first byte of a frame. Keeps no state: the caller stores the incomplete frame.
 * O(frames).
 */
export function readFrames(bytes: Uint8Array) {
  const frames: Frame[] = [];
  let at = 0;
  while (bytes.length - at >= frameHeaderBytes) {
    const header = readFrameHeader(bytes, at);
    if (header === null) return { frames, incompleteBytes: bytes.length - at, isEnd: true };
    const end = at + frameHeaderBytes + header.payloadBytes;
    if (end > bytes.length) break;
    frames.push({ records: header.records, payload: bytes.subarray(at + frameHeaderBytes, end) });
    if (header.isOpen) return { frames, incompleteBytes: 0, isEnd: true };
    at = end;
  }
  return { frames, incompleteBytes: bytes.length - at, isEnd: false };
}
