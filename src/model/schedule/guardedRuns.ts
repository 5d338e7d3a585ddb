// What `explore --duplicate` and `explore --retry` report about the real actions of their runs.

import type { TranslatableText } from '../texts/translatableText.ts';
import type { RefusedConnection } from './consent.ts';
import type { OutsideServer } from './servers.ts';

export interface GuardedRuns {
  readonly refused: readonly RefusedConnection[];
  /** The names of the programs and addons that the guard did not let start. */
  readonly refusedPrograms: readonly string[];
  readonly servers: readonly OutsideServer[];
  readonly hasReset: boolean;
  /** What the runs have done beyond the reach of their copy and their guard. */
  readonly doubts: readonly TranslatableText[];
}
