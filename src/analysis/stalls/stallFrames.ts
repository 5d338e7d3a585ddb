// Finds the stack that the tracer sampled during a stall.

import { defaultThresholds } from '../../model/contract/launch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface StallFrame {
  readonly location: SourceLocation;
  /** Empty if the function is anonymous, like `callee`. */
  readonly name: string;
  readonly callee: string;
}

/** The result returns the frames in user code, innermost first. O(observations), then O(1). */
export function createFrameFinder(trace: Trace): (stall: SpanIndex) => readonly StallFrame[] {
  const { sources, strings } = trace;
  const rowsOf = groupByStall(trace, observationsOf(trace, 'stallFrame'));
  return (stall) =>
    rowsOf(stall)
      .slice(0, 3)
      .flatMap(({ source, callee }) => {
        const location = sourceLocation(trace, source);
        return location === null ? [] : [{ location, name: strings[sources.name[source]], callee }];
      });
}

const packagesOf = oncePerTrace((trace) => groupByStall(trace, observationsOf(trace, 'stallPackage')));

/** The package that ran for most of a stall, with its dependencies. O(observations), then O(1). */
export function packageOfStall(trace: Trace, stall: SpanIndex): Pick<Observation<'stallPackage'>, 'name' | 'ns'> | undefined {
  return packagesOf(trace)(stall).at(0);
}

const sharesOf = oncePerTrace((trace) => groupByStall(trace, observationsOf(trace, 'stallShared')));
/** A smaller part can be an error of sampling, and does not change which function to make faster. */
const minOtherShare = 0.1;

/** The part of a stall in which other functions than the one of its frames have run; 0 if that is not notable. */
export function shareOfOthers(trace: Trace, stall: SpanIndex): number {
  const { startNs, endNs } = trace.spans;
  const share = (sharesOf(trace)(stall).at(0)?.ns ?? 0) / (endNs.at(stall) - startNs.at(stall));
  return share >= minOtherShare ? share : 0;
}

/** Whether the other functions alone would be a stall. A wait for a CPU stretches all alike. */
export function isSharedStall(trace: Trace, stall: SpanIndex): boolean {
  const { startNs, endNs, waitedNs } = trace.spans;
  return shareOfOthers(trace, stall) * (endNs.at(stall) - startNs.at(stall) - waitedNs[stall]) >= defaultThresholds.stallNs;
}

function groupByStall<Row extends Observation<'stallFrame' | 'stallPackage' | 'stallShared'>>(
  { spans, tasks }: Trace,
  rows: readonly Row[],
): (stall: SpanIndex) => readonly Row[] {
  const byStall = Map.groupBy(rows, ({ task, stallNs }) => `${tasks.thread[task]} ${Math.floor(stallNs / 1e6)}`);
  return (stall) => {
    const rowsAt = (offsetMs: number) => byStall.get(`${spans.thread[stall]} ${Math.floor(spans.startNs.at(stall) / 1e6 + offsetMs)}`);
    // Recorded times are rounded.
    return rowsAt(-0.5) ?? rowsAt(0.5) ?? [];
  };
}
