// Decodes a text file that a user has saved.

const encodingsByMark: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' };

/** UTF-8, unless a byte order mark says UTF-16, which `>` writes in Windows PowerShell. Drops the mark. */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(encodingsByMark[Buffer.from(bytes.subarray(0, 2)).toString('hex')]).decode(bytes);
}
