// Writes an export to a file, atomically, or to standard output.

import { statSync, writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { reportAsUnwritable } from '../../host/errors.ts';
import { openAtomicFile } from '../../host/files/atomicFile.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { attempt } from '../../model/attempt.ts';

/** Writes all `parts` to the file `out`, or to standard output for `-`. `mode`, `overwrites`: see {@link openAtomicFile}. @throws HostError OUTPUT_UNWRITABLE; no partial file remains */
export async function writeOutput(
  out: string,
  parts: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  mode?: number,
  overwrites?: boolean,
): Promise<void> {
  if (out === '-') return writeStandardOutput(parts);
  const file = reportAsUnwritable(out, () => openAtomicFile(out, mode, overwrites));
  try {
    for await (const part of parts) reportAsUnwritable(out, () => file.write(part));
    reportAsUnwritable(out, () => file.finish());
  } finally {
    file.discard();
  }
}

/** @throws UsageError if writing `out` would replace one of the `inputs`, under any name */
export function refuseToReplace(inputs: readonly string[], out: string): void {
  const identityOf = (path: string): string | undefined =>
    attempt(() => {
      const { dev, ino } = statSync(path, { bigint: true });
      return `${dev} ${ino}`;
    });
  const identity = out === '-' ? undefined : identityOf(out);
  if (identity !== undefined && inputs.some((input) => identityOf(input) === identity))
    throw new UsageError(`${out}: expected another file for the output, found the input`);
}

/** Stops without an error if the reader closes the pipe, as `head` does. */
async function writeStandardOutput(parts: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void> {
  try {
    for await (const part of parts) await writeAll(part);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EPIPE') return;
    throw error;
  }
}

async function writeAll(bytes: Uint8Array): Promise<void> {
  for (let at = 0; at < bytes.length;) {
    try {
      at += writeSync(1, bytes, at);
    } catch (error) {
      // The pipe is full and non-blocking. Wait for its reader.
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      await sleep(5);
    }
  }
}

/** Joins lines into blocks of at least 64 Ki characters, to reduce the number of writes. */
export function* blocksOf(lines: Iterable<string>): Generator<Uint8Array, void> {
  const blockCharacters = 1 << 16;
  let block = '';
  for (const line of lines) {
    block += line;
    if (block.length < blockCharacters) continue;
    yield Buffer.from(block);
    block = '';
  }
  yield Buffer.from(block);
}
