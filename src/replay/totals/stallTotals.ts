// Lists the stalls of a run, each with the name of the task that caused it.

import type { StallTotals } from '../../model/trace/runTotals.ts';
import { codeOf, spanKinds } from '../../model/vocabulary.ts';
import type { ThreadPart } from '../assemble/assembleMetadata.ts';
import { assembleSpans } from '../assemble/assembleSpans.ts';
import { viewColumns } from '../rows/viewTables.ts';
import { blameStalls } from '../stalls/blameStalls.ts';
import type { ThreadTotals } from './threadTotals.ts';

const stallKind = codeOf(spanKinds, 'stall');

/**
 * Returns the stalls ordered by thread, then start. `threads` has the same order as `parts`. O(spans log spans + kept slices × log kept
 * slices).
 */
export function stallTotals(parts: readonly ThreadPart[], threads: readonly ThreadTotals[]): readonly StallTotals[] {
  return parts.flatMap((part, thread) => {
    const stalls = part.spans.filter(({ kind }) => kind === stallKind);
    if (stalls.length === 0) return [];
    // As if the trace had only this thread.
    const spans = assembleSpans([{ ...part, spans: stalls }]);
    const { tasks, groups } = part.replay.state;
    blameStalls(
      spans,
      { thread: new Uint16Array(tasks.length) },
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
