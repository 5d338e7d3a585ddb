// Compares two runs, and words the result: its headline, and the sentences on what has become faster or slower.

import { isBeyondSpread } from '../analysis/diff/changeOfTime.ts';
import { type ComparedOperation, isOfScript } from '../analysis/diff/compareOperations.ts';
import { type Comparison, compareTraces } from '../analysis/diff/compareTraces.ts';
import type { RunName } from '../analysis/diff/difference.ts';
import type { ComparedTrace } from '../analysis/diff/step.ts';
import type { ComparisonReport, OperationRow } from '../protocol/comparison.ts';
import { formatCount, formatDuration, formatPercent } from '../text/format.ts';
import { fixed } from '../text/numberFormat.ts';
import { t, translateCount, translateText } from '../text/translate.ts';
import { actionOfPart } from './actions.ts';
import { describeDoubt } from './operationTable.ts';

type Runs = Readonly<Record<RunName, ComparedTrace>>;

/** From this factor on, a percentage is hard to picture. */
const minFactor = 2;

export function describeComparison(runs: Runs, ignoredRules: readonly string[] = []): ComparisonReport {
  const comparison = compareTraces(runs.A, runs.B, ignoredRules);
  const { hasDiverged, hasOtherFailures, otherResult, differences, folded, omitted } = comparison;
  const operations = comparison.operations.map((operation) => rowOf(runs, operation));
  const changes = describeChanges(operations);
  const summary = changes ?? (hasOtherFailures ? null : describeNoChange(operations));

  // That both runs had the same events says more than that their times agree.
  const hasOtherResult = otherResult !== null;
  const leadsWithOperations = !hasOtherResult && summary !== null && (changes !== null || hasDiverged || operations.some(isNoise));
  const headline = leadsWithOperations ? summary : translateText(comparison.headline);
  const leading = leadsWithOperations ? 0 : countLeading(comparison, changes !== null);
  const missing = comparison.missing.map(translateText);
  return { headline, summary, leading, hasOtherResult, hasOtherFailures, hasDiverged, operations, differences, folded, omitted, missing };
}

/** Other output without a change of time may be a wrong result, whose cause is among the differences of order. */
function countLeading({ otherResult, differences }: Comparison, hasChanges: boolean): number {
  return otherResult === 'output' && hasChanges ? differences.filter(({ kind }) => kind === 'output').length : differences.length;
}

function rowOf(runs: Runs, operation: ComparedOperation): OperationRow {
  if (operation.part === null) return { ...operation, name: nameOf(operation), part: null };
  const { part, hasManyLines, run, A, B } = operation.part;
  const action = actionOfPart(runs[run].trace, part);
  const label = hasManyLines ? t('{0} on several lines', action.label) : action.label;
  return { ...operation, name: operation.kind === 'part' ? label : nameOf(operation), part: { label, place: part.location, run, A, B } };
}

function nameOf({ kind, name, isPartial }: ComparedOperation): string {
  if (isPartial && name === '') return t('(counted, but not recorded)');
  if (kind === 'startup') return t('startup');
  return kind === 'run' ? t('whole run') : name;
}

/** The largest change, and the next one. Null if nothing has changed. */
function describeChanges(operations: readonly OperationRow[]): string | null {
  const changed = operations.filter(({ hasChanged }) => hasChanged);
  if (changed.length === 0) return null;

  // A part can shrink without a gain for the run, so a script is described as a whole if that has changed.
  const ofScript = changed.find(({ kind, hasOtherTime }) => kind === 'run' && hasOtherTime) ?? changed.find(isOfScript);
  const distinct = new Set(changed.map((row) => (isOfScript(row) ? ofScript! : row)));
  return [...distinct].slice(0, 2).map(describeChange).join(' ');
}

function describeChange(row: OperationRow): string {
  const subject = subjectOf(row);
  const commands = describeCommands(row);
  if (!row.hasOtherTime) return t('{0} sends {1}.', subject, commands!);
  const time = isBeyondSpread(row.verdict) ? describeSpeed(subject, row) : describeFewSamples(subject, row);
  return commands === null ? `${time}.` : t('{0}, and sends {1}.', time, commands);
}

function subjectOf({ kind, name }: OperationRow): string {
  if (kind === 'startup') return t('The startup');
  if (kind === 'run') return t('The run');
  if (kind === 'part') return t('The part "{0}"', name);
  if (kind === 'job') return t('The job {0}', name);
  return kind === 'test' ? t('The test "{0}"', name) : name;
}

function describeSpeed(subject: string, { A, B }: OperationRow): string {
  const [beforeNs, afterNs] = [A!.medianNs!, B!.medianNs!];
  const formatFactor = (factor: number): string => fixed(factor, factor < 9.95 ? 1 : 0);
  if (beforeNs >= minFactor * afterNs) return t('{0} is {1} times as fast', subject, formatFactor(beforeNs / Math.max(1, afterNs)));
  if (afterNs >= minFactor * beforeNs) return t('{0} takes {1} times as long', subject, formatFactor(afterNs / Math.max(1, beforeNs)));
  const share = formatPercent(Math.abs(afterNs - beforeNs) / beforeNs);
  return afterNs < beforeNs ? t('{0} takes {1} less time', subject, share) : t('{0} takes {1} more time', subject, share);
}

/** Less noise does not change what a difference of few samples means. */
const minNoiseShare = 1 / 4;

/** It states what was measured, and claims no change. */
function describeFewSamples(subject: string, row: OperationRow): string {
  const [before, after] = [formatDuration(row.A!.medianNs!), formatDuration(row.B!.medianNs!)];
  const measured = t('{0} took {1} instead of {2} ({3})', subject, after, before, describeDoubt(row));
  const noiseShare = row.noiseGrowthNs / (row.B!.medianNs! - row.A!.medianNs!);
  if (noiseShare < minNoiseShare) return measured;
  return t(
    '{0}, but {1} of that difference is waiting for a CPU or work of the tracer',
    measured,
    formatDuration(Math.abs(row.noiseGrowthNs)),
  );
}

function describeCommands({ A, B }: OperationRow): string | null {
  const [before, after] = [A!.commands, B!.commands];
  if (before === null || after === null || before === after) return null;
  return t('{0} instead of {1}', translateCount(after, 'command', 'commands'), formatCount(before));
}

function isNoise({ verdict }: OperationRow): boolean {
  return verdict === 'noise';
}

/** Null unless an operation has enough samples to say so. */
function describeNoChange(operations: readonly OperationRow[]): string | null {
  if (operations.some(({ verdict }) => verdict === 'unlike' || verdict === 'chance')) return null;
  if (operations.some(isNoise)) return t('The times differ, but waiting for a CPU or the work of the tracer can explain that.');
  return operations.some(({ verdict }) => verdict === 'same') ? t('No change of time stands out from the spread of the runs.') : null;
}
