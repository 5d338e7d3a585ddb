// Explains a server, a pool or a pipeline of streams by sums: what took the time of all requests, and how busy each thread or stage was.

import { omittedActivities } from '../analysis/activities/omittedRequests.ts';
import { testsOf } from '../analysis/activities/tests.ts';
import { traceHas } from '../analysis/coverage.ts';
import { threadName } from '../analysis/threadNames.ts';
import { type Pool, poolsOf } from '../analysis/workload/pools.ts';
import { answeredRequests, type RequestTime, rangeOfSpans } from '../analysis/workload/requestTime.ts';
import { busyShare, loadOfThread, loadOfWorker, type ThreadLoad } from '../analysis/workload/threadLoad.ts';
import type { TimePart } from '../analysis/workload/timeParts.ts';
import { servedKinds } from '../model/codes.ts';
import { isSimulated } from '../model/stored/machine.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import type { SpanIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { hasImported } from '../model/trace/runs.ts';
import { shortLocation } from '../model/trace/sourceLocation.ts';
import { threadLife } from '../model/trace/threadLife.ts';
import type { Trace } from '../model/trace/trace.ts';
import { spanKinds } from '../model/vocabulary.ts';
import type { ShareRow, ShareTable, Workload } from '../protocol/workload.ts';
import { countOfKinds } from '../text/countOfKind.ts';
import { formatCount, formatDuration, formatPercent } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { actionOfPart } from './actions.ts';
import { countRequests } from './activityCounts.ts';
import { costOfPart, labelOfPart } from './mainPart.ts';
import { describePipeline } from './pipelineLoad.ts';

const maxParts = 7;
const maxThreads = 16;
/** Smaller parts and threads with less work have no row. */
const minShare = 0.01;
/** A pool that works for less of the run does not explain it. */
const minPoolShare = 0.1;
/** Fewer requests can be read one by one. */
const minRequestsOfLoad = 100;

/** Null for other runs. @param requests - null unless the run is that of a server */
export function describeWorkload(trace: Trace, requests: RequestTime | null): Workload | null {
  if (isSimulated(trace.header) || hasImported(trace)) return null;
  if (requests !== null && requests.parts.length > 0) return describeServer(trace, requests);
  const [pool] = poolsOf(trace).toSorted((a, b) => lengthOf(b) - lengthOf(a));
  const hasPool = pool !== undefined && lengthOf(pool) >= trace.header.durationNs * minPoolShare;
  const found = [hasPool ? describePool(trace, pool) : null, describePipeline(trace)].filter((each) => each !== null);
  if (found.length === 0) return null;
  return { summary: found.map(({ summary }) => summary).join(' '), tables: found.flatMap(({ tables }) => tables) };
}

/** For a run that has its own clients, and so a critical path too. Null unless it has served many requests for most of its time. */
export function describeLoadTest(trace: Trace, requests: RequestTime): Workload | null {
  if (isSimulated(trace.header) || hasImported(trace) || testsOf(trace).length > 0 || requests.spans.length < minRequestsOfLoad)
    return null;
  return 2 * lengthOf(rangeOfSpans(trace, requests.spans)) > trace.header.durationNs ? describeServer(trace, requests) : null;
}

function describeServer(trace: Trace, requests: RequestTime): Workload {
  const range = rangeOfSpans(trace, requests.spans);
  const loads = loadsOfServer(trace, requests.spans, range);
  const [largest] = requests.parts;
  const counted = countSummed(trace, requests.spans);
  const share = formatPercent(largest.ns / requests.ns);
  const summary = [
    t('{0} of the total time of {1} went into {2}.', share, counted, costOfPart(trace, largest)),
    t('Overall, {0} was busy {1} of the time.', threadName(trace, loads[0].thread), formatPercent(busyShare(loads[0]))),
    // The first sentence may have named that code already.
    ...(isOfSameCode(largest, loads[0]) ? [] : describeMainCode(trace, loads[0])),
  ].join(' ');
  const threads = threadTable(trace, loads, t('{0}, from the first request to the last', formatDuration(lengthOf(range))));
  return { summary, tables: [requestTable(trace, requests, counted), threads] };
}

/** Only how busy a server was, which takes much less time to compute than the sums of its requests. Null if it has answered none. */
export function describeServerLoad(trace: Trace): Workload | null {
  const spans = hasImported(trace) || isSimulated(trace.header) ? [] : answeredRequests(trace);
  if (spans.length === 0) return null;
  const [load] = loadsOfServer(trace, spans, rangeOfSpans(trace, spans));
  const share = formatPercent(busyShare(load));
  const busy = t('During {0}, {1} was busy {2} of the time.', countSummed(trace, spans), threadName(trace, load.thread), share);
  return { summary: [busy, ...describeMainCode(trace, load)].join(' '), tables: [] };
}

/** Empty unless the thread was mostly busy, and mostly in one function. */
function describeMainCode(trace: Trace, load: ThreadLoad): readonly string[] {
  if (load.mainCode === undefined || busyShare(load) <= 1 / 2) return [];
  const { shortLabel, source } = actionOfPart(trace, load.mainCode);
  return [t('It was mostly running {0}.', source === null ? shortLabel : `${shortLabel} (${shortLocation(source)})`)];
}

function isOfSameCode({ kind, name, id }: TimePart, { mainCode }: ThreadLoad): boolean {
  return id === mainCode?.id || (kind === 'blocked' && (name === mainCode?.name || name === mainCode?.detail));
}

/** Under load, slow requests are more likely to be recorded than fast ones. */
function countSummed(trace: Trace, spans: readonly SpanIndex[]): string {
  const hasOmitted = servedKinds.some((kind) => omittedActivities(trace, kind).count > 0);
  if (!hasOmitted && trace.header.excerpt === null && traceHas(trace, 'no gaps')) return countRequests(trace) ?? '';
  const byKind = Map.groupBy(spans, (span) => spanKinds[trace.spans.kind[span]]);
  const counts = servedKinds.map((kind) => ({ kind, count: byKind.get(kind)?.length ?? 0 })).filter(({ count }) => count > 0);
  return t('a sample of {0}', countOfKinds(counts));
}

function requestTable(trace: Trace, { parts, ns }: RequestTime, counted: string): ShareTable {
  const shown = parts.slice(0, maxParts).filter((part, at) => at === 0 || part.ns >= ns * minShare);
  const restShare = shown.reduce((rest, part) => rest - part.ns / ns, 1);
  const notes = [
    restShare >= minShare && t('{0} is in smaller parts.', formatPercent(restShare)),
    !traceHas(trace, 'level full') && t('At the watch level, a wait includes the code that it waited for.'),
  ];
  return {
    kind: 'requests',
    title: t('Where the time went'),
    total: t('{0}, the sum of {1}', formatDuration(ns), counted),
    rows: shown.map((part) => rowOfPart(trace, part, ns)),
    note: notes.filter(Boolean).join(' '),
  };
}

function rowOfPart(trace: Trace, part: TimePart, totalNs: number): ShareRow {
  const { source, state } = actionOfPart(trace, part);
  const { thread, row } = part.longest;
  const times = { ns: Math.round(part.ns), share: part.ns / totalNs };
  return { label: labelOfPart(trace, part), place: source, ...times, isBusy: state === 'running', thread, select: row };
}

/** The busiest first. Each thread counts only while it has lived. */
function loadsOfServer(trace: Trace, spans: readonly SpanIndex[], range: TimeRange): readonly ThreadLoad[] {
  const working = new Set([...spans.map((span) => trace.spans.thread[span]), ...poolsOf(trace).flatMap(({ workers }) => workers)]);
  const loads = trace.threads.map((_, thread) => loadWhileAlive(trace, thread, range));
  const shown = loads.filter((load) => working.has(load.thread) || load.busyNs >= lengthOf(range) * minShare);
  return shown.sort((a, b) => b.busyNs - a.busyNs);
}

function loadWhileAlive(trace: Trace, thread: ThreadIndex, range: TimeRange): ThreadLoad {
  const life = threadLife(trace, thread);
  const fromNs = Math.max(range.fromNs, life.fromNs);
  return loadOfThread(trace, thread, { fromNs, toNs: Math.max(fromNs, Math.min(range.toNs, life.toNs)) });
}

/** A worker that has ended early counts as idle from then on. */
function describePool(trace: Trace, pool: Pool): Workload {
  const loads = pool.workers.map((worker) => loadOfWorker(trace, worker, pool)).sort((a, b) => b.busyNs - a.busyNs);
  const duration = formatDuration(lengthOf(pool));
  const summary = t(
    'In the {0} from the first job to the last, the {1} workers were occupied between {2} ({3}) and {4} ({5}) of the time.',
    duration,
    formatCount(loads.length),
    ...[loads.at(-1)!, loads[0]].flatMap((load) => [formatPercent(busyShare(load)), threadName(trace, load.thread)]),
  );
  return {
    summary,
    tables: [{ ...threadTable(trace, loads, t('{0}, from the first job to the last', duration)), title: t('Occupied workers') }],
  };
}

function threadTable(trace: Trace, loads: readonly ThreadLoad[], total: string): ShareTable {
  const rest = loads.length - maxThreads;
  return {
    kind: 'threads',
    title: t('Busy threads'),
    total,
    rows: loads.slice(0, maxThreads).map((load) => rowOfThread(trace, load)),
    note: rest > 0 ? t('Less busy threads that are not listed: {0}.', formatCount(rest)) : '',
  };
}

function rowOfThread(trace: Trace, load: ThreadLoad): ShareRow {
  const { thread, busyNs, mainCode } = load;
  const name = threadName(trace, thread);
  const action = mainCode && actionOfPart(trace, mainCode);
  return {
    label: action === undefined ? name : t('{0}, mostly in {1}', name, action.shortLabel),
    place: action?.source ?? null,
    ns: Math.round(busyNs),
    share: busyShare(load),
    isBusy: true,
    thread,
    select: mainCode?.longest.row ?? null,
  };
}

function lengthOf({ fromNs, toNs }: TimeRange): number {
  return toNs - fromNs;
}
