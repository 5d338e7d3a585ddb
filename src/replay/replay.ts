// Replays the records of a complete run into a trace.

import type { RunManifest } from '../model/contract/launch.ts';
import type { Frame } from '../model/stored/segment.ts';
import type { Trace } from '../model/trace/trace.ts';
import { RowBudget } from './rows/rowBudget.ts';
import type { SegmentReplay } from './thread/segmentReplay.ts';
import { replayUntilDamage } from './thread/segmentReplay.ts';
import { TraceBuilder } from './traceBuilder.ts';

export interface SegmentInput {
  /** In the order in which they were written. */
  readonly frames: readonly (Pick<Frame, 'payload' | 'payloadBytes'> & Partial<Pick<Frame, 'records'>>)[];
  /** Size of the incomplete frame at the end, in bytes. */
  readonly cutBytes: number;
}

export interface ReplayOptions {
  /** Whether the program still runs. Threads that have not closed their segments then don't count as having lost records. */
  readonly live?: boolean;
  /** Whether to pack the columns to half their size. That takes time, and does not lower the peak of the replay itself. */
  readonly compacts?: boolean | 'if dense';
}

/** Of the budget. Ordinary programs need less. */
const minDenseShare = 0.75;

/**
 * Replays all segments of a run. Does not throw on damaged or unknown records: keeps the records before them and describes the damage in
 * `header.gaps`. O(records).
 */
export function replay(
  manifest: RunManifest,
  segments: readonly SegmentInput[],
  { live = false, compacts = false }: ReplayOptions = {},
): Trace {
  const budget = new RowBudget(segments);
  const builder = new TraceBuilder(manifest, budget);
  builder.reserve(segments.flatMap(({ frames }) => frames).reduce((sum, { records = 0 }) => sum + records, 0));
  for (const { frames, cutBytes } of segments) {
    let segment: SegmentReplay | undefined;
    const damage = replayUntilDamage(() => {
      for (const { payload } of frames) {
        segment ??= builder.addSegment(payload);
        segment.push(payload);
      }
    });
    segment ??= builder.addSegment(undefined);
    segment.damage ??= damage;
    segment.cutBytes = cutBytes;
    segment.replay.releaseLookups();
  }
  const state = live ? 'running' : 'ended';
  const isCompacted = compacts === 'if dense' ? budget.spentShare > minDenseShare : compacts;
  return isCompacted ? builder.finish(state) : builder.close(state);
}
