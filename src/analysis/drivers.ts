// Says what resumes a generator.

import type { Driver } from '../model/kinds/drivers.ts';
import type { TaskIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { observationsOf } from './observations.ts';
import { oncePerTrace } from './oncePerTrace.ts';

const bySource = oncePerTrace((trace) => new Map(observationsOf(trace, 'generatorDriver').map(({ source, driver }) => [source, driver])));

/** Undefined for any other task, and if the first call of its function is not in the trace. */
export function driverOf(trace: Trace, task: TaskIndex): Driver | undefined {
  return bySource(trace).get(trace.tasks.source[task]);
}
