// Computes the vector clocks of a diagram as a student would: from its dots and its arrows alone.

import { pastOf } from '../../src/analysis/nodes/cuts.ts';
import type { Arrangement } from '../../src/layout/diagram/arrange.ts';
import { clockLengthOf, type Dot } from '../../src/layout/diagram/diagram.ts';
import { drawDiagram } from '../../src/layout/diagram/drawDiagram.ts';
import { orderOf } from '../../src/layout/diagram/orderOf.ts';
import { middleOf, pixelOf, type SignedShape, textWidth } from '../../src/layout/diagram/shapes.ts';
import { sliceDiagram } from '../../src/layout/diagram/sliceDiagram.ts';

const arrowSigns: readonly unknown[] = ['message', 'reply', 'life'];
const placeOf = (x: number, y: number) => `${Math.round(x)} ${Math.round(y)}`;
/** A change of state counts if a clock stands below it. */
const isCounted = ({ kind, clock }: Dot) => ['send', 'receive', 'mark'].includes(kind) || (kind === 'state' && clock !== undefined);

/** The whole diagram, which must be in logical time. */
export function pictureOf(arrangement: Arrangement) {
  const { diagram } = arrangement;
  const range = { fromX: -5, toX: diagram.toX + 5 };
  const [rows, width] = [diagram.nodes.length, (range.toX + 5) * 100];
  const frame = { ...range, left: 0, width, rowHeight: 1000, rows, clockLength: clockLengthOf(arrangement.options, rows) };
  const slice = sliceDiagram(arrangement, range, 1e6);
  return { slice, frame, shapes: drawDiagram(diagram, slice, frame, null) };
}

/** The events whose written or selected clock differs. The diagram must show clocks, and have no folds. */
export function wrongClocks(arrangement: Arrangement): readonly string[] {
  const { slice, frame, shapes } = pictureOf(arrangement);
  const placeOfDot = ({ x, row }: Dot) => placeOf(pixelOf(frame, x), middleOf(frame, row));
  const lines = shapes.flatMap((shape) => (shape.kind === 'line' && arrowSigns.includes(shape.sign) ? [shape.points] : []));
  const arrowsTo = Map.groupBy(lines, (points) => placeOf(points.at(-2)!, points.at(-1)!));
  const [dotAt, byRow] = [new Map(slice.dots.map((dot) => [placeOfDot(dot), dot])), Map.groupBy(slice.dots, ({ row }) => row)];
  const clocks = new Map<Dot, readonly number[]>();
  const clockOf = (dot: Dot): readonly number[] => {
    if (clocks.has(dot)) return clocks.get(dot)!;
    const own = byRow.get(dot.row)!;
    const senders = (arrowsTo.get(placeOfDot(dot)) ?? []).map(([x, y]) => dotAt.get(placeOf(x, y)));
    const known = [own[own.indexOf(dot) - 1], ...senders].flatMap((other) => (other === undefined ? [] : [clockOf(other)]));
    const clock = arrangement.nodes.map(
      (_, row) => Math.max(0, ...known.map((each) => each[row])) + Number(row === dot.row && isCounted(dot)),
    );
    return clocks.set(dot, clock).get(dot)!;
  };
  const written = readClocks(shapes);
  return slice.dots.flatMap((dot) => {
    const selected = orderOf(arrangement, dot.point, pastOf(arrangement.graph, [dot.point])).clock;
    const found = [selected, ...(isCounted(dot) ? [written.get(placeOf(pixelOf(frame, dot.x), dot.row))] : [])].map(String);
    return found.every((clock) => clock === String(clockOf(dot)))
      ? []
      : `${dot.kind} ${dot.point}: ${found.join(' and ')}, not ${clockOf(dot)}`;
  });
}

/** By the middle of a column, and its row. */
function readClocks(shapes: readonly SignedShape[]): ReadonlyMap<string, readonly string[]> {
  const numbers = shapes.flatMap((shape) => (shape.kind === 'text' && shape.sign === 'clock' ? shape : []));
  const columns = Map.groupBy(numbers, ({ x, y, text }) => placeOf(x + textWidth(text) / 2, Math.floor(y / 1000)));
  return new Map([...columns].map(([place, column]) => [place, column.map(({ text }) => text)]));
}
