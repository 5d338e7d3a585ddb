// The methods with which a native handle writes, and the size of each write.

// Captured at startup, because the program may replace them.
const { byteLength } = Buffer;

export type WriteMethod = 'writeBuffer' | 'writev' | `write${'Utf8' | 'Ascii' | 'Latin1' | 'Ucs2'}String`;

/** For each write method, the number of bytes that a call writes, from its second and third argument. */
export const writeSizes: Readonly<Record<WriteMethod, (data: unknown, areBuffers: unknown) => number>> = {
  writeBuffer: (data) => (data as Uint8Array).byteLength,
  writev: (data, areBuffers) => chunksByteLength(data as readonly unknown[], areBuffers === true),
  writeUtf8String: (data) => byteLength(data as string),
  writeAsciiString: (data) => (data as string).length,
  writeLatin1String: (data) => (data as string).length,
  writeUcs2String: (data) => (data as string).length * 2,
};

/** `chunks`: only buffers, or each chunk followed by its encoding. */
function chunksByteLength(chunks: readonly unknown[], areBuffers: boolean): number {
  let bytes = 0;
  for (let index = 0; index < chunks.length; index += areBuffers ? 1 : 2) {
    const chunk = chunks[index] as string | Uint8Array;
    bytes += typeof chunk === 'string' ? byteLength(chunk, chunks[index + 1] as BufferEncoding) : chunk.byteLength;
  }
  return bytes;
}
