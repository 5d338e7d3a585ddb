// The user's command that resets the servers of a search or a replay.

import type { Program } from '../program.ts';
import { readSettings } from '../settings.ts';

/** The options for `explore` and `replay`, from the current setting. */
export function resetOptions({ folder }: Program): readonly string[] {
  const { exploreReset } = readSettings(folder?.uri);
  return exploreReset === '' ? [] : ['--reset', exploreReset];
}
