// Looks up the newest release of Node.js 22, 24 and 26, and tests on them, so that a pinned version can't hide a break.

import { delimiter, dirname } from 'node:path';
import { installNewestNodes } from '../../scripts/installing/newestNodes.mjs';
import { ownFolders } from '../../scripts/testing/suites.mjs';
import { runSuites } from './runSuites.ts';
import { type SoakResult, watchRun } from './soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const newest = installNewestNodes();
  for (const { version, path } of newest) {
    const { code } = await watchRun(path, ['scripts/start.mjs'], undefined, { PATH: dirname(path) + delimiter + process.env.PATH });
    yield { text: `The sample of npm start on Node.js ${version}`, hasPassed: code === 0 };
  }
  const env = Object.fromEntries(newest.map(({ major, path }) => [`NODE_${major}`, path]));
  // The first tier runs on Node.js 26, and the soak test `nodes` on the others.
  yield await runSuites(ownFolders, env);
  const { code, stdout } = await watchRun(process.execPath, ['test/soak/run.ts', 'nodes'], undefined, env);
  yield { text: stdout.trim(), hasPassed: code === 0 };
}
