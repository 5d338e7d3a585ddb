// Random access to the bytes of a trace, so that a large one is never in memory as a whole.

export interface ByteSource {
  readonly size: number;
  /** Returns `length` bytes from offset `from` on, or fewer at the end. They stay valid. */
  read(from: number, length: number): Uint8Array;
}

export function sourceOfBytes(bytes: Uint8Array): ByteSource {
  return { size: bytes.length, read: (from, length) => bytes.subarray(from, from + length) };
}
