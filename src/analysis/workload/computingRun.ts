// Explains a run that mostly computes by the sums of its functions. Its critical path would say the same, and costs much more.

import { entryOf } from '../../model/entryOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { busyTime } from '../blocks/blocks.ts';
import { namingTaskOf } from '../path/busyCode.ts';
import { minPartOfRun } from '../path/mayExplainRun.ts';
import type { PathPart } from '../path/pathParts.ts';
import { labelOfCode, type PathStep } from '../path/pathSteps.ts';
import { splitStep } from '../path/threadWorkSteps.ts';
import { stretchesIn, stretchesOf } from './stretches.ts';

/** Shorter stretches get no details. */
const minDetailedNs = 1e6;

/** The thread that ran for so much of the loaded time that no wait and no other thread can explain the run; −1 if there is none. */
export function computingThreadOf(trace: Trace): ThreadIndex {
  const { fromNs, toNs } = loadedRange(trace);
  const shares = trace.threads.map((_, thread) => busyTime(trace, thread, fromNs, toNs) / (toNs - fromNs));
  const busy = [...shares.keys()].filter((thread) => shares[thread] >= minPartOfRun);
  return busy.length === 1 && shares[busy[0]] > 1 - minPartOfRun ? busy[0] : -1;
}

function loadedRange({ header }: Trace): TimeRange {
  return header.excerpt ?? { fromNs: 0, toNs: header.durationNs };
}

/** As the parts of a critical path, but in no order. O(slices). */
export function partsOfComputing(trace: Trace, thread: ThreadIndex, refine: (step: PathStep) => Partial<PathPart>): readonly PathPart[] {
  const { slice, fromNs, toNs } = stretchesOf(trace);
  const loaded = loadedRange(trace);
  const { first, end } = stretchesIn(trace, thread, loaded.fromNs, loaded.toNs);
  const parts: PathPart[] = [];
  const shortSums = new Map<SourceIndex, { readonly name: string; ns: number }>();
  for (let row = first; row < end; row++) {
    const task = trace.slices.task[slice[row]];
    const startNs = Math.max(fromNs[row], loaded.fromNs);
    const ns = toNs[row] - startNs;
    if (ns < minDetailedNs) {
      const source = trace.tasks.source[namingTaskOf(trace, task)];
      entryOf(shortSums, source, () => ({ name: labelOfCode(trace, task, null).name, ns: 0 })).ns += ns;
      continue;
    }
    const times = { thread, startNs, endNs: toNs[row], row: { kind: 'slice', index: slice[row] }, chain: null } as const;
    for (const { source, ...rest } of splitStep(trace, { what: 'ran', ...labelOfCode(trace, task, null), ...times })) {
      const step = { ...rest, location: sourceLocation(trace, source) };
      parts.push({ what: step.what, name: step.name, location: step.location, ns: step.endNs - step.startNs, ...refine(step) });
    }
  }
  for (const [source, { name, ns }] of shortSums) parts.push({ what: 'ran', name, location: sourceLocation(trace, source), ns });
  return parts;
}
