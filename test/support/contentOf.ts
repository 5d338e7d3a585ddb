// Reads what the product has written, so that a test can search it for secrets.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, zstdDecompressSync } from 'node:zlib';

/** With all that is compressed or in Base64 within it. A folder has the contents of all its files. */
export function contentOf(path: string): string {
  if (statSync(path).isDirectory()) return readdirSync(path).reduce((all, name) => all + contentOf(join(path, name)), '');
  const bytes = readFileSync(path);
  const embedded = [...bytes.toString('latin1').matchAll(/[A-Za-z\d+/]{200,}/g)].map(([digits]) => Buffer.from(digits, 'base64'));
  return [bytes, ...embedded].map((part) => decompress(part).toString('latin1')).join('\n');
}

function decompress(bytes: Buffer): Buffer {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return gunzipSync(bytes);
  return bytes.subarray(0, 4).toString('hex') === '28b52ffd' ? zstdDecompressSync(bytes) : bytes;
}
