// Splits a Zstandard body into its frames (RFC 8878). Some versions of Node.js accept a cut frame, and decode only the first one.

const frameMagic = 0xfd2fb528;
/** The last four bits can have any value. */
const skippableMagic = 0x184d2a50;
/** Each frame needs a decoder of its own. */
const maxFrames = 10_000;

/** Without skippable frames. Throws unless the body consists of complete frames. */
export function splitFrames(sent: Buffer): Buffer[] {
  const frames: Buffer[] = [];
  for (let start = 0, end = 0; start < sent.length; start = end) {
    const magic = readNumber(sent, start, 4);
    const isSkippable = magic >>> 4 === skippableMagic >>> 4;
    if (!isSkippable && magic !== frameMagic) throw new Error('unknown frame');
    end = isSkippable ? start + 8 + readNumber(sent, start + 4, 4) : endOfFrame(sent, start + 4);
    requireBytes(sent, end);
    if (!isSkippable) frames.push(sent.subarray(start, end));
    if (frames.length > maxFrames) throw new Error(`more than ${maxFrames} frames`);
  }
  return frames;
}

function endOfFrame(sent: Buffer, headerStart: number): number {
  const descriptor = readNumber(sent, headerStart, 1);
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const windowBytes = isSingleSegment ? 0 : 1;
  const dictionaryBytes = [0, 1, 2, 4][descriptor & 3];
  const sizeBytes = [1 - windowBytes, 2, 4, 8][descriptor >> 6];
  const checksumBytes = descriptor & 4;

  let end = headerStart + 1 + windowBytes + dictionaryBytes + sizeBytes;
  for (let isLast = false; !isLast;) {
    const block = readNumber(sent, end, 3);
    const repeatsOneByte = ((block >> 1) & 3) === 1;
    end += 3 + (repeatsOneByte ? 1 : block >> 3);
    isLast = (block & 1) === 1;
  }
  return end + checksumBytes;
}

function readNumber(sent: Buffer, start: number, bytes: number): number {
  requireBytes(sent, start + bytes);
  return sent.readUIntLE(start, bytes);
}

function requireBytes(sent: Buffer, length: number): void {
  if (sent.length < length) throw new Error('unexpected end of file');
}
