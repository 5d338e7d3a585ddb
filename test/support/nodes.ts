// The Node versions that the tests run programs on.

import { copyFileSync, existsSync, mkdirSync, realpathSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';

export interface TestedNode {
  /** The major version. */
  readonly version: '22' | '24' | '26';
  /** Path of the executable. */
  readonly path: string;
}

/** The version that runs the tests. In the suite `integration/nodes` and the soak test `nodes`, these are the other supported versions. */
export const nodes: readonly TestedNode[] =
  process.env.TEST_OTHER_NODES === 'true'
    ? [
        { version: '22', path: pathIn('NODE_22') },
        { version: '24', path: pathIn('NODE_24') },
      ]
    : [{ version: '26', path: process.execPath }];

function pathIn(variable: 'NODE_22' | 'NODE_24'): string {
  const path = process.env[variable];
  if (path !== undefined && path !== '') return path;
  throw new Error(`${variable} is not set. Run the tests with npm test, or set it to the path of that Node executable.`);
}

/** Copies an executable to a path such as `…/bin/node`. The build of conda-forge needs the libraries in `../lib`. */
export function copyNode(node: string, copy: string): void {
  mkdirSync(dirname(copy), { recursive: true });
  copyFileSync(node, copy);
  const libraries = join(realpathSync(node), '../../lib');
  if (existsSync(libraries)) symlinkSync(libraries, join(copy, '../../lib'));
}
