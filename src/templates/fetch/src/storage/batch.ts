// The binary form of a batch of results: the length of the table, the table as JSON, then all bodies.

import type { Result } from '../outcomes.ts';

/** A result with the length of its body. */
export type Summary = Omit<Result, 'body'> & { readonly body: number };

/** The buffer is not pooled, so it can move to another thread without a copy. */
export function encodeBatch(results: readonly Result[]): Buffer<ArrayBuffer> {
  const table = JSON.stringify(results.map((result) => ({ ...result, body: result.body.length })));
  const tableBytes = Buffer.byteLength(table);
  let offset = 4 + tableBytes;
  const batch = Buffer.allocUnsafeSlow(results.reduce((bytes, { body }) => bytes + body.length, offset));
  batch.writeUInt32LE(tableBytes);
  batch.write(table, 4);
  for (const { body } of results) {
    batch.set(body, offset);
    offset += body.length;
  }
  return batch;
}

/** Faster than `decodeBatch`, for a reader that needs no bodies. */
export const decodeTable = (batch: Buffer): Summary[] => JSON.parse(batch.toString('utf8', 4, 4 + batch.readUInt32LE()));

export function decodeBatch(batch: Buffer): Result[] {
  let offset = 4 + batch.readUInt32LE();
  return decodeTable(batch).map((row) => {
    offset += row.body;
    return { ...row, body: batch.subarray(offset - row.body, offset) };
  });
}
