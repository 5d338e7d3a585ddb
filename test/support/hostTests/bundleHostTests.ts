// Bundles the host tests, because an extension host loads no TypeScript.

import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { hostSettings } from './hostTests.ts';

/** The content of settings.json for these tests. */
export const settingsOfHost = Object.fromEntries(Object.entries(hostSettings).map(([name, value]) => [`traceConcurrency.${name}`, value]));

/** Returns the path of the bundle in `folder`. */
export function bundleHostTests(folder: string): string {
  const outfile = join(folder, 'hostEntry.cjs');
  const entryPoints = [join(import.meta.dirname, 'hostEntry.ts')];
  buildSync({ entryPoints, outfile, bundle: true, platform: 'node', external: ['vscode'], logLevel: 'warning' });
  return outfile;
}
