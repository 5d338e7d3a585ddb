// What the flags of `open` say about the use of a file.

import { constants } from 'node:fs';
import type { FileMode } from '../../model/kinds/thingKinds.ts';

const { O_APPEND, O_EXCL, O_TRUNC } = constants;
const accessModes = 3;

/** `flags`: as for `open`. A file that must not exist has no other writer. */
export function modeOf(flags: number): FileMode {
  if ((flags & accessModes) === 0) return 'read';
  if (flags & O_APPEND) return 'append';
  return flags & O_TRUNC && !(flags & O_EXCL) ? 'replace' : 'update';
}
