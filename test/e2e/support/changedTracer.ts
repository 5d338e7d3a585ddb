// Records a program with a copy of the tracer whose bundle a test has changed.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder, root, run } from './runs.ts';

/** `change` gets the code of the bundle, in which the names of the source are kept. */
export async function runWithChangedTracer(change, source) {
  const [dist, cwd] = [join(makeFolder(), 'dist'), makeFolder()];
  cpSync(join(root, 'dist'), dist, { recursive: true });
  writeFileSync(join(dist, 'tracer.cjs'), change(readFileSync(join(dist, 'tracer.cjs'), 'utf8')));
  writeFileSync(join(cwd, 'app.cjs'), source);
  const args = [join(dist, 'cli.cjs'), 'run', '--level', 'full', '--out', 'run.ctrace', 'app.cjs'];
  return { ...(await run(process.execPath, args, { cwd })), trace: join(cwd, 'run.ctrace') };
}
