// Reads the invariants that fit the bands of a trace's diagram, for a search.

import { defaultDiagramOptions } from '../layout/diagram/diagram.ts';
import type { LikelyInvariant } from '../model/trace/likelyValues.ts';
import type { TimelineSource } from './timelineSource.ts';

export async function readBandInvariants(source: TimelineSource): Promise<readonly LikelyInvariant[]> {
  return (await source.diagram(defaultDiagramOptions)).likelyInvariants;
}
