// Recognizes a run that has failed only because its copy lacks a file of the user.

import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { isBelow } from './allowList.ts';

/** As Node.js words them: `ENOENT: no such file or directory, open 'a'` and `Cannot find module 'a'`. */
const missingPath = /(?:ENOENT: no such file or directory, \w+|Cannot find module) '([^'\n]+)'/g;

interface Folders {
  readonly project: string;
  readonly copy: string;
  /** The folder that contains the copy and the links beside it. */
  readonly scratch: string;
}

/** Returns the user's file or folder that an error in `output` names, if it exists and the copy never had it. */
export function findMissingInCopy(output: string, { project, copy, scratch }: Folders): string | undefined {
  for (const [, named] of output.matchAll(missingPath)) {
    const missing = outermostMissing(resolve(copy, named!));
    if (missing === undefined || !isBelow(missing, scratch)) continue;
    const isOmitted = !isBelow(missing, copy) || missing.endsWith('.git');
    const original = resolve(project, relative(copy, missing));
    if (isOmitted && existsSync(original)) return original;
  }
  return undefined;
}

function outermostMissing(path: string): string | undefined {
  if (path === dirname(path) || existsSync(path)) return undefined;
  return outermostMissing(dirname(path)) ?? path;
}
