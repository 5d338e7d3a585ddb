// Prepares the effects that the scheduler notices for their records.

import { basename, sep } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import type { OutsideEffect } from '../../model/schedule/outsideEffects.ts';
import { realpathSync } from '../base/originalFs.ts';
import { Shares } from '../resources/stackBudget.ts';
import { shared, type Tracer } from './feature.ts';

export interface RecordedEffect {
  readonly site: number;
  /** A file has only its name, because each run has another copy of the project. */
  readonly target: string;
}

/** The function returns undefined for a file of the tracer itself. */
export const effectReaderOf: (tracer: Tracer) => (effect: OutsideEffect) => RecordedEffect | undefined = shared(({ contract, stacks }) => {
  const ownFolders = [contract.folder, contract.cache]
    .filter(Boolean)
    .map((folder) => attempt(() => realpathSync.native(folder)) ?? folder);
  const shares = new Shares('large');
  return ({ kind, target }: OutsideEffect) => {
    const isFile = kind === 'file';
    if (isFile && ownFolders.some((folder) => (target + sep).startsWith(folder + sep))) return undefined;
    const name = isFile ? basename(target) : target;
    return { site: stacks.currentSite(shares.of(kind)), target: name };
  };
});
