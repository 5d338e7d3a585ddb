// An installation without the native addon.

import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { lazily } from './inTurn.ts';
import { makeFolder, root } from './runs.ts';

/** Returns the path of its command line. */
export const installWithoutAddon = lazily(() => {
  const installation = makeFolder();
  cpSync(join(root, 'package.json'), join(installation, 'package.json'));
  for (const name of readdirSync(join(root, 'dist')).filter((each) => each.endsWith('.cjs')))
    cpSync(join(root, 'dist', name), join(installation, 'dist', name), { preserveTimestamps: true });
  return join(installation, 'dist/cli.cjs');
});
