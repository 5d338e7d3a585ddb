// Lists the stalls of a run, each with the name of the task that caused it.

import type { StallTotals } from '../../model/runTotals.ts';
import { Times } from '../../model/times.ts';
import type { SliceTable, SpanTable } from '../../model/trace.ts';
import { codeOf, spanKinds } from '../../model/vocabulary.ts';
import { assembleSpans } from '../assembleEvents.ts';
import type { ThreadPart } from '../assembleMetadata.ts';
import { blameStalls } from '../blameStalls.ts';
import { compareTasks } from './compareTasks.ts';
import type { ThreadTotals } from './threadTotals.ts';

const stallKind = codeOf(spanKinds, 'stall');

/**
 * Returns the stalls ordered by thread, then start. `threads` has the same order as `parts`. O(spans log spans + kept slices × log kept
 * slices).
 */
export function stallTotals(parts: readonly ThreadPart[], threads: readonly ThreadTotals[]): readonly StallTotals[] {
  const spans = assembleSpans(parts, () => -1);
  const stalls = Array.from({ length: spans.count }, (_, span) => span).filter((span) => spans.kind[span] === stallKind);
  if (stalls.length === 0) return [];
  const kept = keptSlices(threads);
  blameStalls(spans, kept, kept.slices);
  return stalls.map((span) => ({
    thread: spans.thread[span],
    startNs: spans.startNs.at(span),
    endNs: spans.endNs.at(span),
    name: nameOf(spans, span, kept, parts),
  }));
}

function nameOf(spans: SpanTable, span: number, kept: KeptSlices, parts: readonly ThreadPart[]): number {
  const task = spans.task[span];
  if (task < 0) return 0;
  const { replay, texts } = parts[kept.thread[task]];
  const { tasks, groups } = replay.state;
  return texts[groups.list[tasks.group[kept.taskOf[task]]].name];
}

/** The slices that overlap stalls. Their tasks are numbered in the order of `Trace.tasks`. */
interface KeptSlices {
  readonly slices: SliceTable;
  /** By task: index of its thread. */
  readonly thread: Uint16Array;
  /** By task: its row in the thread. */
  readonly taskOf: readonly number[];
}

function keptSlices(threads: readonly ThreadTotals[]): KeptSlices {
  const count = threads.reduce((sum, { slices }) => sum + slices.kept.length, 0);
  const task = new Uint32Array(count);
  const depth = new Uint16Array(count);
  const startNs = new Float64Array(count);
  const endNs = new Float64Array(count);
  const threadOf: number[] = [];
  const taskOf: number[] = [];
  let at = 0;
  for (const [thread, { slices, replay }] of threads.entries()) {
    const { kept } = slices;
    const order = Uint32Array.from({ length: kept.length }, (_, row) => row).sort(
      (a, b) => compareTasks(replay.state.tasks, kept.task[a], kept.task[b]) || a - b,
    );
    let last = -1;
    for (const row of order) {
      if (kept.task[row] !== last) {
        last = kept.task[row];
        threadOf.push(thread);
        taskOf.push(last);
      }
      task[at] = taskOf.length - 1;
      depth[at] = kept.depth[row];
      startNs[at] = kept.startNs[row];
      endNs[at] = kept.endNs[row];
      at++;
    }
  }
  const slices = { count, task, depth, startNs: Times.of(startNs), endNs: Times.of(endNs) };
  return { slices, thread: Uint16Array.from(threadOf), taskOf };
}
