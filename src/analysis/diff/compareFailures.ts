// Decides whether an operation fails more often in one of two runs, and says so.

import { sumOf } from '../../model/sumOf.ts';
import { nameWithPaths } from '../../model/texts/nameWithPaths.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { RunName } from './difference.ts';

interface Counts {
  readonly count: number;
  readonly failed: number;
}

/** A run that lacks the operation has null. */
interface CountedOperation extends Readonly<Record<RunName, Counts | null>> {
  /** Empty for a script, whose exit code says whether it has failed. */
  readonly name: string;
  readonly paths: readonly string[];
  /** Whether a run has recorded only a sample of its kind. */
  readonly isPartial: boolean;
}

interface CallingOperation extends CountedOperation {
  /** Its outgoing calls and commands. */
  readonly calls: Readonly<Record<RunName, Counts>>;
}

export interface ChangeOfFailures {
  readonly worseRun: RunName;
  readonly message: TranslatableText;
}

const noCounts: Counts = { count: 0, failed: 0 };

/** The largest growth of failures from A to B. Without a growth, the largest decline. Null if the shares of failures agree. */
export function findChangeOfFailures(operations: readonly CountedOperation[]): ChangeOfFailures | null {
  const { sampled = [], complete = [] } = Object.groupBy(operations, ({ isPartial }) => (isPartial ? 'sampled' : 'complete'));
  const named = complete.filter(({ name }) => name !== '');
  return findLargestChange([...named, ...sumOfSampled(sampled)], subjectOf);
}

/** As {@link findChangeOfFailures}, for the outgoing calls and commands of the operations that both runs have. */
export function findChangeOfFailedCalls(operations: readonly CallingOperation[]): ChangeOfFailures | null {
  const changed = operations.flatMap(({ name, paths, isPartial, A, B, calls }): CountedOperation[] => {
    if (isPartial || A === null || B === null) return [];
    const ofCalls = { A: calls.A.count === 0 ? null : calls.A, B: calls.B.count === 0 ? null : calls.B };
    // A share also grows if an edit only saves calls that succeed, so the failures for each activity must grow too.
    const growthForEach = calls.B.failed / B.count - calls.A.failed / A.count;
    return growthForEach * growthOfFailures(ofCalls) > 0 ? [{ name, paths, isPartial, ...ofCalls }] : [];
  });
  return findLargestChange(changed, subjectOfCalls);
}

function findLargestChange(
  operations: readonly CountedOperation[],
  nameOf: (operation: CountedOperation) => TextValue,
): ChangeOfFailures | null {
  const changed = operations.filter(hasOtherFailures);
  const byGrowth = changed.toSorted((one, other) => growthOfFailures(other) - growthOfFailures(one));
  if (byGrowth.length === 0) return null;

  if (growthOfFailures(byGrowth[0]) > 0) return describeChange(nameOf(byGrowth[0]), byGrowth[0], 'B', 'A');
  const improved = byGrowth.at(-1)!;
  return describeChange(nameOf(improved), improved, 'A', 'B');
}

/** Shares that differ by less than one failure differ only because the runs have other counts. */
export function hasOtherFailures(operation: Pick<CountedOperation, RunName>): boolean {
  return Math.abs(growthOfFailures(operation)) >= 1;
}

/** How many more would have failed in B than in A, if both runs had the larger count. */
export function growthOfFailures({ A, B }: Pick<CountedOperation, RunName>): number {
  // A run that lacks an operation does not show that its failures have ended.
  if (B === null) return 0;
  if (A === null) return B.failed;
  return (B.failed * A.count - A.failed * B.count) / Math.min(A.count, B.count);
}

/** A sample prefers failures, and the activities outside of it have no names. Only their sums can be compared. */
function sumOfSampled(sampled: readonly CountedOperation[]): readonly CountedOperation[] {
  const sumIn = (run: RunName): Counts | null => {
    const counts = sampled.flatMap((operation) => operation[run] ?? []);
    if (counts.length === 0) return null;
    return { count: sumOf(counts, ({ count }) => count), failed: sumOf(counts, ({ failed }) => failed) };
  };
  return [{ name: '', paths: [], isPartial: true, A: sumIn('A'), B: sumIn('B') }];
}

function subjectOf({ name, paths, isPartial }: CountedOperation): TextValue {
  if (isPartial) return translatableText('The operations under load');
  return paths.length === 0 ? name : nameWithPaths(name, paths);
}

function subjectOfCalls(operation: CountedOperation): TextValue {
  if (operation.name === '') return translatableText('An outgoing call or command');
  return translatableText('An outgoing call or command of {0}', subjectOf(operation));
}

function describeChange(subject: TextValue, operation: CountedOperation, worseRun: RunName, betterRun: RunName): ChangeOfFailures {
  const worse = operation[worseRun]!;
  const better = operation[betterRun] ?? noCounts;
  const values = [subject, worseRun, { count: worse.failed }, { count: worse.count }, betterRun] as const;
  if (better.count === 0)
    return { worseRun, message: translatableText('{0} failed in {1} ({2} of {3}), and did not run in {4}.', ...values) };
  if (better.failed === 0) return { worseRun, message: translatableText('{0} failed in {1} ({2} of {3}), but not in {4}.', ...values) };

  const ofBetter = [{ count: better.failed }, { count: better.count }] as const;
  const message = translatableText('{0} failed more often in {1} ({2} of {3}) than in {4} ({5} of {6}).', ...values, ...ofBetter);
  return { worseRun, message };
}
