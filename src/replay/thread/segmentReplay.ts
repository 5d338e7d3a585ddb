// Replays one segment into the tables of a run, up to its first damage.

import type { RunManifest } from '../../model/contract/launch.ts';
import { TraceFormatError } from '../../model/errors.ts';
import { op } from '../../model/wire/opcodes.ts';
import type { ThreadInput } from '../assemble/assembleMetadata.ts';
import { runOfSegment } from '../machines/runOfSegment.ts';
import { tooManyRows } from '../rows/rowBudget.ts';
import type { RunRows } from '../rows/runRows.ts';
import { createRows } from '../rows/runRows.ts';
import { ThreadReplay } from './threadReplay.ts';

export class SegmentReplay implements ThreadInput {
  readonly replay: ThreadReplay;
  cutBytes = 0;
  damage: string | null = null;

  /** `firstFrame`: only a segment that starts with the header of a thread may add rows to the run. */
  constructor(manifest: RunManifest, rows: RunRows, firstFrame: Uint8Array | undefined) {
    const own = firstFrame?.[0] === op.thread ? rows : createRows(rows.budget);
    this.replay = new ThreadReplay(manifest, own, undefined, runOfSegment(manifest, firstFrame));
  }

  /** Like {@link ThreadReplay.push}, but does not throw on damage, and skips everything after it. */
  push(frame: Uint8Array, from = 0, until: number = frame.length): number {
    let next = frame.length;
    this.damage ??= replayUntilDamage(() => {
      next = this.replay.push(frame, from, until);
    });
    return next;
  }
}

/**
 * Whether the budget was spent before the segment's first record, and can't grow. All later segments then have the same result, so that
 * they can share its state, which is 9 KB even without records.
 */
export function standsForTheRest({ replay, damage }: ThreadInput, { merged }: RunManifest): boolean {
  return damage === tooManyRows && replay.records === 0 && replay.budget.totalBytes > 0 && merged === undefined;
}

/** Calls `push`, and converts a TraceFormatError to its message. @returns null if there was no error */
export function replayUntilDamage(push: () => void): string | null {
  try {
    push();
    return null;
  } catch (error) {
    if (!(error instanceof TraceFormatError)) throw error;
    return error.message;
  }
}
