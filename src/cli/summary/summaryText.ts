// Formats the summary of a run for a terminal.

import { cpuTime } from '../../analysis/account/threadStates.ts';
import type {
  FunctionSummary,
  MachineUse,
  NeverSettled,
  StallSummary,
  Summary,
  SummaryCounts,
  TransportSummary,
} from '../../analysis/summary/summary.ts';
import { taskTraits } from '../../model/kinds/taskKinds.ts';
import { hasEndedWell } from '../../report/ending.ts';
import { describeExit, describeRuns, describeSave } from '../../report/outcome.ts';
import { formatBytes, formatCount, formatDuration, formatPercent, formatQuantity } from '../../text/format.ts';
import type { Colors } from '../terminal/colors.ts';
import { printable } from '../terminal/printable.ts';
import { fillLines, formatLocation, indent, indented, moreLines, type TextStyle, textSection, wrap } from '../terminal/style.ts';
import { type Column, tableLines } from '../terminal/table.ts';
import { warningTexts } from './machineText.ts';

const maxThreadRows = 8;
const maxFunctions = 12;
const maxCallbacks = 6;
const maxStalls = 5;
const maxPending = 8;

/** Lines without line breaks. Each section starts with an empty line; empty sections are omitted. */
export function summaryLines(summary: Summary, style: TextStyle): readonly string[] {
  // An imported trace has no tasks.
  const functions = summary.imported === undefined ? summary.functions : [];
  const callbacks = functions.filter((row) => !isFunction(row));
  return [
    ...overviewLines(summary, style),
    ...threadSection(summary, style),
    ...machineSection(summary.machine, style),
    ...functionSection('Tasks by function', functions.filter(isFunction), maxFunctions, style),
    ...functionSection('Runtime callbacks', callbacks, maxCallbacks, style),
    ...messageSection(summary.transports, style),
    ...stallSection(summary.stalls, style),
    ...pendingSection(summary.neverSettled, style),
  ];
}

export function countTexts(
  { machines, processes, threads, tasks, spans, events, messages }: SummaryCounts,
  hasInstances = false,
): readonly string[] {
  return [
    formatQuantity(machines, 'machine'),
    formatQuantity(processes, 'process', 'processes'),
    formatQuantity(threads, 'thread'),
    spans === undefined ? formatQuantity(tasks, 'task') : formatQuantity(spans, 'span'),
    formatQuantity(events, 'event'),
    formatQuantity(messages, 'message') + (hasInstances ? ' apart from those between instances' : ''),
  ];
}

function overviewLines(summary: Summary, { colors, width }: TextStyle): readonly string[] {
  const counts = countTexts(summary.counts, summary.hasInstances);
  const { ended, trigger } = summary;
  return [
    ...(ended === null && trigger !== undefined ? [] : [exitText(summary, colors)]),
    ...(trigger === undefined ? [] : [printable(describeSave(trigger, summary.triggeredRunStartNs ?? 0))]),
    ...excerptLines(summary),
    ...fillLines(counts, ' · ', width),
  ];
}

function excerptLines({ excerpt }: Summary): readonly string[] {
  if (excerpt === null) return [];
  const { fromNs, toNs, runNs } = excerpt;
  const range =
    toNs < runNs ? `the time from ${formatDuration(fromNs)} to ${formatDuration(toNs)}` : `the last ${formatDuration(toNs - fromNs)}`;
  return [`The following covers ${range}, and more of threads with few records:`];
}

function exitText({ ended, durationNs, imported, runs, isSimulated, excerpt }: Summary, colors: Colors): string {
  const duration = formatDuration(durationNs);
  if (imported !== undefined) return `Imported, with a length of ${duration}`;
  if (runs !== undefined) return printable(describeRuns(runs, durationNs));
  if (isSimulated && typeof ended?.code !== 'number') return `Simulated ${duration}`;
  if (ended === null && excerpt !== null && excerpt.toNs < excerpt.runNs) return `A part of a run of ${formatDuration(excerpt.runNs)}`;
  if (ended === null) return `No exit status after ${duration}: still running, or the launcher was killed`;
  return `${colors[hasEndedWell(ended) ? 'good' : 'bad'](printable(describeExit(ended)))} after ${duration}`;
}

function threadSection({ threads, level, imported }: Summary, style: TextStyle): readonly string[] {
  const hasStates = threads.some(({ statesNs }) => statesNs !== undefined);
  const timeOf = ({ statesNs, runningNs }: Summary['threads'][number]): number => (statesNs === undefined ? runningNs : cpuTime(statesNs));
  const hasGaps = threads.some(({ recordedNs, lifetimeNs }) => recordedNs < lifetimeNs);
  const columns: Column[] = [
    { title: 'Threads', align: 'left', cut: 'end' },
    { title: 'pid', align: 'right' },
    { title: 'lifetime', align: 'right' },
    ...(hasGaps ? [{ title: 'recorded', align: 'right' } as const] : []),
    { title: hasStates ? 'running' : 'in callbacks', align: 'right' },
    { title: '', align: 'right' },
  ];
  const rows = threads.map((thread) => [
    printable(thread.name),
    String(thread.pid),
    formatDuration(thread.lifetimeNs),
    ...(hasGaps ? [formatDuration(thread.recordedNs)] : []),
    `${level === 'full' ? '' : '≥ '}${formatDuration(timeOf(thread))}`,
    formatPercent(thread.recordedNs > 0 ? timeOf(thread) / thread.recordedNs : 0),
  ]);
  // The last two columns are about running, which an imported trace does not know.
  const end = imported === undefined ? columns.length : -2;
  return section(
    columns.slice(0, end),
    rows.map((row) => row.slice(0, end)),
    maxThreadRows,
    style,
  );
}

function isFunction({ kind }: FunctionSummary): boolean {
  return taskTraits[kind].role === 'function';
}

function functionSection(title: string, functions: readonly FunctionSummary[], maxRows: number, style: TextStyle): readonly string[] {
  const columns: Column[] = [
    { title, align: 'left', cut: 'end' },
    { title: 'tasks', align: 'right' },
    { title: 'running', align: 'right' },
    // Tasks wait side by side, so a sum could be far longer than the run.
    { title: 'mean wait', align: 'right' },
    { title: '', align: 'left', cut: 'start' },
  ];
  const rows = functions.map((row) => [
    nameOf(row.name, row.kind),
    formatCount(row.tasks),
    formatDuration(row.runningNs),
    formatDuration(row.waitingNs / Math.max(1, row.tasks)),
    formatLocation(row.source, style),
  ]);
  return section(columns, rows, maxRows, style);
}

function messageSection(transports: readonly TransportSummary[], style: TextStyle): readonly string[] {
  const columns: Column[] = [
    { title: 'Messages', align: 'left' },
    { title: 'count', align: 'right' },
    { title: 'size', align: 'right' },
    { title: '', align: 'left', cut: 'end' },
  ];
  const rows = transports.map((row) => [
    row.transport,
    formatCount(row.messages),
    row.bytes === null ? '' : formatBytes(row.bytes),
    row.unmatched.map(({ reason, messages }) => `${formatCount(messages)} ${unmatchedTexts[reason]}`).join(', '),
  ]);
  return section(columns, rows, rows.length, style);
}

const unmatchedTexts = {
  none: 'matched',
  inFlight: 'in transit at the end',
  peerNotTraced: 'with an untraced peer',
  closed: 'to a closed receiver',
  ambiguous: 'with an ambiguous sender',
  lost: 'with lost records of the peer',
} as const;

function machineSection(machine: MachineUse | null, style: TextStyle): readonly string[] {
  if (machine === null) return [];
  const hasWaits = machine.processes.some(({ runnableNs }) => runnableNs !== null);
  const columns: Column[] = [
    { title: 'Processes', align: 'left', cut: 'end' },
    { title: 'pid', align: 'right' },
    { title: 'on CPU', align: 'right' },
    ...(hasWaits ? [{ title: 'waiting for CPU', align: 'right' } as const] : []),
    { title: 'memory', align: 'right' },
  ];
  const rows = machine.processes.map(({ name, pid, runningNs, runnableNs, maxMemoryBytes }) => [
    printable(name),
    String(pid),
    formatDuration(runningNs),
    ...(runnableNs === null ? [] : [formatDuration(runnableNs)]),
    maxMemoryBytes === null ? '' : formatBytes(maxMemoryBytes),
  ]);
  const warnings = warningTexts(machine).flatMap((text) => ['', ...indented(text, style)]);
  const note = hasWaits ? wrap('Each time is the sum of all OS threads of the process.', style.width - indent.length) : [];
  return [...section(columns, rows, maxThreadRows, style), ...note.map((line) => indent + style.colors.dim(line)), ...warnings];
}

function stallSection(stalls: readonly StallSummary[], style: TextStyle): readonly string[] {
  const columns: Column[] = [
    { title: 'Longest stalls', align: 'left' },
    { title: 'at', align: 'right' },
    { title: 'in', align: 'left', cut: 'end' },
    { title: '', align: 'left', cut: 'end' },
  ];
  const rows = stalls.map((stall) => [
    formatDuration(stall.durationNs),
    formatDuration(stall.startNs),
    stall.task === '' ? '–' : printable(stall.task),
    printable(stall.thread),
  ]);
  return section(columns, rows, maxStalls, style);
}

function pendingSection(pending: readonly NeverSettled[], style: TextStyle): readonly string[] {
  const columns: Column[] = [
    { title: 'Waiting at the end', align: 'left', cut: 'end' },
    { title: 'tasks', align: 'right' },
    { title: 'waiting at', align: 'left', cut: 'start' },
  ];
  const rows = pending.map((row) => {
    const at = row.awaiting.find((awaiting) => awaiting.source !== null);
    return [nameOf(row.name, 'top-level code'), formatCount(row.tasks), formatLocation(at?.source ?? row.source, style)];
  });
  return section(columns, rows, maxPending, style);
}

export function missingSection(texts: readonly string[], style: TextStyle): readonly string[] {
  const lines = texts.flatMap((text) => indented(text, style));
  return lines.length === 0 ? [] : ['', style.colors.bad(`${indent}Missing from the trace`), ...lines];
}

function section(columns: readonly Column[], rows: readonly (readonly string[])[], maxRows: number, style: TextStyle): readonly string[] {
  const [titles, ...lines] = tableLines(columns, rows.slice(0, maxRows), style.width - indent.length);
  return textSection([...lines.map((line) => indent + line), ...moreLines(rows.length - maxRows, style)], style, titles);
}

function nameOf(name: string, otherwise: string): string {
  return name === '' ? `(${otherwise})` : printable(name);
}
