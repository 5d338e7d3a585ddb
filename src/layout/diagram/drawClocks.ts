// Writes the clock below each event: a vector as a column whose numbers have the order of the rows, or a Lamport timestamp.

import { t } from '../../text/translate.ts';
import type { Diagram, DiagramSlice, Dot, Order } from './diagram.ts';
import type { LabelRoom } from './labelRoom.ts';
import { clockSizes, type Frame, middleOf, pixelOf, type Shape, type SignedShape, signed, textWidth } from './shapes.ts';

const padding = 3;
const gap = 4;

/** The distance in pixels at which all these events have room for their clocks. */
export function clockSpacing(dots: readonly Dot[]): number {
  return dots.reduce((widest, { clock }) => Math.max(widest, clock === undefined ? 0 : widthOf(clock) + gap), 0);
}

function widthOf(clock: readonly number[]): number {
  return textWidth(String(Math.max(...clock))) + 2 * padding;
}

/** Leaves out a clock that would cover an earlier one, and says so. `top`: where that note stands. */
export function clockShapes(
  room: LabelRoom,
  diagram: Diagram,
  { dots }: DiagramSlice,
  frame: Frame,
  order: Order | null,
  top: number,
  hasHiddenOrder: boolean,
): readonly SignedShape[] {
  const shapes: SignedShape[] = [];
  const freeFrom = new Array<number>(frame.rows).fill(Number.NEGATIVE_INFINITY);
  let isComplete = true;
  for (const { clock, point, row, x: position } of dots) {
    if (clock === undefined) continue;
    const [x, y, width] = [pixelOf(frame, position), middleOf(frame, row) + clockSizes.top, widthOf(clock)];
    const hasRoom = x - width / 2 >= freeFrom[row];
    isComplete &&= hasRoom;
    if (!hasRoom) continue;
    freeFrom[row] = x + width / 2 + 1;
    for (const entry of clock.keys()) room.reserve(x, y + (entry + 0.5) * clockSizes.entry, width);
    const isLamport = clock.length < frame.rows;
    const column = columnShapes(clock, isLamport ? 0 : row, x, y, point === order?.point);
    shapes.push(...(isLamport ? signed('lamport', ...column.filter(({ kind }) => kind !== 'line')) : signed('clock', ...column)));
  }
  const notes = [
    !isComplete && t('Zoom in to see all clocks.'),
    shapes.length > 0 && diagram.hasFolds && t('Clocks also count the collapsed events.'),
    shapes.length > 0 && hasHiddenOrder && t('Hidden messages order some events, which the clocks do not show.'),
  ];
  room.add(notes.filter(Boolean).join(' '), 'accent', [[frame.left, top]]);
  return shapes;
}

/** The entry of its own row is bold. `x`: its middle. */
function columnShapes(clock: readonly number[], own: number, x: number, top: number, isSelected: boolean): readonly Shape[] {
  const [half, bottom] = [widthOf(clock) / 2, top + clock.length * clockSizes.entry + 1];
  const brackets = [-1, 1].map((side): Shape => {
    const [outer, inner] = [x + side * half, x + side * (half - 2)];
    return { kind: 'line', points: [inner, top, outer, top, outer, bottom, inner, bottom], ink: isSelected ? 'accent' : 'dim', width: 0.7 };
  });
  const numbers = clock.map(String).map(
    (text, row): Shape => ({
      kind: 'text',
      x: x - textWidth(text) / 2,
      y: top + 1 + (row + 0.5) * clockSizes.entry,
      text,
      ink: isSelected || row === own ? 'foreground' : 'dim',
      isBold: row === own,
    }),
  );
  // Arrows and cuts pass behind the column.
  const backing: Shape = { kind: 'box', x: x - half, y: top, width: 2 * half, height: bottom - top, ink: 'background', style: 'filled' };
  return [backing, ...numbers, ...brackets];
}
