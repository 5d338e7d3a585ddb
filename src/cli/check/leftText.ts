// Formats what is left for a terminal: all of it for `check`, and after `run` only what can explain a hang or a finding.

import { isTelling } from '../../analysis/left/left.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, indented, moreLines, type TextStyle, textSection, wrap } from '../terminal/style.ts';
import { type CheckReport, isHang } from './checkReport.ts';
import type { ReportedLeft } from './leftReport.ts';

const maxLinesAfterRun = 5;
/** Many correct programs leave these, such as the unread body of a response. The other kinds are work that never ended. */
const resourceKinds: ReadonlySet<ReportedLeft['kind']> = new Set(['stream', 'child', 'listeners', 'timers', 'handle', 'generator']);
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
    ...countOfWaits(report, style).flatMap((line) => indented(line, style)),
    ...leftNotes.flatMap((note) => indented(note, style).map(style.colors.dim)),
  ];
  const title = waiting === undefined ? 'What is left' : 'What is there now';
  return [...textSection(lines, style, title), ...(overlap === undefined ? [] : ['', ...indented(overlap.message, style)])];
}

/** What no finding has said. Unless a program without a server was stopped, only the telling entries have lines of their own. */
export function leftAfterRun(report: CheckReport, wasStopped: boolean, trace: string, style: TextStyle): readonly string[] {
  const said = linesOfFindings(report);
  const isNew = ({ kind, place, hasHolder }: ReportedLeft): boolean =>
    hasHolder || addsToFindings.has(kind) || !said.has(`${place.file}:${place.line}`);
  // A server is meant to run until it is stopped, with its sockets, pools and timers.
  const hasNotEnded = wasStopped && !report.left.some(({ isServer }) => isServer);
  const canExplain = hasNotEnded || report.memoryGrowth !== undefined || hasUnendedWait(report);
  const isRelated = ({ kind, place }: ReportedLeft): boolean =>
    canExplain || !resourceKinds.has(kind) || said.has(`${place.file}:${place.line}`);
  const entries = withoutRepeats(report).filter((entry) => (hasNotEnded || isTelling(entry)) && isNew(entry) && isRelated(entry));
  const shown = entries.length > maxLinesAfterRun ? entries.slice(0, maxLinesAfterRun - 1) : entries;
  return [
    ...shown.flatMap((entry) =>
      wrap(`left: ${printable(lineOf(entry, style))}`, style.width).map((line, at) => (at === 0 ? line : indent + line)),
    ),
    ...moreLines(entries.length - shown.length, style, `: trace-concurrency check ${trace}`),
  ];
}

function hasUnendedWait(report: CheckReport): boolean {
  return isHang(report) || report.left.some((entry) => (entry.kind === 'wait' || entry.kind === 'call') && isTelling(entry));
}

function linesOfFindings({ findings }: CheckReport): ReadonlySet<string> {
  const places = findings.flatMap(({ place, related }) => [place, ...related.map((each) => each.place)]);
  return new Set(places.map((place) => `${place?.file}:${place?.line}`));
}

/** One line, or none if the findings have named all of the waits. */
function countOfWaits(report: CheckReport, style: TextStyle): readonly string[] {
  const said = linesOfFindings(report);
  const waits = (report.idleWaits ?? []).filter(({ place }) => !said.has(`${place.file}:${place.line}`));
  if (waits.length === 0) return [];
  const count = waits.reduce((sum, wait) => sum + wait.count, 0);
  const places = waits.map(({ place }) => formatLocation(place, style));
  return [`${count === 1 ? '1 call was' : `${count} calls were`} left waiting, which may be intentional: ${places.join(', ')}`];
}

function lineOf({ message, place }: ReportedLeft, style: TextStyle): string {
  return `${formatLocation(place, style)}: ${message}`;
}
