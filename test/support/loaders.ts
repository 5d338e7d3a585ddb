// The pinned compilers and loaders of test/packages/loaders. Importing this file installs them, so only `integration/packages` does.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../e2e/support/runs.ts';

export const tools = join(
  execFileSync(process.execPath, [join(root, 'scripts/installing/ensureTools.mjs'), 'loaders'], { encoding: 'utf8' }),
  'node_modules',
);
export const tsNode = join(tools, 'ts-node/dist/bin.js');
export const tsc = join(tools, 'typescript/bin/tsc');
