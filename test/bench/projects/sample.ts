// The tracer's part of the critical path in the first run of the sample, which starts with an empty cache.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../reference.ts';

interface Report {
  readonly criticalPath: readonly { readonly what: string; readonly ns: number }[];
}

/** `build`: the checkout that records the run. This one reads the trace, so that both are judged alike. */
export function measureSampleMs(build: string, folder: string): number {
  const own = mkdtempSync(join(folder, 'sample-'));
  const trace = join(own, 'run.ctrace');
  const run = [join(build, 'dist/cli.cjs'), 'run', '--quiet', '--out', trace, join(root, 'media/sample/crawler.ts')];
  execFileSync(process.execPath, run, { env: { ...process.env, XDG_CACHE_HOME: own } });
  const { stdout } = spawnSync(process.execPath, [join(root, 'dist/cli.cjs'), 'check', '--json', trace], { encoding: 'utf8' });
  const { criticalPath } = JSON.parse(stdout) as Report;
  return criticalPath.reduce((sum, { what, ns }) => (what === 'tracer' ? sum + ns : sum), 0) / 1e6;
}
