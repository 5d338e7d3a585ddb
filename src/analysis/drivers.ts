// Says what resumes a generator.

import { outcomeCode, taskCode } from '../model/codes.ts';
import { type Driver, isLibraryDriver } from '../model/kinds/drivers.ts';
import type { TaskIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { findAncestor } from './ancestors.ts';
import { observationsOf } from './observations.ts';
import { oncePerTrace } from './oncePerTrace.ts';

const bySource = oncePerTrace((trace) => new Map(observationsOf(trace, 'generatorDriver').map(({ source, driver }) => [source, driver])));

/** Undefined for any other task, and if the first call of its function is not in the trace. */
export function driverOf(trace: Trace, task: TaskIndex): Driver | undefined {
  return bySource(trace).get(trace.tasks.source[task]);
}

/** Whether a library runs the generator, and one that it descends from has ended. It is then unknown whether it still waits. */
export function hasOutlivedParent(trace: Trace, task: TaskIndex): boolean {
  const { kind, outcome } = trace.tasks;
  const hasEnded = (at: TaskIndex): boolean => kind[at] === taskCode.generator && outcome[at] !== outcomeCode.pending;
  return isLibraryDriver(driverOf(trace, task)) && findAncestor(trace, task, hasEnded) >= 0;
}
