// Computes the totals of a run from its records, without creating a trace.

import { spanCode } from '../../model/codes.ts';
import type { RunManifest } from '../../model/contract/launch.ts';
import { sumOf } from '../../model/sumOf.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { RunTotals, StallTotals } from '../../model/trace/runTotals.ts';
import { codeOf, spanKinds, transports, unmatchedReasons } from '../../model/vocabulary.ts';
import type { RunMetadata, ThreadPart } from '../assemble/assembleMetadata.ts';
import { assembleSpans } from '../assemble/assembleSpans.ts';
import { LaneList } from '../assemble/laneList.ts';
import { pairMessages } from '../assemble/pairMessages.ts';
import { TraceTexts } from '../assemble/traceTexts.ts';
import { assembleCounters } from '../counters/assembleCounters.ts';
import type { Activity } from '../counters/derivedCounters.ts';
import { assembleAllRuns } from '../machines/assembleMerged.ts';
import type { MatchedMessage } from '../matching/messageOperations.ts';
import type { ReplayOptions, SegmentInput } from '../replay.ts';
import { empty, GrowableColumns } from '../rows/growableColumns.ts';
import { RowBudget } from '../rows/rowBudget.ts';
import { viewColumns } from '../rows/viewTables.ts';
import { blameStalls } from '../stalls/blameStalls.ts';
import { standsForTheRest } from '../thread/segmentReplay.ts';
import { groupTotals, pendingTotals } from './groupTotals.ts';
import type { RowLimit } from './settledRows.ts';
import { replayTotals, type ThreadTotals } from './threadTotals.ts';

interface TotalsOptions extends Pick<ReplayOptions, 'live'> {
  readonly limitFor?: RowLimit;
  readonly onProgress?: ((share: number) => void) | undefined;
}

interface StreamedTotals extends RunTotals {
  /** Set if a debugger has stopped the run. The times are then those of the clock, because only a trace shows when it stood still. */
  readonly includesPauses?: true;
}

/** The rows of a thread then need at most 10 MB, unless many tasks are pending. */
const limitRows: RowLimit = (kept) => Math.max(50_000, 1.5 * kept);

/**
 * Returns the same totals as the trace of the run, unless they have `includesPauses`.
 * Does not throw on damaged or unknown records: counts the records before them and
 * describes the damage in `header.gaps`. O(records). Needs memory for messages, and for tasks and promises that are pending.
 */
export function totalsOf(manifest: RunManifest, segments: readonly SegmentInput[], options: TotalsOptions = {}): StreamedTotals {
  const { texts, replayed, metadata } = replayForTotals(manifest, segments, options);
  const { parts, lanes, header } = metadata;
  const byReplay = new Map(replayed.map((totals) => [totals.replay, totals]));
  const threads = parts.map(({ replay }) => byReplay.get(replay)!);
  parts.forEach((part, thread) => {
    endThread(part, threads[thread], runOf({ header }, thread).durationNs);
  });
  const counted = assembleCounters(metadata, activityOf(threads, header.durationNs));
  const { gaps, ...messages } = messageTotals(metadata);
  return {
    header: { ...header, gaps: [...header.gaps, ...gaps] },
    sources: texts.sourceTable(),
    lanes: lanes.list.lanes,
    threads: metadata.threads.map((thread) => ({ ...thread, eventRanges: [] })),
    counts: {
      tasks: sumOf(threads, ({ tasks, removed }) => tasks.length + removed.count),
      slices: sumOf(threads, ({ slices }) => slices.count),
      waits: sumOf(threads, ({ waits }) => waits.count),
      events: sumOf(threads, ({ replay }) => replay.state.events.length),
      importedSpans: parts.reduce((sum, { spans }) => sum + spans.filter(({ kind }) => kind === spanCode.imported).length, 0),
    },
    runningNs: Float64Array.from(threads, ({ slices }) => slices.runningNs),
    groups: threads.flatMap(groupTotals),
    pending: threads.flatMap(pendingTotals),
    messages,
    stalls: stallTotals(parts, threads),
    counters: counted.counters,
    strings: texts.strings,
    ...(parts.some(({ spans }) => spans.some(({ kind }) => spanKinds[kind] === 'paused')) && { includesPauses: true }),
  };
}

/** The first half of {@link totalsOf}. */
export function replayForTotals(
  manifest: RunManifest,
  segments: readonly SegmentInput[],
  { live = false, limitFor = limitRows, onProgress }: TotalsOptions,
): { readonly texts: TraceTexts; readonly replayed: readonly ThreadTotals[]; readonly metadata: RunMetadata } {
  const texts = new TraceTexts();
  const first = new RowBudget(segments);
  let last: ThreadTotals | undefined;
  const replayed = segments.map((segment, at) => {
    onProgress?.(at / segments.length);
    if (last === undefined || !standsForTheRest(last, manifest))
      last = replayTotals(segment, { manifest, texts, limitFor, budget: last?.replay.budget ?? first });
    return last;
  });
  const metadata = assembleAllRuns(manifest, replayed, { texts, laneList: new LaneList() }, live ? 'running' : 'ended');
  return { texts, replayed, metadata };
}

/** Ends the slices and waits that are still open. */
function endThread({ replay, endNs }: ThreadPart, { waits, timers }: ThreadTotals, durationNs: number): void {
  const { state } = replay;
  state.extendSlices(endNs);
  timers.addOpen(durationNs);
  waits.addOpen(durationNs, (task, row) => {
    if (state.tasks.openWait[task] === row) state.fillReady(task, row);
  });
}

/** The activity from which counters are derived. */
function activityOf(threads: readonly ThreadTotals[], durationNs: number): Activity {
  return {
    durationNs,
    eachRequest(visit) {
      for (const [thread, { replay, tasks, removed }] of threads.entries()) {
        const groups = replay.state.groups.list;
        for (let task = 0; task < tasks.length; task++) {
          if (!tasks.usesPool(task, groups[tasks.group[task]].resource)) continue;
          visit(thread, tasks.createdNs[task], tasks.endOfRequest(task));
        }
        for (let at = 0; at < removed.requests.length; at += 2) visit(thread, removed.requests[at], removed.requests[at + 1]);
      }
    },
    eachWait(visit) {
      for (const [thread, { waits }] of threads.entries()) {
        for (let at = 0; at < waits.delays.length; at += 2) visit(thread, waits.delays[at], waits.delays[at + 1]);
      }
    },
  };
}

/**
 * Lists the stalls of a run, each with the name of the task that caused it.
 * Returns the stalls ordered by thread, then start. `threads` has the same order as `parts`. O(spans log spans + kept slices × log kept
 * slices).
 */
function stallTotals(parts: readonly ThreadPart[], threads: readonly ThreadTotals[]): readonly StallTotals[] {
  return parts.flatMap((part, thread) => {
    const stalls = part.spans.filter(({ kind }) => kind === spanCode.stall);
    if (stalls.length === 0) return [];
    // As if the trace had only this thread.
    const spans = assembleSpans([{ ...part, spans: stalls }]);
    const { tasks, groups } = part.replay.state;
    blameStalls(
      spans,
      { count: tasks.length, thread: new Uint16Array(tasks.length) },
      viewColumns(threads[thread].slices.kept, 'task', 'startNs', 'endNs', 'depth'),
    );
    return Array.from(spans.task, (task, span) => ({
      thread,
      startNs: spans.startNs.at(span),
      endNs: spans.endNs.at(span),
      name: task < 0 ? 0 : groups.list[tasks.group[task]].name,
    }));
  });
}

class MessageSizes extends GrowableColumns {
  transport: Uint8Array = empty.uint8;
  bytes: Float64Array = empty.float64;
  reason: Uint8Array = empty.uint8;

  add({ transport, bytes, reason }: Pick<MatchedMessage, 'transport' | 'bytes' | 'reason'>): void {
    const row = this.nextRow();
    this.transport[row] = codeOf(transports, transport);
    this.bytes[row] = bytes ?? -1;
    this.reason[row] = codeOf(unmatchedReasons, reason);
  }
}

/** Lists the messages of a run with only their transports, sizes and errors. For the complexity, see {@link pairMessages}. */
function messageTotals(metadata: RunMetadata): RunTotals['messages'] & Pick<RunTotals['header'], 'gaps'> {
  const rows = new MessageSizes();
  const { gaps } = pairMessages(
    metadata,
    (message) => rows.add(message),
    (_send, _receive, reason) => rows.add({ transport: 'atomics', bytes: null, reason }),
  );
  const { length } = rows;
  return {
    gaps,
    count: length,
    transport: rows.transport.subarray(0, length),
    bytes: rows.bytes.subarray(0, length),
    reason: rows.reason.subarray(0, length),
  };
}
