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
  const { sources, spans, strings, tasks } = trace;
  const byStall = Map.groupBy(
    observationsOf(trace, 'stallFrame'),
    ({ task, stallNs }) => `${tasks.thread[task]} ${Math.floor(stallNs / 1e6)}`,
  );
  return (stall) => {
    const framesAt = (offsetMs: number) => byStall.get(`${spans.thread[stall]} ${Math.floor(spans.startNs.at(stall) / 1e6 + offsetMs)}`);
    // Recorded times are rounded.
    return (framesAt(-0.5) ?? framesAt(0.5) ?? []).slice(0, 3).flatMap(({ source, callee }) => {
      const location = sourceLocation(trace, source);
      return location === null ? [] : [{ location, name: strings[sources.name[source]], callee }];
    });
  };
}
