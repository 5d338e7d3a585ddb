// Lists the operations of one run, whose times are compared: its routes, jobs and tests, its startup, and a script with its parts.

import { activityCode } from '../../model/codes.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { totalTime } from '../../model/trace/offCpu.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type SpanKind, spanKinds } from '../../model/vocabulary.ts';
import { timeByState } from '../account/threadStates.ts';
import { omittedActivities } from '../activities/omittedRequests.ts';
import { innerOperations, namesItsRequest } from '../activities/operations.ts';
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
import { isOverhead, keyOfPart } from './matchParts.ts';
import type { Run } from './step.ts';

/** A `run` is a whole script, and a `part` is a part of its time. */
export type OperationKind = SpanKind | 'startup' | 'run' | 'part';

export interface Operation {
  /** The same in both runs. */
  readonly key: string;
  readonly kind: OperationKind;
  /** Of an activity; otherwise empty. */
  readonly name: string;
  readonly samples: readonly TimeSample[];
  /** Slow activities are more likely to be recorded under load, so the samples then say nothing about the others. */
  readonly isPartial: boolean;
  /** For each sample whose commands were all recorded. */
  readonly commands: readonly number[];
  readonly failed: number;
  /** The parts of one typical sample. */
  readonly parts: () => readonly TimePart[];
}

/** The parts of more activities would take longer to sum up, and be no more typical. */
const maxTypical = 200;

export function operationsOf(run: Run): readonly Operation[] {
  const { trace } = run;
  const activities = activitiesOf(trace).flat();
  const listed = [...activities, ...innerOperations(trace).filter((span) => !namesItsRequest(trace, span))];
  const ended = listed.filter((span) => trace.spans.outcome[span] === activityCode.succeeded || hasFailed(trace, span));
  const byName = Map.groupBy(ended, (span) => `${trace.spans.kind[span]} ${trace.strings[trace.spans.name[span]]}`);
  const ofActivities = Array.from(byName, ([key, spans]) => operationOfActivities(trace, key, spans));
  if (trace.header.excerpt !== null || !traceHas(trace, 'no gaps')) return ofActivities;

  const hasTests = ofActivities.some(({ kind }) => kind === 'test');
  const isScript = !hasTests && trace.header.ended !== null && !isServer(trace);
  const parts = isScript ? withoutPauses(timeOfRun(trace)).parts : [];
  const startup = startupUntilReady(trace, activities) ?? startupAmong(parts);
  return [...ofActivities, ...(startup === null ? [] : [startup]), ...operationsOfScript(run, parts)];
}

function operationOfActivities(trace: Trace, key: string, spans: readonly SpanIndex[]): Operation {
  const { thread, startNs, endNs } = trace.spans;
  const kind = spanKinds[trace.spans.kind[spans[0]]];
  const sampleOf = (span: SpanIndex): TimeSample => sampleBetween(trace, thread[span], startNs.at(span), endNs.at(span));
  const detailed = traceHas(trace, 'no gaps') ? spans.filter((span) => !isWatched(trace, span)) : [];
  return {
    key,
    kind,
    name: trace.strings[trace.spans.name[spans[0]]],
    samples: spans.map(sampleOf),
    isPartial: omittedActivities(trace, kind).count > 0,
    commands: detailed.map((span) => countCommands(trace, span)),
    failed: spans.filter((span) => hasFailed(trace, span)).length,
    parts: () => typicalParts(trace, spans),
  };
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
  return { ...startup, samples: [{ ...startup.samples[0], ns: ready.atNs }], commands: commandsUntil(trace, ready.atNs) };
}

function startupAmong(parts: readonly TimePart[]): Operation | null {
  return parts.some(isStartup) ? operationOfParts('startup', 'startup', parts.filter(isStartup)) : null;
}

function operationsOfScript(run: Run, parts: readonly TimePart[]): readonly Operation[] {
  if (parts.length === 0) return [];
  const whole = { ...operationOfParts('run', 'run', parts), commands: commandsUntil(run.trace, Number.POSITIVE_INFINITY) };
  const work = parts.filter((part) => !isStartup(part));
  const byKey = Map.groupBy(work, (part) => keyOfPart(run, part));
  return [whole, ...Array.from(byKey, ([key, alike]) => operationOfParts('part', key, alike))];
}

function operationOfParts(kind: OperationKind, key: string, parts: readonly TimePart[]): Operation {
  const noiseOf = (part: TimePart): Nanoseconds => (isOverhead(part) ? part.ns : (part.cpuWaitNs ?? 0));
  const sample = { ns: totalTime(parts), noiseNs: sumOf(parts, noiseOf) };
  return { key, kind, name: '', samples: [sample], isPartial: false, commands: [], failed: 0, parts: () => parts };
}

function commandsUntil(trace: Trace, untilNs: Nanoseconds): readonly number[] {
  if (!traceHas(trace, 'all records')) return [];
  return [countedCommands(trace).filter((command) => sentAt(trace, command) <= untilNs).length];
}
