// Decides whether CPU samples would explain a run that has none.

import { isSimulated } from '../../model/stored/machine.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { loadedFrom, runOf, runStartOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { timeByState } from '../account/threadStates.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { hasCpuSamples } from '../time/cpuSamples.ts';
import { splitByWork } from '../time/threadWork.ts';
import { criticalPath } from './criticalPath.ts';
import { endsArbitrarily } from './endsArbitrarily.ts';
import { quickBlocks } from './pathSearch.ts';
import type { StepList } from './stepList.ts';

/** A run mostly computes if code runs for this long, and for this part of the time. */
const minComputedNs = 500e6;
const minComputedShare = 0.5;

/**
 * Whether the critical path, or one thread of a run without one, has mostly run code. The tracer and the loading of packages don't count.
 * @param path - that of the run, if it is known; null to do without. A view waits for the answer, so a long path is judged by its end.
 */
export function needsProfile(trace: Trace, path?: StepList | null): boolean {
  const { header, threads } = trace;
  if (header.imported !== undefined || isSimulated(header) || header.standstills !== undefined || hasCpuSamples(trace)) return false;
  const times = threads.map(({ startNs, endNs }, thread) =>
    splitByWork(trace, thread, startNs, endNs || header.durationNs)
      .filter((piece) => piece.kind !== 'loading' || piece.location !== null)
      .reduce((sum, piece) => sum + computedTime(trace, thread, piece.startNs, piece.endNs), 0),
  );
  const computesSince = (thread: ThreadIndex, fromNs: Nanoseconds): boolean =>
    times[thread] >= Math.max(minComputedNs, (runOf(trace, thread).durationNs - fromNs) * minComputedShare);
  if (header.isRunning || endsArbitrarily(trace)) return times.some((_, thread) => computesSince(thread, runStartOf(trace, thread)));
  // Without the path, it is unknown whether the run has waited for another thread.
  if (path === null) return computesSince(0, loadedFrom(trace, 0));
  return times.reduce((sum, ns) => sum + ns, 0) >= minComputedNs && pathComputes(trace, path ?? quickPathOf(trace));
}

/** Where only a thread itself measures its CPU time, it can be without samples for long, and may have waited in a call then. */
function computedTime(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  const { running, unsampled } = timeByState(trace, thread, fromNs, toNs);
  return runOf(trace, thread).machine.unsampled === undefined ? running : Math.max(0, running - unsampled);
}

const quickPathOf = oncePerTrace((trace) => criticalPath(trace, { kind: 'run' }, quickBlocks));

function pathComputes(trace: Trace, path: StepList): boolean {
  const computing: { readonly thread: ThreadIndex; readonly startNs: Nanoseconds; endNs: Nanoseconds }[] = [];
  let totalNs = 0;
  for (let position = path.length - path.quickLength; position < path.length; position++) {
    const { what, location, thread, startNs, endNs } = path.stepAt(position);
    if (what !== 'tracer') totalNs += endNs - startNs;
    if (what !== 'ran' && (what !== 'loaded' || location === null)) continue;
    const last = computing.at(-1);
    if (last?.thread === thread && last.endNs === startNs) last.endNs = endNs;
    else computing.push({ thread, startNs, endNs });
  }
  const ranNs = computing.reduce((sum, { thread, startNs, endNs }) => sum + computedTime(trace, thread, startNs, endNs), 0);
  // The end of a long path can be only milliseconds.
  return ranNs >= Math.max(path.isLong ? 0 : minComputedNs, totalNs * minComputedShare);
}
