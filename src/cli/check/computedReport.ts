// The part of `check` that says which functions computed, or offers `--profile`.

import { needsProfile } from '../../analysis/path/needsProfile.ts';
import type { StepList } from '../../analysis/path/stepList.ts';
import { type Computed, computedIn, type FunctionTime, inAllThreads, samplesIn } from '../../analysis/time/computedFunctions.ts';
import { hasCpuSamples } from '../../analysis/time/cpuSamples.ts';
import type { CodeOwner } from '../../model/kinds/timeKinds.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { displayName } from '../../text/displayName.ts';
import { formatDuration, formatPercent } from '../../text/format.ts';
import { markdownPlace, markdownSection, markdownText } from '../output/markdownText.ts';
import { fitList } from '../output/tokenBudget.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, indented, type TextStyle } from '../terminal/style.ts';
import { type Column, tableLines } from '../terminal/table.ts';

export interface ComputedReport {
  /** Only with `--profile`. */
  readonly computed?: {
    /** The time of all samples, in all threads. */
    readonly ns: Nanoseconds;
    /** By self time, the longest first. */
    readonly entries: readonly ReportedComputed[];
    /** The part of the run that they refer to; absent if it is the whole run. */
    readonly excerpt?: TimeRange;
  };
  /** Only if the run has no samples, but mostly computes. */
  readonly profileOffer?: string;
}

interface ReportedFunction {
  readonly name: string;
  readonly place: SourceLocation | null;
  readonly ns: Nanoseconds;
}

interface ReportedComputed extends ReportedFunction {
  readonly owner: CodeOwner;
  readonly under: ReportedFunction | null;
  readonly functions?: readonly ReportedFunction[];
}

const maxEntries = 50;
/** Fewer samples are mostly chance. */
const minShare = 0.01;
const maxNameTokens = 60;
const columns: readonly Column[] = [
  { title: '', align: 'right' },
  { title: '', align: 'right' },
  { title: '', align: 'left', cut: 'end' },
  { title: '', align: 'left', cut: 'start' },
  { title: '', align: 'left', cut: 'end' },
];

export function reportComputed(trace: Trace, path?: StepList | null): ComputedReport {
  const { excerpt } = trace.header;
  const subject = excerpt === null ? 'This run' : 'This part of the run';
  if (needsProfile(trace, path))
    return { profileOffer: `${subject} mostly uses the CPU. Record it with --profile to see in which functions.` };
  if (!hasCpuSamples(trace)) return {};
  const range = excerpt === null ? undefined : { fromNs: excerpt.fromNs, toNs: excerpt.toNs };
  const all = computedIn(samplesIn(trace, inAllThreads(trace, range)));
  const ns = Math.round(all.reduce((sum, each) => sum + each.ns, 0));
  return { computed: { ns, entries: all.slice(0, maxEntries).map(reportEntry), ...(range && { excerpt: range }) } };
}

function reportEntry(computed: Computed): ReportedComputed {
  const { owner, under, functions } = computed;
  const inner = owner === 'package' && { functions: functions.map(reportFunction) };
  return { owner, ...reportFunction(computed), under: under && reportFunction(under), ...inner };
}

function reportFunction({ name, location, ns }: FunctionTime): ReportedFunction {
  return { name, place: location, ns: Math.round(ns) };
}

/** The lines of the text report, without an empty one before them. A package is followed by its functions. */
export function computedLines({ computed, profileOffer }: ComputedReport, max: number, style: TextStyle): readonly string[] {
  const width = style.width - indent.length;
  if (profileOffer !== undefined) return indented(profileOffer, style);
  if (computed === undefined || computed.entries.length === 0) return [];
  const isLong = ({ ns }: ReportedFunction): boolean => ns >= computed.ns * minShare;
  const shown = computed.entries.filter((entry, at) => at === 0 || (at < max && isLong(entry)));
  const row = ({ ns, place }: ReportedFunction, name: string, note: string): readonly string[] => [
    formatDuration(ns),
    formatPercent(ns / computed.ns),
    printable(name),
    formatLocation(place, style),
    printable(note),
  ];
  const rows = shown.flatMap((entry) => [
    row(entry, nameOf(entry), entry.under === null ? '' : `${underText(entry)} ${formatLocation(entry.under.place, style)}`),
    ...(entry.functions ?? []).filter(isLong).map((inner) => row(inner, indent + displayName(inner.name), '')),
  ]);
  const restNs = shown.reduce((rest, { ns }) => rest - ns, computed.ns);
  return [
    style.colors.heading(indent + titleOf(computed)),
    ...tableLines(columns, rows, width)
      .slice(1)
      .map((line) => indent + line),
    ...(shown.length < computed.entries.length ? [style.colors.dim(`${indent}… and ${formatDuration(restNs)} in other functions`)] : []),
  ];
}

export function computedMarkdown({ computed, profileOffer = '' }: ComputedReport, max: number, maxTokens: number): string {
  if (computed === undefined) return profileOffer;
  const named = (name: string, place: SourceLocation | null): string => markdownText(name, maxNameTokens) + markdownPlace(place);
  const item = (entry: ReportedComputed): string => {
    const inner = entry.functions?.[0];
    return [
      `- ${formatDuration(entry.ns)} ${named(nameOf(entry), entry.place)}`,
      ...(inner === undefined ? [] : [`${formatDuration(inner.ns)} in ${named(inner.name, inner.place)}`]),
      ...(entry.under === null ? [] : [named(underText(entry), entry.under.place)]),
    ].join(', ');
  };
  return markdownSection(titleOf(computed), fitList(computed.entries.slice(0, max), maxTokens, item));
}

function titleOf({ excerpt }: NonNullable<ComputedReport['computed']>): string {
  const part = excerpt === undefined ? '' : ` from ${formatDuration(excerpt.fromNs)} to ${formatDuration(excerpt.toNs)}`;
  return `Computed${part} (self time)`;
}

function nameOf({ owner, name }: ReportedComputed): string {
  if (owner === 'tracer') return 'Trace Concurrency itself';
  if (owner === 'package') return `package ${displayName(name)}`;
  return owner === 'node' ? `${displayName(name)} (Node.js)` : displayName(name);
}

/** `under render`, or `80 ms under render` if that is only a part. */
function underText({ ns, under }: ReportedComputed): string {
  const part = formatDuration(under!.ns);
  return `${part === formatDuration(ns) ? '' : `${part} `}under ${displayName(under!.name)}`;
}
