// Loads the bundle with the formats of other tools.

import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Installation } from '../installation.ts';
import type * as Formats from './bundle.ts';

/** The bundle has its own copies of classes, so `instanceof` does not recognize its errors. */
export function loadFormats({ commandLine }: Pick<Installation, 'commandLine'>): typeof Formats {
  const path = join(dirname(commandLine), 'formats.cjs');
  return createRequire(path)(path) as typeof Formats;
}
