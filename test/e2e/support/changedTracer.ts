// Records a program with a copy of the tracer whose bundle a test has changed.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCliHere } from './runCliHere.ts';
import { makeFolder, root } from './runs.ts';

let dist: string | undefined;

/** `change` gets the code of the bundle, in which the names of the source are kept. Calls must not overlap. */
export async function runWithChangedTracer(change, source) {
  // All runs share the copy, so that the code of the other bundles comes from the cache.
  if (dist === undefined) {
    dist = join(makeFolder(), 'dist');
    cpSync(join(root, 'dist'), dist, { recursive: true });
    cpSync(join(root, 'package.json'), join(dist, '../package.json'));
  }
  const cwd = makeFolder();
  writeFileSync(join(dist, 'tracer.cjs'), change(readFileSync(join(root, 'dist/tracer.cjs'), 'utf8')));
  writeFileSync(join(cwd, 'app.cjs'), source);
  return {
    ...(await runCliHere({ cwd, dist }, 'run', '--level', 'full', '--out', 'run.ctrace', 'app.cjs')),
    trace: join(cwd, 'run.ctrace'),
  };
}
