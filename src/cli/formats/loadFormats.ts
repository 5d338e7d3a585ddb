// Loads the bundle with the formats of other tools.

import { dirname } from 'node:path';
import { loadBundle } from '../../host/files/loadBundle.ts';
import { currentAudience } from '../../model/texts/audience.ts';
import type { Installation } from '../installation.ts';
import type * as Formats from './bundle.ts';

export function loadFormats({ commandLine }: Pick<Installation, 'commandLine'>): typeof Formats {
  const formats: typeof Formats = loadBundle(dirname(commandLine), 'formats');
  // The bundle has its own copy of each module.
  formats.setAudience(currentAudience());
  return formats;
}
