// The report that `run` prints after the program has ended: short, so that the program's own output stays on the screen.

import { statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { describeCutSearches } from '../../analysis/cutSearches.ts';
import { declaredReasonOfLeft } from '../../analysis/declared.ts';
import { isServingWorker } from '../../analysis/handles/servingWorkers.ts';
import { summarizeTrace } from '../../analysis/summary/summary.ts';
import type { PackedRun } from '../../host/launch/superviseRun.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { loadTrace } from '../../host/traces/loadTrace.ts';
import { isStop } from '../../model/contract/launch.ts';
import { countRecords } from '../../model/stored/recordedRun.ts';
import { endOfRun, endWithAtLeast, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { Trace, TraceHeader } from '../../model/trace/trace.ts';
import { hasEndedWell } from '../../report/ending.ts';
import { describeLostSamples } from '../../report/lostSamples.ts';
import { describeEmptyRun, describeUnseenMessages, missingTexts, uninstrumentedText } from '../../report/missing.ts';
import { describeExit } from '../../report/outcome.ts';
import { formatBytes, formatDuration } from '../../text/format.ts';
import { type CheckReport, caveatsOf, createCheckReport, type ReportedFinding } from '../check/checkReport.ts';
import { cpuNoteLines, memoryLines } from '../check/checkText.ts';
import { computedLines } from '../check/computedReport.ts';
import { findingLines } from '../check/findingLines.ts';
import { leftAfterRun } from '../check/leftText.ts';
import { meanwhileLines, withNewLines } from '../check/meanwhileReport.ts';
import { workloadSummary } from '../check/workloadText.ts';
import type { FoundNodes } from '../findNodes.ts';
import { printable, printableJson } from '../terminal/printable.ts';
import { indent, indented, moreLines, showPath, styleFor, type TextStyle, wrap } from '../terminal/style.ts';
import { flowLines } from './flowLines.ts';
import { commandOn, findNextStep, nextStepLines, reportNextStep } from './nextStep.ts';
import { argumentsOfRun, hasRequests } from './repeatArguments.ts';
import { describeSuggestion, suggestRun } from './suggestedRun.ts';

/** Takes about two seconds. Of longer runs, the end is searched first, so that the shell comes back soon if there is nothing to count. */
const maxWholeRecords = 2_000_000;
const minEndRecords = 1_000_000;
const maxFindings = 5;
/** Lines of a terminal for the error of the program, the rest of this report and the prompt. */
const otherLines = 17;
const minFindings = 3;
const maxFailures = 2;
const maxMissing = 2;
const maxComputed = 3;

export type RunWithTrace = PackedRun & { readonly trace: string; readonly found?: FoundNodes | undefined };

/**
 * Writes the report as text, or the summary as one line of JSON.
 * @param page - path of the HTML file, if it was written
 * @param options - those of `run`
 */
export function reportRun(
  result: RunWithTrace,
  page: string | null,
  json: boolean,
  stream: NodeJS.WriteStream,
  options?: ParsedOptions,
): void {
  const { trace, report } = searchRun(result.trace, options?.flags.has('deep') === true);
  const { header } = trace;
  const gaps = [
    ...header.gaps,
    ...result.stillRunning.map((pid) => `Process ${pid} was still running when the trace was written. Its later records are missing.`),
  ];
  const suggestedNodes = options && suggestRun(trace, result.found, process.argv.slice(3), options.positionals.length);
  const next = suggestedNodes
    ? { label: 'Nodes', command: suggestedNodes.command, reason: describeSuggestion(suggestedNodes) }
    : findNextStep(trace, report, result.trace, options === undefined ? {} : argumentsOfRun(trace, options));
  if (json) {
    const fields = {
      trace: result.trace,
      html: page,
      ...summarizeTrace(trace),
      level: header.level,
      gaps,
      hasVariables: header.hasVariables,
      verdict: report.verdict,
      headline: report.headline,
      findings: report.findings,
      meanwhile: report.meanwhile,
      left: report.left,
      idleWaits: report.idleWaits,
      valuesNote: report.valuesNote,
      suggestedNodes,
      next: reportNextStep(next),
    };
    stream.write(`${printableJson(fields)}\n`);
    return;
  }
  const style = styleFor(stream);
  const empty = describeEmptyRun(trace);
  const outcome = [...outcomeLines(header, report, style), ...workloadSummary(report.workload, style)];
  const maxLines = stream.isTTY ? (stream.rows || 24) - otherLines : Number.POSITIVE_INFINITY;
  const offersOtherStep = report.profileOffer !== undefined && next !== undefined && !next.command.includes(' --profile');
  const needsRoomForFindings = stream.isTTY && report.findings.length > 0;
  const lines = [
    ...(empty === null ? caveatsOf(report).flatMap((text) => wrap(text, style.width)) : []),
    ...outcome,
    ...(empty === null ? [] : [empty]),
    ...excerptLines(header, showPath(result.trace), style),
    ...findingSection(report, showPath(result.trace), style, maxLines, outcome.length - 1),
    ...meanwhileSection(report, showPath(result.trace), style),
    ...memoryLines(report, style),
    ...(needsRoomForFindings ? [] : cpuNoteLines(report, style)),
    ...(declaredReasonOfLeft(trace) === null ? leftAfterRun(report, wasStoppedEarly(trace, report), showPath(result.trace), style) : []),
    ...(offersOtherStep ? [] : computedLines(report, maxComputed, style)),
    ...missingSection(
      [
        ...missingTexts({ ...trace, header: { ...header, gaps } }),
        ...describeCutSearches(trace),
        ...describeLostSamples(trace),
        ...describeUnseenMessages(trace),
      ].filter((text) => text !== uninstrumentedText),
      showPath(result.trace),
      style,
    ),
    ...(report.valuesNote === undefined ? [] : wrap(report.valuesNote, style.width)),
    ...flowLines(trace, style),
    ...fileLines(result, page, style),
    ...nextStepLines(next, style),
    ...(page === null ? [] : [`${style.colors.heading('Timeline')}  ${pathToFileURL(page)}`]),
  ];
  stream.write(`\n${lines.join('\n')}\n`);
}

/** Searches the whole run, unless it is long and its end has no findings or requests, whose counts would be too low. */
function searchRun(path: string, needsWhole: boolean): { readonly trace: Trace; readonly report: CheckReport } {
  let isShortened = false;
  const { trace, damage } = loadTrace(path, (run) => {
    isShortened = !needsWhole && countRecords(run) > maxWholeRecords;
    return endOfRun(isShortened ? endWithAtLeast(run, minEndRecords) : run, maxLoadedRecords);
  });
  if (isShortened && hasRequests(trace)) return searchRun(path, true);

  const report = createCheckReport(trace, damage, { isBrief: true });
  return isShortened && report.findings.length > 0 ? searchRun(path, true) : { trace, report };
}

/** A worker is meant to run until it is stopped. */
function wasStoppedEarly(trace: Trace, { handledStop }: CheckReport): boolean {
  const { ended } = trace.header;
  const wasStopped = handledStop !== undefined || (ended !== null && isStop(ended));
  return wasStopped && !trace.threads.some((_, thread) => isServingWorker(trace, thread));
}

function outcomeLines(header: TraceHeader, report: CheckReport, { colors, width }: TextStyle): readonly string[] {
  const [first, ...more] = wrap(printable(report.outcome), width);
  const end = describeExit(header.ended);
  return [`${colors[hasEndedWell(header.ended) ? 'good' : 'bad'](end)}${first!.slice(end.length)}`, ...more];
}

function excerptLines({ excerpt }: TraceHeader, trace: string, { colors }: TextStyle): readonly string[] {
  if (excerpt === null) return [];
  const length = formatDuration(excerpt.toNs - excerpt.fromNs);
  return [colors.dim(`${indent}Only the last ${length} were searched and counted. For more: trace-concurrency check ${trace}`)];
}

/** The first findings that fit into `maxLines`, at least {@link minFindings}. The `wrappedLines` of the outcome take the room of one. */
function findingSection(report: CheckReport, trace: string, style: TextStyle, maxLines: number, wrappedLines: number): readonly string[] {
  const minShown = wrappedLines > 0 ? minFindings - 1 : minFindings;
  const lines: string[] = [];
  let shown = 0;
  const findings = report.findings.filter(({ isUnproven }) => !isUnproven);
  const first = findings
    .slice(0, maxFindings)
    .map(asShownInViews)
    .map((finding, index) => ({ ...finding, related: finding.related.slice(0, index === 0 ? 4 : 1) }));
  for (const entry of findingLines(first, style)) {
    if (shown >= minShown && wrappedLines + lines.length + entry.length > maxLines) break;
    lines.push(...entry);
    shown++;
  }
  return [...lines, ...moreLines(findings.length - shown, style, `: trace-concurrency check ${trace}`)];
}

/** An intended warning is only information. `check` keeps its severity, which `--fail-on` uses. */
function asShownInViews(finding: ReportedFinding): ReportedFinding {
  return finding.isIntended && finding.severity === 'warning' ? { ...finding, severity: 'information' } : finding;
}

function meanwhileSection({ meanwhile }: CheckReport, trace: string, style: TextStyle): readonly string[] {
  const shown = withNewLines(meanwhile).slice(0, maxFailures);
  if (shown.length === 0) return [];
  return [
    style.colors.heading('Meanwhile'),
    ...meanwhileLines(shown, style),
    ...moreLines(meanwhile.length - shown.length, style, `: trace-concurrency check ${trace}`),
  ];
}

function missingSection(texts: readonly string[], trace: string, style: TextStyle): readonly string[] {
  const lines = texts.slice(0, maxMissing).flatMap((text) => indented(`missing: ${text}`, style));
  return [...lines, ...moreLines(texts.length - maxMissing, style, `: trace-concurrency check ${trace}`)];
}

function fileLines({ trace, failure }: RunWithTrace, page: string | null, { colors }: TextStyle): readonly string[] {
  const size = failure === null ? ` (${formatBytes(statSync(trace).size)})` : '';
  return [
    `${colors.heading('Trace')}     ${showPath(trace)}${size}`,
    ...(page === null ? [colors.dim(`Timeline  ${commandOn(trace, 'export', '-o', 'timeline.html')}`)] : []),
  ];
}
