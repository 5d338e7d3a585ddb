// The stored traces of the programs in test/programs/rules. `npm run record` writes them.

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Trace } from '../../src/model/trace/trace.ts';
import { root } from '../e2e/support/runs.ts';
import { loadTraceOf, sourceOf } from './ruleCorpus.ts';

export const storedFolder: string = join(root, 'test/fixtures/rules');

/** Where the programs of test/programs are, according to the stored traces. */
export const storedProject = '/home/user/project';

/** The name has a hash of the program without its announcements, so a changed program has no trace until it is recorded again. */
export function storedPathOf(program: string): string {
  const code = sourceOf(program).replaceAll(/ *\/\/ finds: .*/g, '');
  return join(storedFolder, `${program}.${createHash('sha256').update(code).digest('hex').slice(0, 8)}.ctrace`);
}

export function storedTrace(program: string): Trace {
  const path = storedPathOf(program);
  if (!existsSync(path)) throw new Error(`${program} is new or has changed. Record it with: npm run record -- ${program}`);
  return loadTraceOf(program, path);
}
