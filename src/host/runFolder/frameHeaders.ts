// Reads only the headers of the frames in a segment.

import { fstatSync, readSync } from 'node:fs';
import { type FrameHeader, frameHeaderBytes, readFrameHeader } from '../../model/stored/segment.ts';
import { type FileToRead, withDescriptor } from '../files/fileBytes.ts';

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
    const header = new Uint8Array(frameHeaderBytes);
    let at = from;
    while (at < size && readSync(file, header, 0, frameHeaderBytes, at) === frameHeaderBytes) {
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
