// Pairs the operations of two runs, and sorts them by how much they have changed.

import { sumOf } from '../../model/sumOf.ts';
import { totalTime } from '../../model/trace/offCpu.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isBeyondSpread, isNotable, judgeTime, percentileOf, sortedTimes, type TimeVerdict } from './changeOfTime.ts';
import { growthOfFailures, hasOtherFailures } from './compareFailures.ts';
import { countCallsWithoutOwner, noCalls, type OutcomeCounts } from './countCalls.ts';
import type { RunName } from './difference.ts';
import { type ChangedPart, findChangedPart, joinParts } from './matchParts.ts';
import { type Operation, type OperationKind, operationsOf } from './operations.ts';
import type { Run } from './step.ts';

export interface OperationFigures {
  /** How many have started. */
  readonly count: number;
  /** The times of the successes. Both are null if there is none, or if only some of the activities were recorded. */
  readonly medianNs: Nanoseconds | null;
  readonly p95Ns: Nanoseconds | null;
  /** The median for one success, or else for one failure or refusal; null if they were not recorded, and for a part. */
  readonly commands: number | null;
  readonly failed: number;
  readonly refused: number;
}

/**
 * - `unpaired`: only one run has the operation.
 * - `partial`: a run has recorded only some of its activities.
 * - `unlike`: a run has no success, or the faster run may only be faster because it has done less of the work.
 */
type OperationVerdict = TimeVerdict | 'unpaired' | 'partial' | 'unlike';

export interface ComparedOperation extends Readonly<Record<RunName, OperationFigures | null>> {
  readonly kind: OperationKind;
  /** Of an activity; otherwise empty. */
  readonly name: string;
  /** For a route: the other names of the requests that count for it in either run. */
  readonly paths: readonly string[];
  readonly verdict: OperationVerdict;
  /** Its outgoing calls and commands. */
  readonly calls: Readonly<Record<RunName, OutcomeCounts>>;
  /** Whether a run has recorded only a sample of its kind. */
  readonly isPartial: boolean;
  /** How many times each run has. */
  readonly sampleCounts: Readonly<Record<RunName, number>>;
  /** Whether its time or its number of commands has changed enough for a headline, and not only because of another operation. */
  readonly hasChanged: boolean;
  /** Whether its time has. With the verdicts `few` and `chance`, that is uncertain. */
  readonly hasOtherTime: boolean;
  /** By how much the mean time of waiting for a CPU and of the tracer's work has grown. 0 unless both runs have a success. */
  readonly noiseGrowthNs: Nanoseconds;
  /** The part that has changed most. An operation of the kind `part` always has itself. */
  readonly part: ChangedPart | null;
}

type Pair = Readonly<Partial<Record<RunName, Operation>>>;
type Outcomes = Pick<Operation, 'count' | 'failed' | 'refused' | 'samples' | 'openSamples' | 'calls'>;
type OutcomesOfRuns = Readonly<Partial<Record<RunName, Outcomes>>>;
type Runs = Readonly<Record<RunName, Run>>;
type Judged = Omit<ComparedOperation, 'part'> & { readonly pair: Pair };

/** Of each run of a script. */
const maxParts = 5;
const minPartShare = 0.02;
/** Only so many changes are traced to a part. */
const maxExplained = 20;

/** More failures first, then the changes beyond the spread, then the other changes, and then the rest. Within each group, the largest change of the median first. */
export function compareOperations(runs: Runs): readonly ComparedOperation[] {
  const pairs = pairOperations(runs);
  const requests = { A: sumOfRequests(pairs, runs.A), B: sumOfRequests(pairs, runs.B) };
  const judged = withoutRepeatedChanges(withoutSteadyParts(pairs.map((pair) => judge(pair, pairs, requests))));
  judged.sort((one, other) => groupOf(one) - groupOf(other) || Math.abs(growthOf(other)) - Math.abs(growthOf(one)));
  return judged.map(({ pair, ...operation }, at) => {
    if (operation.kind === 'part') return { ...operation, part: joinParts(pair.A?.parts() ?? [], pair.B?.parts() ?? []) };
    const isExplained = operation.hasOtherTime && at < maxExplained;
    const part = isExplained ? findChangedPart(runs, { A: pair.A!.parts(), B: pair.B!.parts() }, growthOf(operation)) : null;
    return { ...operation, part };
  });
}

function pairOperations(runs: Runs): readonly Pair[] {
  const pairs = new Map<string, Pair>();
  const listed = new Set<string>();
  for (const [run, operations] of Object.entries(operationsOf(runs))) {
    for (const operation of operations) pairs.set(operation.key, { ...pairs.get(operation.key), [run]: operation });
    for (const { key } of withoutSmallParts(operations)) listed.add(key);
  }
  return Array.from(listed, (key) => pairs.get(key)!);
}

function withoutSmallParts(operations: readonly Operation[]): readonly Operation[] {
  const { parts = [], others = [] } = Object.groupBy(operations, ({ kind }) => (kind === 'part' ? 'parts' : 'others'));
  const runNs = totalTime(others.find(({ kind }) => kind === 'run')?.parts() ?? []);
  const largest = parts.toSorted((one, other) => other.samples[0].ns - one.samples[0].ns).slice(0, maxParts);
  return [...others, ...largest.filter(({ samples }) => samples[0].ns >= runNs * minPartShare)];
}

function sumOfRequests(pairs: readonly Pair[], { name, trace }: Run): Outcomes {
  const routes = pairs.flatMap((pair) => pair[name] ?? []).filter(({ kind }) => kind === 'request');
  return {
    count: sumOf(routes, ({ count }) => count),
    failed: sumOf(routes, ({ failed }) => failed),
    refused: sumOf(routes, ({ refused }) => refused),
    samples: routes.flatMap(({ samples }) => samples),
    openSamples: routes.flatMap(({ openSamples }) => openSamples),
    // A call whose owner is unknown can belong to any route.
    calls: countCallsWithoutOwner(trace),
  };
}

function judge(pair: Pair, all: readonly Pair[], requests: OutcomesOfRuns): Judged {
  const { kind, name } = (pair.B ?? pair.A)!;
  const [A, B] = [figuresOf(pair.A), figuresOf(pair.B)];
  // A request that has ended before its routing can belong to any route.
  const own = kind === 'request' || kind === 'operation' ? [pair, requests] : [pair];
  // The time of a script contains that of its operations.
  const verdict = verdictOf(pair, isOfScript({ kind }) ? all : own);
  const isUncertain = verdict === 'few' || verdict === 'chance';
  const hasOtherTime = isBeyondSpread(verdict) || (isUncertain && isNotable(pair.A!.samples, pair.B!.samples));
  const hasOtherCommands = typeof A?.commands === 'number' && typeof B?.commands === 'number' && A.commands !== B.commands;
  const sampleCounts = { A: pair.A?.samples.length ?? 0, B: pair.B?.samples.length ?? 0 };
  const noiseGrowthNs = sampleCounts.A === 0 || sampleCounts.B === 0 ? 0 : meanNoiseOf(pair.B!) - meanNoiseOf(pair.A!);
  const isPartial = pair.A?.isPartial === true || pair.B?.isPartial === true;
  const hasChanged = verdict !== 'unlike' && (hasOtherTime || hasOtherCommands);
  const paths = [...new Set([...(pair.B?.paths ?? []), ...(pair.A?.paths ?? [])])];
  const calls = { A: pair.A?.calls ?? noCalls, B: pair.B?.calls ?? noCalls };
  return { pair, kind, name, paths, A, B, verdict, calls, isPartial, sampleCounts, noiseGrowthNs, hasOtherTime, hasChanged };
}

function meanNoiseOf({ samples }: Operation): Nanoseconds {
  return sumOf(samples, ({ noiseNs }) => noiseNs) / samples.length;
}

/** A script that serves requests or jobs is explained by these, so its parts are only listed if they have changed. */
function withoutSteadyParts(judged: readonly Judged[]): readonly Judged[] {
  const hasActivities = judged.some(({ name }) => name !== '');
  return hasActivities ? judged.filter(({ kind, hasOtherTime }) => kind !== 'part' || hasOtherTime) : judged;
}

/** A script and its parts contain the time and the commands of its other operations, so they would repeat their changes. */
function withoutRepeatedChanges(judged: readonly Judged[]): Judged[] {
  const inner = judged.filter((operation) => operation.hasChanged && !isOfScript(operation));
  const innerNs = sumOf(inner, (operation) => Math.abs(growthOf(operation)) * operation.B!.count);
  const isOwnChange = (operation: Judged): boolean => operation.hasOtherTime && Math.abs(growthOf(operation)) > 2 * innerNs;
  const isRepeated = (operation: Judged): boolean => inner.length > 0 && isOfScript(operation) && !isOwnChange(operation);
  return judged.map((operation) => (isRepeated(operation) ? { ...operation, hasChanged: false } : operation));
}

export function isOfScript({ kind }: Pick<ComparedOperation, 'kind'>): boolean {
  return kind === 'run' || kind === 'part';
}

/** @param related - the operations whose failures can make this one look faster */
function verdictOf({ A, B }: Pair, related: readonly OutcomesOfRuns[]): OperationVerdict {
  if (A?.isPartial || B?.isPartial) return 'partial';
  if (A === undefined || B === undefined) return 'unpaired';
  if (A.samples.length === 0 || B.samples.length === 0) return 'unlike';
  const verdict = judgeTime(A.samples, B.samples);
  const claimsChange = isBeyondSpread(verdict) || verdict === 'chance' || (verdict === 'few' && isNotable(A.samples, B.samples));
  if (!claimsChange) return verdict;

  const fasterRun = medianOf(B) < medianOf(A) ? 'B' : 'A';
  return related.some((pair) => hasDoneLess(pair, fasterRun)) ? 'unlike' : verdict;
}

function medianOf({ samples }: Operation): Nanoseconds {
  return percentileOf(sortedTimes(samples), 0.5);
}

/** The slow calls are the first to time out or to hang, and a refusal is quick. The remaining times then look better than they are. */
function hasDoneLess(pair: OutcomesOfRuns, run: RunName): boolean {
  const own = pair[run];
  const other = pair[run === 'A' ? 'B' : 'A'];
  const overdueShareOf = (operation: Outcomes | undefined): number =>
    operation === undefined || operation.count === 0 ? 0 : countOverdue(operation) / operation.count;
  return overdueShareOf(own) > overdueShareOf(other) || hasMoreErrors(own, other) || hasMoreErrors(own?.calls, other?.calls);
}

function hasMoreErrors(own: OutcomeCounts = noCalls, other: OutcomeCounts = noCalls): boolean {
  const shareOf = (counts: OutcomeCounts, end: 'failed' | 'refused'): number => counts[end] / Math.max(1, counts.count);
  return shareOf(own, 'failed') > shareOf(other, 'failed') || shareOf(own, 'refused') > shareOf(other, 'refused');
}

/** Counts the open activities that have already taken longer than each success. A running server always has some others. */
function countOverdue({ samples, openSamples }: Outcomes): number {
  const longestNs = samples.reduce((longest, { ns }) => Math.max(longest, ns), 0);
  return openSamples.filter(({ ns }) => ns > longestNs).length;
}

function figuresOf(operation: Operation | undefined): OperationFigures | null {
  if (operation === undefined) return null;
  const { count, samples, isPartial, commands, failed, refused } = operation;
  const times = sortedTimes(samples);
  const hasTimes = !isPartial && samples.length > 0;
  return {
    count,
    medianNs: hasTimes ? Math.round(percentileOf(times, 0.5)) : null,
    p95Ns: hasTimes ? Math.round(percentileOf(times, 0.95)) : null,
    commands: commands.length === 0 ? null : percentileOf(Float64Array.from(commands).sort(), 0.5),
    failed,
    refused,
  };
}

function groupOf(operation: Judged): number {
  const { verdict, hasChanged, hasOtherTime } = operation;
  if (hasOtherFailures(operation) && growthOfFailures(operation) > 0) return -1;
  if (isBeyondSpread(verdict)) return 0;
  if (hasChanged) return 1;
  if (hasOtherTime || verdict === 'noise' || verdict === 'chance') return 2;
  return verdict === 'same' ? 3 : 4;
}

/** A part that a run lacks has taken no time there. An activity that it lacks has no change. */
function growthOf({ kind, A, B }: Pick<Judged, 'kind' | RunName>): Nanoseconds {
  if (kind === 'part') return (B?.medianNs ?? 0) - (A?.medianNs ?? 0);
  return typeof A?.medianNs === 'number' && typeof B?.medianNs === 'number' ? B.medianNs - A.medianNs : 0;
}
