// Decides whether CPU samples would explain a run that has none.

import { isSimulated } from '../../model/stored/machine.ts';
import { runLengthOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { timeByState } from '../account/threadStates.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { hasCpuSamples } from '../time/cpuSamples.ts';
import { splitByWork } from '../time/threadWork.ts';
import { criticalPath } from './criticalPath.ts';
import { endsArbitrarily } from './endsArbitrarily.ts';

/** A run mostly computes if code runs for this long, and for this part of the time. */
const minComputedNs = 500e6;
const minComputedShare = 0.5;
/** A view waits for the answer, so a longer path is judged by its end. */
const maxBlocks = 20_000;

/** Whether the critical path, or one thread of a run without one, has mostly run code. The tracer and the loading of packages don't count. */
export function needsProfile(trace: Trace): boolean {
  const { header, threads } = trace;
  if (header.imported !== undefined || isSimulated(header) || header.standstills !== undefined || hasCpuSamples(trace)) return false;
  const times = threads.map(({ startNs, endNs }, thread) =>
    splitByWork(trace, thread, startNs, endNs || header.durationNs)
      .filter((piece) => piece.kind !== 'loading' || piece.location !== null)
      .reduce((sum, piece) => sum + timeByState(trace, thread, piece.startNs, piece.endNs).running, 0),
  );
  if (header.isRunning || endsArbitrarily(trace))
    return times.some((ns, thread) => ns >= Math.max(minComputedNs, runLengthOf(trace, thread) * minComputedShare));
  return times.reduce((sum, ns) => sum + ns, 0) >= minComputedNs && pathComputes(trace);
}

const timesOfPath = oncePerTrace((trace) => {
  const path = criticalPath(trace, { kind: 'run' }, maxBlocks);
  const ns = { ran: 0, tracer: 0, total: path.durationNs };
  for (const { what, location, thread, startNs, endNs } of path) {
    if (what === 'tracer') ns.tracer += endNs - startNs;
    else if (what === 'ran' || (what === 'loaded' && location !== null)) ns.ran += timeByState(trace, thread, startNs, endNs).running;
  }
  return ns;
});

function pathComputes(trace: Trace): boolean {
  const ns = timesOfPath(trace);
  return ns.ran >= Math.max(minComputedNs, (ns.total - ns.tracer) * minComputedShare);
}
