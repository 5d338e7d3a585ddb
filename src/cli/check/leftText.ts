// Formats what is left for a terminal: all of it for `check`, and its most telling lines after `run`.

import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, indented, moreLines, type TextStyle, textSection, wrap } from '../terminal/style.ts';
import type { CheckReport } from './checkReport.ts';
import type { ReportedLeft } from './leftReport.ts';

const maxLinesAfterRun = 5;
/** These can be the cause of a finding at their line. The others would only repeat it. */
const addsToFindings: ReadonlySet<ReportedLeft['kind']> = new Set(['stream', 'child', 'callback', 'refused']);

/** A running program has a section of its own for its long waits, which says less. */
export function leftSection({ left, leftNotes, waiting, overlap }: CheckReport, style: TextStyle): readonly string[] {
  const isListed = ({ kind, place, hasHolder }: ReportedLeft): boolean =>
    kind === 'wait' && !hasHolder && waiting?.some((each) => each.place?.file === place.file && each.place.line === place.line) === true;
  const lines = [
    ...left
      .filter((entry) => !isListed(entry))
      .flatMap((entry) => [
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
export function leftAfterRun({ left, findings }: CheckReport, wasStopped: boolean, trace: string, style: TextStyle): readonly string[] {
  const said = new Set(
    findings.flatMap(({ place, related }) => [place, ...related.map((each) => each.place)].map((at) => `${at?.file}:${at?.line}`)),
  );
  const isNew = ({ kind, place, hasHolder }: ReportedLeft): boolean =>
    hasHolder || addsToFindings.has(kind) || !said.has(`${place.file}:${place.line}`);
  const entries = left.filter((entry) => (wasStopped || entry.isUnusual) && isNew(entry));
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
