// Replays one thread for its totals only.

import { attempt } from '../../model/attempt.ts';
import { spanCode } from '../../model/codes.ts';
import type { RunManifest } from '../../model/contract/launch.ts';
import { httpMarks } from '../../model/vocabulary.ts';
import type { ThreadInput } from '../assemble/assembleMetadata.ts';
import type { TraceTexts } from '../assemble/traceTexts.ts';
import { runOfSegment } from '../machines/runOfSegment.ts';
import { endsHttp } from '../matching/httpConversation.ts';
import type { HttpName } from '../matching/messageOperations.ts';
import { MessageOperationsBuilder } from '../matching/messageOperationsBuilder.ts';
import type { SegmentInput } from '../replay.ts';
import { EventRows } from '../rows/eventRows.ts';
import type { RowBudget } from '../rows/rowBudget.ts';
import { replayUntilDamage } from '../thread/segmentReplay.ts';
import { ThreadReplay } from '../thread/threadReplay.ts';
import { PendingTimers } from './pendingTimers.ts';
import { RemovedTasks } from './removedTasks.ts';
import { type RowLimit, SettledRows } from './settledRows.ts';
import { SummedSlices, type Window } from './summedSlices.ts';
import { SummedWaits } from './summedWaits.ts';
import { TaskSums } from './taskSums.ts';
import type { ThreadSums } from './threadSums.ts';

/** The messages of one thread without the names of HTTP messages. */
class CountedMessages extends MessageOperationsBuilder {
  /** Keeps only the last message of each kind, and upgrades: they determine which part of a stream is HTTP. */
  protected override addHttp(to: HttpName[], name: HttpName): void {
    const recent = Math.max(0, to.length - httpMarks.length);
    const previous = to.findIndex((each, at) => at >= recent && each.mark === name.mark && !endsHttp(each));
    if (previous >= 0) to.splice(previous, 1);
    to.push(name);
  }
}

/** Returns the same indexes as {@link EventRows}. Causes are not stored, because totals don't need them. */
class CountedEvents extends EventRows {
  override add(): number {
    return this.length++;
  }

  override causeOf(): number {
    return -1;
  }

  override setCause(): void {}

  override setSource(): void {}

  override setKind(): void {}

  override areOfOneTask(): boolean {
    return false;
  }
}

export type ThreadTotals = ThreadInput & ThreadSums;

interface TotalsRun {
  readonly manifest: RunManifest;
  readonly texts: TraceTexts;
  readonly limitFor: RowLimit;
  /** After the earlier threads. It is not changed. */
  readonly budget: RowBudget;
}

const maxAttempts = 3;
/** More than a frame of the tracer. Other writers can put all records into one frame. */
const bytesBetweenRemovals = 256 * 1024;

/**
 * Replays a thread with stalls twice, because the slices in a stall can be selected only after all stalls are known.
 * O(records). Needs about 100 bytes for each task and 50 for each promise that is pending.
 */
export function replayTotals(segment: SegmentInput, run: TotalsRun): ThreadTotals {
  const { totals, stalls } = replayFirst(segment, run);
  return totals ?? replayExactly(segment, run, stalls);
}

/** Returns the totals only if there are no stalls, so that their memory is released before the second pass. */
function replayFirst(segment: SegmentInput, run: TotalsRun): { readonly totals: ThreadTotals | null; readonly stalls: readonly Window[] } {
  const totals = replayExactly(segment, run, []);
  const stalls = totals.replay.spans.filter(({ kind }) => kind === spanCode.stall).sort((a, b) => a.startNs - b.startNs);
  return { totals: stalls.length === 0 ? totals : null, stalls };
}

/** If a record needs the content of a removed row, starts again. If that does not help, removes none. */
function replayExactly(segment: SegmentInput, run: TotalsRun, windows: readonly Window[]): ThreadTotals {
  const repeating = new Set<number>();
  for (let tries = 0, known = -1; tries < maxAttempts && repeating.size > known; tries++) {
    known = repeating.size;
    const totals = replayOnce(segment, run, windows, repeating);
    if (!totals.replay.state.promises.needsRemoved) return totals;
  }
  return replayOnce(segment, { ...run, limitFor: () => Infinity }, windows, repeating);
}

function replayOnce({ frames, cutBytes }: SegmentInput, run: TotalsRun, windows: readonly Window[], repeating: Set<number>): ThreadTotals {
  const tasks = new TaskSums();
  const placed =
    run.manifest.merged &&
    runOfSegment(
      run.manifest,
      attempt(() => frames[0]?.payload),
    );
  const slices = new SummedSlices(tasks, run.manifest.excerpt?.fromNs ?? 0, windows);
  const waits = new SummedWaits(tasks);
  const rows = { budget: run.budget.copy(), texts: run.texts, groups: [], events: new CountedEvents(), tasks, slices, waits };
  const replay = new ThreadReplay(run.manifest, rows, new CountedMessages(), placed);
  const removed = new RemovedTasks();
  const thread = { replay, tasks, removed, slices, waits, timers: new PendingTimers(replay.state, waits, removed) };
  const damage = replayUntilDamage(() => replayAndRemove(replay, frames, new SettledRows(thread, run.limitFor, repeating)));
  replay.releaseLookups();
  return { cutBytes, damage, ...thread };
}

function replayAndRemove(replay: ThreadReplay, frames: SegmentInput['frames'], settled: SettledRows): void {
  for (const { payload } of frames)
    for (let at = 0; at < payload.length; settled.remove())
      at = replay.push(payload, at, Math.min(payload.length, at + bytesBetweenRemovals));
}
