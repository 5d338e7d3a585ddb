// The text output of `check`: all findings, the outcome, and the critical path.

import type { Prediction } from '../../analysis/path/predictions.ts';
import { totalTime } from '../../model/trace/offCpu.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import { uninstrumentedText } from '../../report/missing.ts';
import { adviceForWrongResult } from '../../report/valueTexts.ts';
import { formatCount, formatDuration, formatPercent } from '../../text/format.ts';
import { type NextCommand, nextStepLines } from '../summary/nextStep.ts';
import { missingSection } from '../summary/summaryText.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, indented, type TextStyle, textSection, wrap } from '../terminal/style.ts';
import { type Column, tableLines } from '../terminal/table.ts';
import { type CheckReport, caveatsOf, extentOfPath, invariantTexts, isHang, isUndecided, withoutFindings } from './checkReport.ts';
import { computedLines } from './computedReport.ts';
import { findingLines } from './findingLines.ts';
import { leftSection } from './leftText.ts';
import { meanwhileLines } from './meanwhileReport.ts';
import { workloadSections, workloadSummary } from './workloadText.ts';

const maxPathLines = 10;
const partColumns: readonly Column[] = [
  { title: '', align: 'right' },
  { title: '', align: 'right' },
  { title: '', align: 'left', cut: 'end' },
  { title: '', align: 'left', cut: 'start' },
];

export function checkLines(report: CheckReport, style: TextStyle, next?: NextCommand): readonly string[] {
  const { outcome, findings, missing } = report;
  const outcomeLines = wrap(printable(outcome), style.width);
  const invariants = invariantTexts(report).flatMap((text) => wrap(printable(text), style.width));
  const predictions = report.whatIf.flatMap((each) => indented(predictionText(each, formatLocation(each.place, style)), style));
  const advice = report.imported || next ? [] : wrap(adviceForWrongResult(report.hasVariables === true), style.width);
  return [
    ...caveatsOf(report).flatMap((text) => [...wrap(text, style.width), '']),
    ...findingLines(findings, style).flatMap((lines) => [...lines, '']),
    ...outcomeLines,
    ...workloadSummary(report.workload, style),
    ...(findings.length === 0 && !isUndecided(report) ? ['', withoutFindings(report), ...advice] : []),
    ...(report.valuesNote === undefined ? [] : wrap(report.valuesNote, style.width)),
    ...textSection(meanwhileLines(report.meanwhile, style), style, 'Meanwhile'),
    ...textSection(invariants, style),
    ...textSection(memoryLines(report, style), style),
    ...waitingSection(report, false, style),
    ...waitingSection(report, true, style),
    ...leftSection(report, style),
    ...workloadSections(report.workload, style),
    ...pathSection(report, style),
    ...textSection(cpuNoteLines(report, style), style),
    ...textSection(predictions, style),
    ...textSection(computedLines(report, maxPathLines, style), style),
    ...missingSection(
      missing.filter((text) => text !== uninstrumentedText),
      style,
    ),
    ...textSection(nextStepLines(next, style), style),
  ];
}

export function memoryLines({ memoryGrowth }: CheckReport, { width }: TextStyle): readonly string[] {
  return memoryGrowth === undefined ? [] : wrap(printable(memoryGrowth), width);
}

function waitingSection({ waiting = [] }: CheckReport, isIdle: boolean, style: TextStyle): readonly string[] {
  const lines = waiting.flatMap(({ message, place, mayBeIdle }) => {
    const at = place === null || message.includes(shortLocation(place)) ? '' : ` See ${shortLocation(place)}.`;
    return mayBeIdle === isIdle ? indented(message + at, style) : [];
  });
  return textSection(lines, style, isIdle ? 'May be idle' : 'Waiting now');
}

/** Empty for a server, whose parts are in its own tables. */
function pathSection(report: CheckReport, style: TextStyle): readonly string[] {
  const { time, findings } = report;
  if (time?.of !== 'run' || isHang(report) || findings[0]?.rule === 'keeps-process-open') return [];
  const shown = time.parts.slice(0, maxPathLines);
  const rows = shown.map(({ ns, label, place }) => [
    formatDuration(ns),
    formatPercent(ns / time.ns),
    printable(label),
    formatLocation(place, style),
  ]);
  const [, ...lines] = tableLines(partColumns, rows, style.width - indent.length);
  if (time.parts.length > shown.length)
    lines.push(style.colors.dim(`… and ${formatDuration(time.ns - totalTime(shown))} in smaller parts`));
  const indentedLines = lines.map((line) => indent + line);
  return textSection(indentedLines, style, `Critical path${extentOfPath(report)}`);
}

export function cpuNoteLines({ cpuNote }: CheckReport, { width }: TextStyle): readonly string[] {
  return cpuNote === undefined ? [] : wrap(printable(cpuNote), width);
}

export function predictionText({ waits, savedNs }: Prediction, place: string): string {
  const effect = `the run would end ${savedNs < 1e6 ? 'no' : formatDuration(savedNs)} earlier`;
  if (waits === 0) return `If the function at ${place} ran twice as fast, ${effect}.`;
  const subject = waits === 1 ? 'the wait' : `the ${formatCount(waits)} waits`;
  return `If ${subject} at ${place} were half as long, ${effect}.`;
}
