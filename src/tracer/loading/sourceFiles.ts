// The text of the program's source files, from the disk or from a load hook.

import type { LoadFnOutput } from 'node:module';
import { attempt } from '../../model/attempt.ts';
import { contentKey } from '../../model/contentKey.ts';
import { readFileSync } from '../base/originalFs.ts';
import { readRegularFile } from './sourceMap.ts';

const maxKeyedBytes = 20e6;

/** Undefined if the file can't be read. */
export function readSource(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}

/** The key of the text that an editor shows, which a loader may have changed before it runs. Empty if the file can't be read. */
export function keyOfFile(path: string): string {
  return attempt(() => keyOfSource(readRegularFile(path, maxKeyedBytes))) ?? '';
}

let last = { source: '', key: contentKey('') };

/** The cache of the transformer and the trace both need the key of a file, one after the other. */
export function keyOfSource(source: string): string {
  if (source !== last.source) last = { source, key: contentKey(source) };
  return last.key;
}

export function sourceTextOf(source: LoadFnOutput['source']): string | undefined {
  if (typeof source === 'string') return source;
  if (source === undefined || source === null) return undefined;
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(source as Uint8Array);
}
