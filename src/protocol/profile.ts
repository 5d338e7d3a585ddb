// What a view can ask about the CPU samples of `--profile`.

import { type Check, isRecord } from '../model/checks.ts';
import { isSelection, type Selection } from './selection.ts';
import { type Area, isArea, type Ranking } from './statistics.ts';

export type ProfileSubject = 'run' | Area | Selection;

export const isProfileSubject: Check<ProfileSubject> = (value): value is ProfileSubject =>
  value === 'run' || (isRecord(value) && ('kind' in value ? isSelection(value) : isArea(value)));

export type ComputedSummary =
  /** `caveat`: what the numbers don't include; null if they are complete. */
  | { readonly kind: 'samples'; readonly ranking: Ranking; readonly caveat: string | null }
  /** The run has no samples, but mostly computes. */
  | { readonly kind: 'offer' };
