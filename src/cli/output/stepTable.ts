// The picture of the steps as text.

import type { Row } from '../../layout/geometry.ts';
import { queuePath, repetitionAt, type StepPicture } from '../../layout/steps/stepPicture.ts';
import { type SourceLocation, shortLocation } from '../../model/trace/sourceLocation.ts';
import { formatQuantity } from '../../text/format.ts';
import { type InterleavingRow, interleavingLines } from '../terminal/interleaving.ts';
import { printable } from '../terminal/printable.ts';
import type { TextStyle } from '../terminal/style.ts';

/** A pipe has no width. */
const maxWidth = 140;

export function stepTable(lanes: readonly Row[], { steps, repetitions, waits }: StepPicture, style: TextStyle): readonly string[] {
  const threadRows = new Map(steps.map(({ row, threadRow }) => [row, threadRow]));
  const columns = [...threadRows.keys()].sort((a, b) => a - b);
  const hasThreads = new Set(threadRows.values()).size > 1;
  const onThread = (row: number, name: string): string => (hasThreads ? `${lanes[threadRows.get(row)!]!.label}: ${name}` : name);
  const titles = numberEqualTitles(columns.map((row) => onThread(row, lanes[row]!.label)));
  const openWaits = waits.filter(({ isOpen, row }) => isOpen && threadRows.has(row));
  const queueWidth = Math.max(...steps.map((step) => queuePath(step).length));
  const placeWidth = Math.max(...[...steps, ...openWaits].map(({ location }) => placeOf(location).length));
  const leadOf = (number: string, queue: string, location: SourceLocation | null): string =>
    `${number.padStart(String(steps.length).length)}  ${queue.padEnd(queueWidth)}  ${placeOf(location).padEnd(placeWidth)}  `;
  const cellOf = (row: number, name: string, text: string): Omit<InterleavingRow, 'lead'> => ({
    column: columns.indexOf(row),
    call: onThread(row, name),
    text,
  });
  const rows = steps.flatMap((step, at): InterleavingRow[] => {
    const { row, name, effects, location } = step;
    const folded = repetitionAt(repetitions, at);
    if (folded === undefined)
      return [{ lead: leadOf(String(at + 1), queuePath(step), location), ...cellOf(row, name, effects.join(', ') || 'runs') }];
    const text = `… ${formatQuantity(folded.end - folded.first, 'step')} repeat those above; --all shows them`;
    return at === folded.first ? [{ lead: leadOf('', '', null), column: -1, call: '', text }] : [];
  });
  const unfinished = openWaits.map(({ row, name, target, location }) => ({
    lead: leadOf('', '', location),
    ...cellOf(row, name, `at the end: ${target}`),
  }));
  return interleavingLines(titles, [...rows, ...unfinished], { ...style, width: Math.min(style.width, maxWidth) });
}

function placeOf(location: SourceLocation | null): string {
  return location === null ? '' : printable(shortLocation(location));
}

function numberEqualTitles(titles: readonly string[]): readonly string[] {
  return titles.map((title, at) => {
    const isUnique = titles.indexOf(title) === titles.lastIndexOf(title);
    return isUnique ? title : `${title} (lane ${titles.slice(0, at + 1).filter((other) => other === title).length})`;
  });
}
