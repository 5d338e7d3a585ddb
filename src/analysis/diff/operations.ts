// Lists the operations of two runs, whose times and failures are compared: their routes, jobs and tests, their startup, and a script with its parts.

import { activityCode, servedKinds, spanCode } from '../../model/codes.ts';
import { sumOf } from '../../model/sumOf.ts';
import { runDuration } from '../../model/trace/excerpt.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { totalTime } from '../../model/trace/offCpu.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type SpanKind, spanKinds } from '../../model/vocabulary.ts';
import { timeByState } from '../account/threadStates.ts';
import { omittedActivities } from '../activities/omittedRequests.ts';
import { innerOperations, namesItsRequest, refusalOf, requestedOperationsOf } from '../activities/operations.ts';
import { activitiesOf, hasFailed } from '../activities/taskActivities.ts';
import { commandsOf, sentAt } from '../attribution/commandFacts.ts';
import { startsByOperation } from '../attribution/operationWork.ts';
import { ownerOfStart } from '../attribution/remoteWork.ts';
import { startsOf } from '../attribution/startedSpans.ts';
import { isWatched, traceHas } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { criticalPath } from '../path/criticalPath.ts';
import { isServer } from '../path/endsArbitrarily.ts';
import { withoutPauses } from '../pausable.ts';
import { timeOfActivities } from '../workload/activityTime.ts';
import { isStartup } from '../workload/partLabels.ts';
import { lengthOfSpan } from '../workload/requestTime.ts';
import { RunTime, timeOfRun } from '../workload/runTime.ts';
import type { TimePart } from '../workload/timeParts.ts';
import type { TimeSample } from './changeOfTime.ts';
import { countCallsOf, countCallsUntil, minClientError, noCalls, type OutcomeCounts } from './countCalls.ts';
import type { RunName } from './difference.ts';
import { isOverhead, matchParts } from './matchParts.ts';
import { type NamedRequest, routesByPath } from './requestRoutes.ts';
import type { Run } from './step.ts';

/** A `run` is a whole script, and a `part` is a part of its time. */
export type OperationKind = SpanKind | 'startup' | 'run' | 'part';

export interface Operation {
  /** The same in both runs. */
  readonly key: string;
  readonly kind: OperationKind;
  /** The name of an activity. Empty for other operations, and for the activities that were only counted. */
  readonly name: string;
  /** For a route: the other names of the requests that count for it. */
  readonly paths: readonly string[];
  /** How many have started, however they have ended. */
  readonly count: number;
  /** The times of the successes. */
  readonly samples: readonly TimeSample[];
  /** The times so far of those whose end is not in the trace. */
  readonly openSamples: readonly TimeSample[];
  /** Slow activities are more likely to be recorded under load, so the samples then say nothing about the others. */
  readonly isPartial: boolean;
  /** For each success whose commands were all recorded. Without a success, for each such failure or refusal. */
  readonly commands: readonly number[];
  /** Includes those that were aborted, or dropped by the end of their thread. */
  readonly failed: number;
  /** How many were refused as a mistake of their client, such as with a status of 400 to 499. They are no successes. */
  readonly refused: number;
  /** The outgoing calls and commands of all of them. */
  readonly calls: OutcomeCounts;
  /** The parts of one typical sample. */
  readonly parts: () => readonly TimePart[];
}

/** The parts of more activities would take longer to sum up, and be no more typical. */
const maxTypical = 200;

export function operationsOf(runs: Readonly<Record<RunName, Run>>): Readonly<Record<RunName, readonly Operation[]>> {
  const ofScript = { A: partsOfScript(runs.A.trace), B: partsOfScript(runs.B.trace) };
  const isWork = (part: TimePart): boolean => !isStartup(part);
  const work = matchParts(runs, { A: ofScript.A.filter(isWork), B: ofScript.B.filter(isWork) });
  const routes = routesByPath([...requestsOf(runs.A.trace), ...requestsOf(runs.B.trace)]);
  const listFor = (run: RunName): readonly Operation[] => [
    ...operationsOfActivities(runs[run].trace, routes),
    ...operationsOfProgram(runs[run].trace, ofScript[run]),
    ...Array.from(work[run], ([key, alike]) => operationOfParts('part', key, alike)),
  ];
  return { A: listFor('A'), B: listFor('B') };
}

function hasAllTime(trace: Trace): boolean {
  return trace.header.excerpt === null && traceHas(trace, 'no gaps');
}

/** Empty for a server, for tests, and for a run that has not ended. */
function partsOfScript(trace: Trace): readonly TimePart[] {
  const hasTests = startedActivities(trace).some((span) => trace.spans.kind[span] === spanCode.test);
  const isScript = hasAllTime(trace) && !hasTests && trace.header.ended !== null && !isServer(trace);
  return isScript ? withoutPauses(timeOfRun(trace)).parts : [];
}

const startedActivities = oncePerTrace((trace): readonly SpanIndex[] => {
  const { kind, outcome } = trace.spans;
  const listed = [...activitiesOf(trace).flat(), ...innerOperations(trace).filter((span) => !namesItsRequest(trace, span))];
  return listed.filter((span) => kind[span] !== spanCode.test || outcome[span] !== activityCode.skipped);
});

function requestsOf(trace: Trace): readonly NamedRequest[] {
  const { kind, name } = trace.spans;
  const requests = startedActivities(trace).filter((span) => kind[span] === spanCode.request);
  return requests.map((span) => ({ name: trace.strings[name[span]], hasSucceeded: endOf(trace, span) === 'succeeded' }));
}

function operationsOfActivities(trace: Trace, routes: ReadonlyMap<string, string>): readonly Operation[] {
  const nameOf = (span: SpanIndex): string => {
    const name = trace.strings[trace.spans.name[span]];
    return trace.spans.kind[span] === spanCode.request ? (routes.get(name) ?? name) : name;
  };
  const byName = Map.groupBy(startedActivities(trace), (span) => `${trace.spans.kind[span]} ${nameOf(span)}`);
  const recorded = Array.from(byName, ([key, spans]) => operationOfActivities(trace, key, nameOf(spans[0]), spans));
  const counted = [...servedKinds, 'operation' as const].map((kind) => operationOfOmitted(trace, kind));
  return [...recorded, ...counted.filter(({ count }) => count > 0)];
}

/** An attempt that its queue has postponed has neither succeeded nor failed. */
function endOf(trace: Trace, span: SpanIndex): 'succeeded' | 'refused' | 'failed' | 'postponed' | 'open' {
  const outcome = trace.spans.outcome[span];
  if (outcome === activityCode.succeeded) return isRefused(trace, span) ? 'refused' : 'succeeded';
  if (outcome === activityCode.skipped) return 'postponed';
  const isDropped = outcome === activityCode.unfinished && !Number.isNaN(trace.spans.endNs.at(span));
  return isDropped || hasFailed(trace, span) ? 'failed' : 'open';
}

function isRefused(trace: Trace, span: SpanIndex): boolean {
  if (trace.spans.kind[span] !== spanCode.request) return refusalOf(trace, span) !== '';
  if (trace.spans.status[span] >= minClientError) return true;
  return requestedOperationsOf(trace, span).some((operation) => endOf(trace, operation) === 'refused');
}

function operationOfActivities(trace: Trace, key: string, name: string, spans: readonly SpanIndex[]): Operation {
  const { thread, startNs, endNs } = trace.spans;
  const kind = spanKinds[trace.spans.kind[spans[0]]];
  const { succeeded = [], refused = [], failed = [], open = [] } = Object.groupBy(spans, (span) => endOf(trace, span));
  const sampleOf = (span: SpanIndex): TimeSample => sampleBetween(trace, thread[span], startNs.at(span), endNs.at(span));
  const typical = succeeded.length > 0 ? succeeded : [...failed, ...refused];
  const detailed = traceHas(trace, 'no gaps') ? typical.filter((span) => !isWatched(trace, span)) : [];
  return {
    key,
    kind,
    name,
    paths: [...new Set(spans.map((span) => trace.strings[trace.spans.name[span]]))].filter((each) => each !== name),
    count: spans.length,
    samples: succeeded.map(sampleOf),
    openSamples: open.map((span) => ({ ns: (endNs.at(span) || runDuration(trace.header)) - startNs.at(span), noiseNs: 0 })),
    isPartial: omittedActivities(trace, kind).count > 0,
    commands: detailed.map((span) => countCommands(trace, span)),
    failed: failed.length,
    refused: refused.length,
    calls: countCallsOf(trace, spans),
    parts: () => typicalParts(trace, succeeded),
  };
}

function operationOfOmitted(trace: Trace, kind: SpanKind): Operation {
  return { ...operationOfParts(kind, `omitted ${kind}`, []), ...omittedActivities(trace, kind), samples: [], isPartial: true };
}

/** The startup, and the whole run of a script. */
function operationsOfProgram(trace: Trace, parts: readonly TimePart[]): readonly Operation[] {
  if (!hasAllTime(trace)) return [];
  const startup = startupUntilReady(trace, activitiesOf(trace).flat()) ?? startupAmong(parts);
  const whole = parts.length === 0 ? null : operationOfScript(trace, parts);
  return [startup, whole].filter((operation) => operation !== null);
}

function sampleBetween(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): TimeSample {
  const { cpuWait, tracer } = timeByState(trace, thread, fromNs, toNs);
  return { ns: toNs - fromNs, noiseNs: cpuWait + tracer };
}

/** Which activity opens a connection of a pool is a matter of chance. */
const countedCommands = oncePerTrace((trace) => commandsOf(trace).filter(({ role }) => role !== 'connect'));

const commandsByOwner = oncePerTrace((trace) =>
  Map.groupBy(countedCommands(trace), ({ span }) => ownerOfStart(trace, startsOf(trace).get(span)!)?.span ?? -1),
);

const countedSpans = oncePerTrace((trace) => new Set(countedCommands(trace).map(({ span }) => span)));

function countCommands(trace: Trace, activity: SpanIndex): number {
  const ofOperation = startsByOperation(trace)
    .get(activity)
    ?.filter(({ span }) => countedSpans(trace).has(span));
  return (ofOperation ?? commandsByOwner(trace).get(activity) ?? []).length;
}

/** The means of the activities around the median, so that an outlier does not decide which part has changed. */
function typicalParts(trace: Trace, spans: readonly SpanIndex[]): readonly TimePart[] {
  const sorted = spans.toSorted((a, b) => lengthOfSpan(trace, a) - lengthOfSpan(trace, b));
  const count = Math.min(Math.ceil(spans.length / 2), maxTypical);
  const first = Math.floor((spans.length - count) / 2);
  const parts = withoutPauses(timeOfActivities(trace, sorted.slice(first, first + count)));
  return parts.map((part) => ({ ...part, ns: part.ns / count }));
}

/** A server is ready when it has opened its last port before its first request. Null for a program that has opened none by then. */
function startupUntilReady(trace: Trace, activities: readonly SpanIndex[]): Operation | null {
  const firstNs = activities.reduce((first, span) => Math.min(first, trace.spans.startNs.at(span)), Number.POSITIVE_INFINITY);
  const listens = trace.threads.flatMap(({ node }, thread) => (node?.listenedNs ?? []).map((atNs) => ({ thread, atNs })));
  const ready = listens.filter(({ atNs }) => atNs <= firstNs).sort((a, b) => b.atNs - a.atNs)[0];
  if (ready === undefined) return null;

  const time = new RunTime(trace, criticalPath(trace, { kind: 'time', ...ready }));
  for (let position = 0; position < time.path.length; position++) time.label(position);
  const startup = operationOfParts('startup', 'startup', time.parts);
  const samples = [{ ...startup.samples[0], ns: ready.atNs }];
  return { ...startup, samples, commands: commandsUntil(trace, ready.atNs), calls: countCallsUntil(trace, ready.atNs) };
}

function startupAmong(parts: readonly TimePart[]): Operation | null {
  return parts.some(isStartup) ? operationOfParts('startup', 'startup', parts.filter(isStartup)) : null;
}

function operationOfScript(trace: Trace, parts: readonly TimePart[]): Operation {
  const whole = { ...operationOfParts('run', 'run', parts), calls: countCallsUntil(trace, Number.POSITIVE_INFINITY) };
  if (trace.header.ended?.code !== 0) return { ...whole, samples: [], failed: 1 };
  return { ...whole, commands: commandsUntil(trace, Number.POSITIVE_INFINITY) };
}

function operationOfParts(kind: OperationKind, key: string, parts: readonly TimePart[]): Operation {
  const noiseOf = (part: TimePart): Nanoseconds => (isOverhead(part) ? part.ns : (part.cpuWaitNs ?? 0));
  const sample = { ns: totalTime(parts), noiseNs: sumOf(parts, noiseOf) };
  const counts = { count: 1, failed: 0, refused: 0 };
  return {
    key,
    kind,
    name: '',
    paths: [],
    ...counts,
    samples: [sample],
    openSamples: [],
    isPartial: false,
    commands: [],
    calls: noCalls,
    parts: () => parts,
  };
}

function commandsUntil(trace: Trace, untilNs: Nanoseconds): readonly number[] {
  if (!traceHas(trace, 'all records')) return [];
  return [countedCommands(trace).filter((command) => sentAt(trace, command) <= untilNs).length];
}
