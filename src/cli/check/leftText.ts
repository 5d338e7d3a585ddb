// Formats what is left for a terminal: all of it for `check`, and its most telling lines after `run`.

import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, indented, moreLines, type TextStyle, textSection, wrap } from '../terminal/style.ts';
import type { CheckReport } from './checkReport.ts';
import type { ReportedLeft } from './leftReport.ts';

const maxLinesAfterRun = 5;
/** These can be the cause of a finding at their line. The others would only repeat it. */
const addsToFindings: ReadonlySet<ReportedLeft['kind']> = new Set(['stream', 'child', 'callback', 'refused']);

/** Of a wait that a finding or the section of long waits describes, only its holders are news. */
function withoutRepeats({ left, findings, waiting = [] }: CheckReport): readonly ReportedLeft[] {
  const said = new Set(
    [...findings.filter(({ rule }) => rule === 'never-settled'), ...waiting].map(({ place }) => `${place?.file}:${place?.line}`),
  );
  return left.flatMap((entry) => {
    if (entry.kind !== 'wait' || !said.has(`${entry.place.file}:${entry.place.line}`)) return [entry];
    return entry.holders === undefined ? [] : [{ ...entry, message: entry.holders }];
  });
}

export function leftSection(report: CheckReport, style: TextStyle): readonly string[] {
  const { leftNotes, waiting, overlap } = report;
  const lines = [
    ...withoutRepeats(report).flatMap((entry) => [
      ...indented(lineOf(entry, style), style),
      ...entry.related.flatMap(({ message, place }) =>
        indented(`${message}: ${formatLocation(place, style)}`, style, 2).map(style.colors.dim),
      ),
    ]),
    ...leftNotes.flatMap((note) => indented(note, style).map(style.colors.dim)),
  ];
  const title = waiting === undefined ? 'What is left' : 'What is there now';
  return [...textSection(lines, style, title), ...(overlap === undefined ? [] : ['', ...indented(overlap.message, style)])];
}

/** Empty unless the run was stopped, or something unusual is left that no finding has said. */
export function leftAfterRun(report: CheckReport, wasStopped: boolean, trace: string, style: TextStyle): readonly string[] {
  const said = new Set(
    report.findings.flatMap(({ place, related }) => [place, ...related.map((each) => each.place)].map((at) => `${at?.file}:${at?.line}`)),
  );
  const isNew = ({ kind, place, hasHolder }: ReportedLeft): boolean =>
    hasHolder || addsToFindings.has(kind) || !said.has(`${place.file}:${place.line}`);
  const entries = withoutRepeats(report).filter((entry) => (wasStopped || entry.isUnusual) && isNew(entry));
  const shown = entries.length > maxLinesAfterRun ? entries.slice(0, maxLinesAfterRun - 1) : entries;
  return [
    ...shown.flatMap((entry) =>
      wrap(`left: ${printable(lineOf(entry, style))}`, style.width).map((line, at) => (at === 0 ? line : indent + line)),
    ),
    ...moreLines(entries.length - shown.length, style, `: trace-concurrency check ${trace}`),
  ];
}

function lineOf({ message, place }: ReportedLeft, style: TextStyle): string {
  return `${formatLocation(place, style)}: ${message}`;
}
