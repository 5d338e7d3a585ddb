// Decompressing traces, also malicious ones.

import { constants, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { gunzip } from '../../../src/viewmodel/gunzip.ts';

function unpack(compressed: Uint8Array<ArrayBuffer>): Promise<ArrayBuffer> {
  return gunzip(new Blob([compressed]).stream(), compressed.length);
}

describe('gunzip', () => {
  it('returns the decompressed bytes', async () => {
    const bytes = Uint8Array.from({ length: 300_000 }, (_, at) => at % 251);
    expect(Buffer.compare(new Uint8Array(await unpack(gzipSync(bytes))), bytes)).toBe(0);
  });

  it('rejects a small file that contains more than 64 MiB @variant', async () => {
    const large = gzipSync(Buffer.alloc(65 << 20), { strategy: constants.Z_RLE });
    await expect(unpack(large)).rejects.toThrow(`byte 0: expected at most 67108864 bytes in ${large.length} compressed bytes, found more`);
  });
});
