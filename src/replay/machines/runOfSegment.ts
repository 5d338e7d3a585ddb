// Finds the run of a merged trace that a segment belongs to.

import { attempt } from '../../model/attempt.ts';
import type { RunManifest } from '../../model/contract/launch.ts';
import { ByteReader } from '../../model/wire/byteReader.ts';
import { op } from '../../model/wire/opcodes.ts';
import { type PlacedRun, placedRunsOf } from './placedRuns.ts';

/** The id in the header of a thread or of the sampler; undefined if the segment starts with neither. */
export function runIdOfSegment(firstFrame: Uint8Array | undefined): unknown {
  if (firstFrame?.[0] !== op.thread && firstFrame?.[0] !== op.sampler) return undefined;
  return attempt(() => JSON.parse(new ByteReader(firstFrame, 1).text()).runId);
}

/** Undefined unless the trace is merged. A damaged segment counts for the first run. */
export function runOfSegment(whole: RunManifest, firstFrame: Uint8Array | undefined): PlacedRun | undefined {
  const runs = placedRunsOf(whole);
  if (runs.length === 0) return undefined;
  const runId = runIdOfSegment(firstFrame);
  return runs.find(({ manifest }) => manifest.runId === runId) ?? runs[0];
}
