// The columns and cells of the table of operations, and the titles of the lists around it, for every place that shows a comparison.

import type { RunName } from '../analysis/diff/difference.ts';
import { assertUnreachable } from '../model/assertUnreachable.ts';
import { sumOf } from '../model/sumOf.ts';
import { nameWithPaths } from '../model/texts/nameWithPaths.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { ComparisonReport, OperationRow, ShownDifference } from '../protocol/comparison.ts';
import { formatCount, formatDuration, formatPercent } from '../text/format.ts';
import { t, translatable, translateCount, translateText } from '../text/translate.ts';

export interface OperationColumn {
  readonly id: 'name' | 'count' | 'median' | 'change' | 'p95' | 'commands' | 'failed' | 'refused' | 'part';
  readonly title: string;
  readonly isNumeric: boolean;
  /** Empty if the figure does not apply. The cell of a part lacks its place. */
  readonly textOf: (row: OperationRow) => string;
}

/** Of fewer samples, the 95th percentile is just the slowest one. */
const minSamplesForP95 = 20;
const unknown = '–';

const columns: readonly OperationColumn[] = [
  { id: 'name', title: translatable('operation'), isNumeric: false, textOf: (row) => nameOf(row) },
  { id: 'count', title: translatable('count'), isNumeric: true, textOf: (row) => countsOf(row, 'count') },
  { id: 'median', title: translatable('median'), isNumeric: true, textOf: ({ A, B }) => formatTimes(A?.medianNs, B?.medianNs) },
  { id: 'change', title: translatable('change'), isNumeric: true, textOf: describeVerdict },
  { id: 'p95', title: translatable('p95'), isNumeric: true, textOf: (row) => formatTimes(p95Of(row, 'A'), p95Of(row, 'B')) },
  { id: 'commands', title: translatable('commands'), isNumeric: true, textOf: (row) => countsOf(row, 'commands') },
  { id: 'failed', title: translatable('failed'), isNumeric: true, textOf: (row) => (showsFailures(row) ? countsOf(row, 'failed') : '') },
  { id: 'refused', title: translatable('refused'), isNumeric: true, textOf: (row) => (hasRefusals(row) ? countsOf(row, 'refused') : '') },
  { id: 'part', title: translatable('the part that changed most'), isNumeric: false, textOf: describePart },
];

/** Without the columns that say nothing about these rows, such as the commands of a program without a database. */
export function columnsFor(rows: readonly OperationRow[]): readonly OperationColumn[] {
  const hasCommands = rows.some(({ A, B }) => A?.commands || B?.commands);
  const hasText = ({ textOf }: OperationColumn): boolean => rows.some((row) => !['', unknown].includes(textOf(row)));
  const shown = columns.filter((column) => (column.id === 'commands' ? hasCommands : hasText(column)));
  return shown.map((column) => ({ ...column, title: t(column.title) }));
}

/** The column after whose text the place of a row's part belongs. */
export function columnOfPlace({ kind }: OperationRow): OperationColumn['id'] {
  return kind === 'part' ? 'name' : 'part';
}

function showsFailures({ kind, A, B }: OperationRow): boolean {
  if (kind === 'run') return A?.failed === 1 || B?.failed === 1;
  return kind !== 'startup' && kind !== 'part';
}

function hasRefusals({ A, B }: OperationRow): boolean {
  return Boolean(A?.refused || B?.refused);
}

function nameOf({ kind, name, paths }: OperationRow): string {
  if (paths.length > 0) return translateText(nameWithPaths(name, paths));
  if (kind === 'job') return t('job {0}', name);
  // The requests that have nothing but this operation are another row with its name.
  if (kind === 'operation') return t('{0} (operation)', name);
  return kind === 'test' ? t('test {0}', name) : name;
}

function countsOf({ A, B }: OperationRow, figure: 'count' | 'commands' | 'failed' | 'refused'): string {
  const counts = [A?.[figure] ?? null, B?.[figure] ?? null];
  if (counts.every((count) => count === null)) return '';
  return counts.map((count) => (count === null ? unknown : formatCount(count))).join(' → ');
}

function p95Of(row: OperationRow, run: RunName): Nanoseconds | null {
  return row.sampleCounts[run] >= minSamplesForP95 ? row[run]!.p95Ns : null;
}

/** `412 → 158 ms`, or `2.31 s → 158 ms` */
function formatTimes(beforeNs: Nanoseconds | null = null, afterNs: Nanoseconds | null = null): string {
  if (beforeNs === null && afterNs === null) return unknown;
  const [before, after] = [beforeNs, afterNs].map((ns) => (ns === 0 ? '0' : formatDuration(ns ?? Number.NaN)));
  const [number, ...unit] = before.split(' ');
  const hasSameUnit = unit.length === 1 && after.split(' ').slice(1).join(' ') === unit[0];
  return `${hasSameUnit ? number : before} → ${after}`;
}

function describeVerdict(row: OperationRow): string {
  switch (row.verdict) {
    case 'faster':
    case 'slower':
      return formatChange(row);
    case 'same':
      return t('within the spread');
    case 'noise':
      return t('may be noise');
    case 'chance':
    case 'few':
      return row.hasOtherTime ? `${formatChange(row)}, ${describeDoubt(row)}` : describeDoubt(row);
    case 'partial':
      return t('not all recorded');
    case 'unlike':
      return row.sampleCounts.A + row.sampleCounts.B === 0 ? t('no success') : t('other outcomes');
    case 'unpaired':
      return t('only in {0}', row.A === null ? 'B' : 'A');
    default:
      return assertUnreachable(row.verdict);
  }
}

function formatChange({ A, B }: OperationRow): string {
  const share = B!.medianNs! / Math.max(1, A!.medianNs!) - 1;
  return `${share < 0 ? '−' : '+'}${formatPercent(Math.abs(share))}`;
}

/** Says why the samples prove no change. Their number is that of the run with fewer. */
export function describeDoubt({ verdict, sampleCounts }: OperationRow): string {
  if (verdict === 'chance') return t('may be chance');
  const count = Math.min(sampleCounts.A, sampleCounts.B);
  return count === 1 ? t('one sample') : t('only {0} samples', formatCount(count));
}

function describePart({ kind, part }: OperationRow): string {
  return part === null || kind === 'part' ? '' : `${part.label}, ${formatTimes(part.A, part.B)}`;
}

/** Only a change beyond the spread gets a color. */
export function toneOf({ verdict }: OperationRow): 'faster' | 'slower' | 'dim' {
  return verdict === 'faster' || verdict === 'slower' ? verdict : 'dim';
}

/** Of those that follow the operations. */
export function titleOfDifferences({ differences, leading, omitted }: ComparisonReport<unknown>): string {
  const count = differences.length - leading + omitted;
  return translateCount(count, 'difference of order, count or findings', 'differences of order, count or findings');
}

export function titleOfFolded(folded: readonly Pick<ShownDifference, 'count'>[]): string {
  const count = sumOf(folded, (lines) => lines.count);
  return translateCount(count, 'printed line differs only in a time, pid or port', 'printed lines differ only in a time, pid or port');
}

/** The message of a finding is about all of its occurrences, so a factor beside it would count them twice. */
export function showsCount({ kind, count }: Pick<ShownDifference, 'kind' | 'count'>): boolean {
  return count > 1 && kind !== 'finding';
}
