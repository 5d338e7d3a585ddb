// `trace-concurrency info`: shows what a trace contains.

import { type Summary, summarize, summarizeTrace } from '../../analysis/summary/summary.ts';
import { totalsOfTrace } from '../../analysis/summary/totalsOfTrace.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { loadTotals } from '../../host/traces/loadTrace.ts';
import { sourceOf } from '../../model/stored/imported.ts';
import type { RunTotals } from '../../model/trace/runTotals.ts';
import type { TraceHeader } from '../../model/trace/trace.ts';
import { laneKinds } from '../../model/vocabulary.ts';
import { describeAddons, missingTexts } from '../../report/missing.ts';
import { holdsValuesText } from '../../report/valueTexts.ts';
import { formatBytes, formatDuration, formatQuantity } from '../../text/format.ts';
import { traceArgument } from '../arguments/traceArgument.ts';
import { infoHelp } from '../help.ts';
import type { Subcommand } from '../subcommand.ts';
import { machineText, processTexts } from '../summary/machineText.ts';
import { machineLines } from '../summary/mergeText.ts';
import { missingSection, summaryLines } from '../summary/summaryText.ts';
import { printable, printableJson } from '../terminal/printable.ts';
import { styleFor } from '../terminal/style.ts';
import { warnOfDamage } from '../terminal/warnings.ts';

export const infoSubcommand: Subcommand = { help: infoHelp, options: { json: 'flag' }, run: info };

function info(parsed: ParsedOptions): void {
  const path = traceArgument(parsed.positionals);
  const { totals, trace, format, damage } = loadTotals(path, totalsOfTrace);
  warnOfDamage(path, damage);
  const summary = trace === undefined ? summarize(totals) : summarizeTrace(trace, totals);
  const text = parsed.flags.has('json')
    ? printableJson({ format, ...infoFields(path, totals, summary) })
    : infoLines(format, totals, summary, trace === undefined ? [] : describeAddons(trace)).join('\n');
  process.stdout.write(`${text}\n`);
}

/** Describes the write modes of the threads. */
function writeModeText({ threads }: RunTotals): string {
  const mapped = threads.filter(({ writeMode }) => writeMode === 'mapped').length;
  if (mapped === threads.length) return mapped === 0 ? 'no threads' : 'write mode mapped';
  return mapped === 0 ? 'write mode buffered' : `write mode mapped in ${mapped} of ${threads.length} threads`;
}

/** What this platform or installation can't measure. It is the same in every run, so only `info` says it. */
function unmeasuredTexts({ header, threads }: RunTotals): readonly string[] {
  const hasAddon = threads.length === 0 || header.imported !== undefined || threads.some(({ writeMode }) => writeMode === 'mapped');
  return [
    ...(header.machine.unsampled === undefined ? [] : [header.machine.unsampled]),
    ...(hasAddon ? [] : ['The native addon was not used, so no stacks are sampled: stalls name a task but not the line that ran.']),
  ];
}

/** The output of `--json`. */
function infoFields(path: string, totals: RunTotals, summary: Summary): object {
  const { runId, startedAt, clockErrorNs, bytes, command, cwd, machine, processes, sampler, merged, recordedValues, messageFields } =
    totals.header;
  const lanes = Object.fromEntries(laneKinds.map((kind) => [kind, totals.lanes.filter((lane) => lane.kind === kind).length]));
  return {
    trace: path,
    runId,
    startedAt,
    clockErrorNs,
    bytes,
    command,
    cwd,
    machines: merged?.machines.map((own, at) => ({
      ...merged.runs.find((run) => run.machine === at)!.header.machine,
      anchor: own.anchor,
      clock: own.clock,
    })) ?? [machine],
    processes,
    sampler,
    recordedValues,
    hasVariables: totals.header.hasVariables,
    messageFields,
    unmeasured: unmeasuredTexts(totals),
    lanes,
    writeModes: totals.threads.map(({ pid, threadId, writeMode }) => ({ pid, threadId, writeMode })),
    ...summary,
    ...(summary.imported && { imported: sourceOf(summary.imported) }),
    level: totals.header.level,
  };
}

function infoLines(format: number, totals: RunTotals, summary: Summary, addonTexts: readonly string[]): readonly string[] {
  const { header } = totals;
  const style = styleFor(process.stdout);
  return [
    style.colors.heading(printable(header.command.join(' '))),
    `format ${format}, level ${header.level}, ${writeModeText(totals)}, ${formatQuantity(header.records, 'record')} in ${formatBytes(header.bytes)}, clock accuracy ±${formatDuration(header.clockErrorNs)}`,
    ...(header.imported === undefined ? [...originLines(header), ...processTexts(header.processes)] : []),
    ...(header.recordedValues === undefined ? [] : [printable(`This trace holds the values of ${header.recordedValues.join(', ')}.`)]),
    ...(header.hasVariables ? [holdsValuesText] : []),
    ...unmeasuredTexts(totals).map(printable),
    ...summaryLines(summary, style),
    ...missingSection([...missingTexts(totals), ...addonTexts], style),
  ];
}

function originLines({ startedAt, machine, merged }: TraceHeader): readonly string[] {
  if (merged !== undefined && merged.machines.length > 1)
    return [`recorded ${startedAt} on ${formatQuantity(merged.machines.length, 'machine')}`, ...machineLines(merged.machines)].map(
      printable,
    );
  return [printable(`recorded ${startedAt} on ${machine.hostname} (${machine.platform} ${machine.architecture})`), machineText(machine)];
}
