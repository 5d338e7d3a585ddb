// Takes the stops of a process, the tracer's own work and the loading of modules, out of a step of a critical path.

import type { TracerWork } from '../../model/kinds/timeKinds.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { threadName } from '../threadNames.ts';
import { splitByWork } from '../time/threadWork.ts';
import type { NewStep } from './stepList.ts';

const tracerNames: Readonly<Record<TracerWork, string>> = { start: 'starting', instrument: 'instrumenting', profile: 'profiling' };

/** In order of time. A wait is not split, because its thread may do anything meanwhile. */
export function splitStep(trace: Trace, step: NewStep): readonly NewStep[] {
  if (step.what === 'waited' || step.what === 'message') return [step];
  const pieces = splitByWork(trace, step.thread, step.startNs, step.endNs);
  if (pieces.length === 1 && pieces[0].kind === 'rest') return [step];
  const calledNs = step.row?.kind === 'slice' ? trace.tasks.createdNs.at(trace.slices.task[step.row.index]) : -Infinity;
  return pieces.map((piece): NewStep => {
    const { startNs, endNs } = piece;
    if (piece.kind === 'stopped') return { ...step, startNs, endNs, what: 'stopped', name: threadName(trace, step.thread), source: 0 };
    if (piece.kind === 'tracer') return { ...step, startNs, endNs, what: 'tracer', name: tracerNames[piece.work], source: 0 };
    // A function that the top-level code of a module calls has its own time.
    const isLoading = piece.kind === 'loading' && (step.source === 0 || calledNs < piece.sinceNs);
    return isLoading ? { ...step, startNs, endNs, what: 'loaded', name: piece.name, source: 0 } : { ...step, startNs, endNs };
  });
}
