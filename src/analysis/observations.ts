// Selects observations by kind.

import type { ObservationIndex } from '../model/trace/indexes.ts';
import { type ObservationKind, observationKinds } from '../model/kinds/observationKinds.ts';
import type { Trace } from '../model/trace/trace.ts';

/** Those of one thread are in order of time. O(observations). */
export function observationsOf({ observations }: Trace, ...kinds: readonly ObservationKind[]): readonly ObservationIndex[] {
  const isWanted = observationKinds.map((kind) => kinds.includes(kind));
  const rows: ObservationIndex[] = [];
  for (let row = 0; row < observations.count; row++) if (isWanted[observations.kind[row]]) rows.push(row);
  return rows;
}
