// Finds the stack that the tracer sampled during a stall.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';

export interface StallFrame {
  readonly location: SourceLocation;
  /** Empty if the function is anonymous, like `callee`. */
  readonly name: string;
  readonly callee: string;
}

/** The result returns the frames in user code, innermost first. O(observations), then O(1). */
export function createFrameFinder(trace: Trace): (stall: SpanIndex) => readonly StallFrame[] {
  const { observations, sources, spans, strings, tasks } = trace;
  const { task, object, source, name } = observations;
  const byStall = Map.groupBy(observationsOf(trace, 'stallFrame'), (row) => `${tasks.thread[task[row]]} ${object[row]}`);
  return (stall) => {
    const rowsAt = (offsetMs: number) => byStall.get(`${spans.thread[stall]} ${(spans.startNs.at(stall) / 1e6 + offsetMs) >>> 0}`);
    // Recorded times are rounded.
    return (rowsAt(-0.5) ?? rowsAt(0.5) ?? []).slice(0, 3).flatMap((row) => {
      const location = sourceLocation(trace, source[row]);
      return location === null ? [] : [{ location, name: strings[sources.name[source[row]]], callee: strings[name[row]] }];
    });
  };
}
