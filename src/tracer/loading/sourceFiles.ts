// The text of the program's source files, from the disk or from a load hook.

import type { LoadFnOutput } from 'node:module';
import { readFileSync } from '../base/originalFs.ts';

/** Undefined if the file can't be read. */
export function readSource(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}

export function sourceTextOf(source: LoadFnOutput['source']): string | undefined {
  if (typeof source === 'string') return source;
  if (source === undefined || source === null) return undefined;
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(source as Uint8Array);
}
