// Records a program with a copy of the product in which one bundle is changed.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCliHere } from './runCliHere.ts';
import { makeFolder, root } from './runs.ts';

let dist: string | undefined;

/** Returns the copy of dist/. `change` gets the code of the bundle, in which the names of the source are kept. It replaces the last change. */
export function changeBundle(name, change) {
  // All runs share the copy, so that the code of the other bundles comes from the cache.
  if (dist === undefined) {
    dist = join(makeFolder(), 'dist');
    cpSync(join(root, 'dist'), dist, { recursive: true });
    cpSync(join(root, 'package.json'), join(dist, '../package.json'));
  }
  for (const each of ['tracer.cjs', 'scheduler.cjs']) {
    const code = readFileSync(join(root, 'dist', each), 'utf8');
    writeFileSync(join(dist, each), each === name ? change(code) : code);
  }
  return dist;
}

/** Calls must not overlap. */
export async function runWithChangedTracer(change, source, node = process.execPath) {
  const dist = changeBundle('tracer.cjs', change);
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.cjs'), source);
  return {
    ...(await runCliHere({ cwd, dist }, 'run', '--node', node, '--level', 'full', '--out', 'run.ctrace', 'app.cjs')),
    trace: join(cwd, 'run.ctrace'),
  };
}
