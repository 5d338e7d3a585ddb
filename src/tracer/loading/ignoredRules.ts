// Records the comments of a source file that silence rules.

import { findIgnoreComments } from '../../model/source/ignoreComments.ts';
import type { Site } from '../../model/wire/records.ts';
import { readRegularFile } from './sourceMap.ts';

const maxSourceBytes = 2e6;

/** `source`: undefined if the file was compiled. It is then read again, because compilers remove comments. */
export function recordIgnoredRules(path: string, source: string | undefined, define: (path: string, sites: readonly Site[]) => void): void {
  const sites = findIgnoreComments(source ?? readOriginal(path));
  if (sites.length > 0) define(path, sites);
}

function readOriginal(path: string): string {
  try {
    return readRegularFile(path, maxSourceBytes);
  } catch {
    return '';
  }
}
