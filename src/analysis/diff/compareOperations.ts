// Pairs the operations of two runs, and sorts them by how much they have changed.

import { sumOf } from '../../model/sumOf.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isBeyondSpread, isNotable, judgeTime, percentileOf, sortedTimes, type TimeVerdict } from './changeOfTime.ts';
import type { RunName } from './difference.ts';
import { type ChangedPart, findChangedPart } from './matchParts.ts';
import { type Operation, type OperationKind, operationsOf } from './operations.ts';
import type { Run } from './step.ts';

export interface OperationFigures {
  readonly count: number;
  /** Both are null if only some of the activities were recorded. */
  readonly medianNs: Nanoseconds | null;
  readonly p95Ns: Nanoseconds | null;
  /** The median for one sample; null if they were not recorded, and for a part. */
  readonly commands: number | null;
  readonly failed: number;
}

/** `unpaired`: only one run has the operation. `partial`: a run has recorded only some of its activities. */
type OperationVerdict = TimeVerdict | 'unpaired' | 'partial';

export interface ComparedOperation extends Readonly<Record<RunName, OperationFigures | null>> {
  readonly kind: OperationKind;
  /** Of an activity; otherwise empty. */
  readonly name: string;
  readonly verdict: OperationVerdict;
  /** Whether its time or its number of commands has changed enough for a headline, and not only because of another operation. */
  readonly hasChanged: boolean;
  /** Whether its time has. With the verdict `few`, that can be chance. */
  readonly hasOtherTime: boolean;
  /** By how much the mean time of waiting for a CPU and of the tracer's work has grown. 0 if only one run has the operation. */
  readonly noiseGrowthNs: Nanoseconds;
  /** The part that has changed most. An operation of the kind `part` always has itself. */
  readonly part: ChangedPart | null;
}

type Pair = Readonly<Partial<Record<RunName, Operation>>>;
type Runs = Readonly<Record<RunName, Run>>;
type Judged = Omit<ComparedOperation, 'part'> & { readonly pair: Pair };

/** Of each run of a script. */
const maxParts = 5;
const minPartShare = 0.02;
/** Only so many changes are traced to a part. */
const maxExplained = 20;

/** The changes beyond the spread first, then the other changes, and then the rest. Within each group, the largest change of the median first. */
export function compareOperations(runs: Runs): readonly ComparedOperation[] {
  const judged = withoutRepeatedChanges(withoutSteadyParts(pairOperations(runs).map(judge)));
  judged.sort((one, other) => groupOf(one) - groupOf(other) || Math.abs(growthOf(other)) - Math.abs(growthOf(one)));
  return judged.map(({ pair, ...operation }, at) => {
    if (operation.kind === 'part') return { ...operation, part: ownPartOf(pair) };
    const isExplained = operation.hasOtherTime && at < maxExplained;
    const part = isExplained ? findChangedPart(runs, { A: pair.A!.parts(), B: pair.B!.parts() }, growthOf(operation)) : null;
    return { ...operation, part };
  });
}

/** Whether an operation has failed in one run, and never in the other. */
export function failsInOneRun({ A, B }: Pick<ComparedOperation, RunName>): boolean {
  return A !== null && B !== null && A.failed > 0 !== B.failed > 0;
}

function pairOperations(runs: Runs): readonly Pair[] {
  const pairs = new Map<string, Pair>();
  const listed = new Set<string>();
  for (const run of [runs.A, runs.B]) {
    const operations = operationsOf(run);
    for (const operation of operations) pairs.set(operation.key, { ...pairs.get(operation.key), [run.name]: operation });
    for (const { key } of withoutSmallParts(operations)) listed.add(key);
  }
  return Array.from(listed, (key) => pairs.get(key)!);
}

function withoutSmallParts(operations: readonly Operation[]): readonly Operation[] {
  const { parts = [], others = [] } = Object.groupBy(operations, ({ kind }) => (kind === 'part' ? 'parts' : 'others'));
  const runNs = others.find(({ kind }) => kind === 'run')?.samples[0].ns ?? 0;
  return [...others, ...parts.slice(0, maxParts).filter(({ samples }) => samples[0].ns >= runNs * minPartShare)];
}

function judge(pair: Pair): Judged {
  const { kind, name } = (pair.B ?? pair.A)!;
  const [A, B] = [figuresOf(pair.A), figuresOf(pair.B)];
  const verdict = verdictOf(pair);
  const hasOtherTime = isBeyondSpread(verdict) || (verdict === 'few' && isNotable(pair.A!.samples, pair.B!.samples));
  const hasOtherCommands = typeof A?.commands === 'number' && typeof B?.commands === 'number' && A.commands !== B.commands;
  const noiseGrowthNs = pair.A === undefined || pair.B === undefined ? 0 : meanNoiseOf(pair.B) - meanNoiseOf(pair.A);
  return { pair, kind, name, A, B, verdict, noiseGrowthNs, hasOtherTime, hasChanged: hasOtherTime || hasOtherCommands };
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

function verdictOf({ A, B }: Pair): OperationVerdict {
  if (A === undefined || B === undefined) return 'unpaired';
  return A.isPartial || B.isPartial ? 'partial' : judgeTime(A.samples, B.samples);
}

function figuresOf(operation: Operation | undefined): OperationFigures | null {
  if (operation === undefined) return null;
  const { samples, isPartial, commands, failed } = operation;
  const times = sortedTimes(samples);
  return {
    count: samples.length,
    medianNs: isPartial ? null : Math.round(percentileOf(times, 0.5)),
    p95Ns: isPartial ? null : Math.round(percentileOf(times, 0.95)),
    commands: commands.length === 0 ? null : percentileOf(Float64Array.from(commands).sort(), 0.5),
    failed,
  };
}

function groupOf({ verdict, hasChanged, hasOtherTime }: Judged): number {
  if (isBeyondSpread(verdict)) return 0;
  if (hasChanged) return 1;
  if (hasOtherTime || verdict === 'noise') return 2;
  return verdict === 'same' ? 3 : 4;
}

/** A part that a run lacks has taken no time there. An activity that it lacks has no change. */
function growthOf({ kind, A, B }: Pick<Judged, 'kind' | RunName>): Nanoseconds {
  if (kind === 'part') return (B?.medianNs ?? 0) - (A?.medianNs ?? 0);
  return typeof A?.medianNs === 'number' && typeof B?.medianNs === 'number' ? B.medianNs - A.medianNs : 0;
}

function ownPartOf({ A, B }: Pair): ChangedPart {
  return { part: (B ?? A)!.parts()[0], run: B === undefined ? 'A' : 'B', A: A?.samples[0].ns ?? 0, B: B?.samples[0].ns ?? 0 };
}
