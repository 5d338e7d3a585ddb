// The source files of the program: which of them are user code, and their text, from the disk or from a load hook.

import type { LoadFnOutput } from 'node:module';
import { sep } from 'node:path';
import { readFileSync } from '../patching/originalFs.ts';

/** Whether a file is user code if Node.js runs it as a script. Its extension doesn't matter. */
export function isUserFile(path: string): boolean {
  return !path.includes(`${sep}node_modules${sep}`);
}

/** Undefined if the file can't be read. */
export function readSource(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}

export function textOf(source: LoadFnOutput['source']): string | undefined {
  if (typeof source === 'string') return source;
  if (source === undefined || source === null) return undefined;
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(source as Uint8Array);
}
