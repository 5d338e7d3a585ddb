// The picture of the steps as text.

import type { Row } from '../../layout/geometry.ts';
import { queuePath, repetitionAt, type ShownStep, type StepPicture } from '../../layout/steps/stepPicture.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import { formatQuantity } from '../../text/format.ts';
import { type InterleavingRow, interleavingLines } from '../terminal/interleaving.ts';
import type { TextStyle } from '../terminal/style.ts';

/** A pipe has no width. */
const maxWidth = 140;

export function stepTable(lanes: readonly Row[], { steps, repetitions, waits }: StepPicture, style: TextStyle): readonly string[] {
  const threadRows = new Map(steps.map(({ row, threadRow }) => [row, threadRow]));
  const columns = [...threadRows.keys()].sort((a, b) => a - b);
  const hasThreads = new Set(threadRows.values()).size > 1;
  const titles = columns.map((row) => (hasThreads ? `${lanes[threadRows.get(row)!]!.label}: ` : '') + lanes[row]!.label);
  const queueWidth = Math.max(...steps.map((step) => queuePath(step).length));
  const leadOf = (number: string, queue: string): string =>
    `${number.padStart(String(steps.length).length)}  ${queue.padEnd(queueWidth)}  `;
  const rows = steps.flatMap((step, at): InterleavingRow[] => {
    const folded = repetitionAt(repetitions, at);
    if (folded === undefined)
      return [{ lead: leadOf(String(at + 1), queuePath(step)), column: columns.indexOf(step.row), text: cellOf(step) }];
    const text = `… ${formatQuantity(folded.end - folded.first, 'step')} repeat those above; --all shows them`;
    return at === folded.first ? [{ lead: leadOf('', ''), column: -1, text }] : [];
  });
  const unfinished = waits
    .filter(({ isOpen, row }) => isOpen && threadRows.has(row))
    .map(({ row, target, location }) => ({
      lead: leadOf('', ''),
      column: columns.indexOf(row),
      text: `at the end: ${cellOf({ effects: [target], location })}`,
    }));
  return interleavingLines(titles, [...rows, ...unfinished], { ...style, width: Math.min(style.width, maxWidth) });
}

function cellOf({ effects, location }: Pick<ShownStep, 'effects' | 'location'>): string {
  return `${effects.join(', ')} ${location === null ? '' : shortLocation(location)}`.trim() || 'runs';
}
