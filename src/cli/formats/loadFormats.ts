// Loads the bundle with the formats of other tools.

import { dirname } from 'node:path';
import { loadBundle } from '../../host/files/loadBundle.ts';
import type { Installation } from '../installation.ts';
import type * as Formats from './bundle.ts';

export function loadFormats({ commandLine }: Pick<Installation, 'commandLine'>): typeof Formats {
  return loadBundle(dirname(commandLine), 'formats');
}
