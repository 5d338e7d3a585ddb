// Resolves the rows of an area to the threads and functions that they show.

import { omittedRequests } from '../../analysis/activities/omittedRequests.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { threadName } from '../../analysis/threadNames.ts';
import type { RowLayout } from '../../layout/rows.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Area } from '../../protocol/statistics.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { allTime } from './laneTimes.ts';

export interface Scope extends TimeRange {
  /** Threads and functions. A thread comes with all its functions. */
  readonly lanes: ReadonlySet<LaneIndex>;
}

const maxNames = 3;

export function wholeScope({ lanes, laneOrder }: Trace): Scope {
  return { ...allTime, lanes: new Set(laneOrder.filter((lane) => lanes[lane].kind === 'thread' || lanes[lane].kind === 'taskGroup')) };
}

/** A collapsed row stands for the rows that it hides, and an activity for its thread. Rows without code, such as CPU, stand for all. */
export function statisticsScopeOf(trace: Trace, layout: RowLayout, { fromNs, toNs, rows }: Area): Scope {
  const keys = new Set(rows);
  for (const { key, lane, callKeys } of layout.rows) if (callKeys !== undefined && keys.has(key)) keys.add(lane);
  const chosen = new Set<LaneIndex>();
  trace.lanes.forEach(({ kind, thread }, lane) => {
    if (!keys.has(lane) && !keys.has(layout.rows[layout.rowOfLane[lane]]?.key)) return;
    if (kind === 'thread' || kind === 'taskGroup') chosen.add(lane);
    else if (kind === 'activity') chosen.add(trace.threads[thread]?.lane);
  });
  const all = wholeScope(trace).lanes;
  const lanes = [...all].filter((lane) => chosen.has(lane) || chosen.has(trace.lanes[lane].parent));
  return { fromNs, toNs, lanes: lanes.length === 0 ? all : new Set(lanes) };
}

/** The threads that are in the scope, or have a function in it. */
export function threadsOf(trace: Trace, { lanes }: Scope): ReadonlySet<ThreadIndex> {
  return new Set(Array.from(lanes, (lane) => trace.lanes[lane].thread));
}

/** `reader 1, fetchPage, crawl and 2 more`; null for all threads. */
export function describeScope(trace: Trace, { lanes }: Scope): string | null {
  if (trace.threads.every(({ lane }) => lanes.has(lane))) return null;
  const outermost = [...lanes].map((lane) => trace.lanes[lane]).filter(({ parent }) => !lanes.has(parent));
  const names = outermost.slice(0, maxNames).map(({ kind, name, thread }) => (kind === 'thread' ? threadName(trace, thread) : name));
  return outermost.length > maxNames ? t('{0} and {1} more', names.join(', '), formatCount(outermost.length - maxNames)) : names.join(', ');
}

/** Says so if sums over the trace are not those of the whole run. */
export function caveatOf(trace: Trace): string | null {
  const onRequests =
    omittedRequests(trace).count > 0 && t('These numbers include slow or failed requests, but only samples of the others.');
  return [onRequests, caveatOnRecords(trace)].filter(Boolean).join(' ') || null;
}

function caveatOnRecords(trace: Trace): string | null {
  if (trace.header.excerpt !== null) return t('These numbers cover only the loaded part of the run.');
  if (!traceHas(trace, 'no gaps')) return t('These numbers exclude the gaps in the recording.');
  return !traceHas(trace, 'level full')
    ? t('These numbers exclude short calls and promise callbacks, which are recorded only at the full level.')
    : null;
}
