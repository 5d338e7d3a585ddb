// Turns a slice of a diagram into shapes, from the back to the front.

import { grayHue } from '../hue.ts';
import type { Diagram, DiagramSlice, Extent, Link, Order, Violation } from './diagram.ts';
import { arrowShapes, dotShapes, isIndirect, linkShapes } from './drawArrows.ts';
import { labelShapes } from './drawLabels.ts';
import { pauseShapes } from './faultMarks.ts';
import { routeBeside } from './passBeside.ts';
import { bottomOf, boxOf, cutInMiddle, type Frame, fontSize, heightOf, margins, middleOf, pixelOf, type SignedShape } from './shapes.ts';

const bandHeight = 18;

export function drawDiagram(diagram: Diagram, slice: DiagramSlice, frame: Frame, order: Order | null): readonly SignedShape[] {
  const isVisible = ({ fromX, toX }: Extent): boolean => toX >= frame.fromX && fromX <= frame.toX;
  const dots = slice.dots.filter(({ x }) => isVisible({ fromX: x, toX: x }));
  const links = slice.links.filter(isVisible);
  const visible = {
    ...slice,
    dots,
    links: links.filter((link) => !isIndirect(link) || ordersSelection(link, order)),
    bands: slice.bands.filter(isVisible),
    folds: slice.folds.filter(isVisible),
    partitions: slice.partitions.filter(isVisible),
  };
  const route = routeBeside(slice.dots, frame);
  const arrows = slice.arrows.filter(isVisible).flatMap((arrow) => arrowShapes(arrow, diagram, frame, order, route));
  return [
    ...backdrop(visible, frame),
    ...(diagram.silence && isVisible(diagram.silence) ? silenceShapes(diagram.silence, frame) : []),
    ...pauseShapes(diagram, frame),
    ...densityShapes(slice, frame),
    ...cutLines(diagram, frame, order),
    ...visible.links.flatMap((link) => linkShapes(link, frame, order, route)),
    ...arrows,
    ...dots.flatMap((dot) => dotShapes(dot, frame, order)),
    ...diagram.violations.filter(({ x, row }) => row >= 0 && isVisible({ fromX: x, toX: x })).map((each) => violationFrame(each, frame)),
    ...labelShapes(diagram, visible, frame, order, links.some(isIndirect)),
    { sign: 'line', kind: 'box', x: 0, y: 0, width: frame.left, height: heightOf(frame), ink: 'background', style: 'filled' },
    ...(diagram.hues ?? []).map((hue, row): SignedShape => {
      const y = middleOf(frame, row);
      return { sign: 'line', kind: 'line', points: [2, y - fontSize, 2, y + fontSize], ink: { hue, strength: 'fill' }, width: 4 };
    }),
    ...diagram.nodes.map(
      (name, row): SignedShape => ({
        kind: 'text',
        x: 10,
        y: middleOf(frame, row),
        text: cutInMiddle(name, (frame.left - 12) / 1.1),
        ink: 'foreground',
        isBold: true,
      }),
    ),
  ];
}

/** Any other indirect arrow would only bring back what is hidden. */
function ordersSelection({ cause, effect, fromRow, toRow }: Link, order: Order | null): boolean {
  return order !== null && (effect <= order.past[toRow] || cause >= order.future[fromRow]);
}

function backdrop({ bands, folds, breaks, partitions }: DiagramSlice, frame: Frame): readonly SignedShape[] {
  const [top, height] = [margins.top - 4, bottomOf(frame) - margins.top + 4];
  const vertical = (x: number): readonly number[] => [pixelOf(frame, x), top, pixelOf(frame, x), top + height];
  return [
    ...partitions.flatMap((each): SignedShape[] => [
      ...each.rows.map(
        (row): SignedShape => ({
          sign: 'partition',
          kind: 'box',
          ...boxOf(frame, each, margins.top + row * frame.rowHeight, frame.rowHeight),
          ink: 'alarm',
          style: 'tinted',
        }),
      ),
      {
        ...(each.rows.length > 0 ? { sign: 'partition', ink: 'alarm' } : { sign: 'healed', ink: 'dim' }),
        kind: 'line',
        points: vertical(each.fromX),
        width: 1.2,
        dash: 'dashed',
      },
    ]),
    ...bands.map((band): SignedShape => {
      const box = boxOf(frame, band, middleOf(frame, band.row) - bandHeight / 2, bandHeight);
      if (band.isDown) return { sign: 'downBand', kind: 'box', ...box, ink: 'dim', style: 'hatched' };
      const isPlain = band.hue === grayHue && band.text === '';
      return {
        sign: isPlain ? 'line' : 'band',
        kind: 'box',
        ...box,
        ink: { hue: band.hue, strength: isPlain ? 'idle' : 'waiting' },
        style: 'filled',
      };
    }),
    ...breaks.map(({ x }): SignedShape => ({ sign: 'silence', kind: 'line', points: vertical(x), ink: 'background', width: 5 })),
    ...folds.flatMap((fold) =>
      (['tinted', 'dashed'] as const).map(
        (style): SignedShape => ({ sign: 'fold', kind: 'box', ...boxOf(frame, fold, top, height), ink: 'dim', style }),
      ),
    ),
  ];
}

function silenceShapes(silence: Extent, frame: Frame): readonly SignedShape[] {
  if (silence.toX === silence.fromX) return [];
  const box = boxOf(frame, silence, margins.top - 4, bottomOf(frame) - margins.top + 4);
  return [{ sign: 'finalSilence', kind: 'box', ...box, ink: 'warning', style: 'tinted' }];
}

function densityShapes({ density, fromX, toX }: DiagramSlice, frame: Frame): readonly SignedShape[] {
  const most = Math.max(1, ...(density ?? []).map((counts) => Math.max(...counts)));
  return (density ?? []).map((counts, row): SignedShape => {
    const y = middleOf(frame, row);
    const upper = counts.flatMap((count, bin) => {
      const rise = count === 0 ? 0 : 1 + 4 * Math.sqrt(count / most);
      return [bin, bin + 1].map((edge) => [pixelOf(frame, fromX + ((toX - fromX) * edge) / counts.length), rise]);
    });
    const points = [...upper.flatMap(([x, rise]) => [x, y - rise]), ...upper.toReversed().flatMap(([x, rise]) => [x, y + rise])];
    return { sign: 'density', kind: 'polygon', points, ink: { hue: 0, strength: 'fill' } };
  });
}

/** Each passes a row just after its last point in the cut. That of a violation is red. */
function cutLines({ violations }: Diagram, frame: Frame, order: Order | null): readonly SignedShape[] {
  const pathOf = (cutX: readonly number[]): readonly number[] =>
    cutX.flatMap((position, row) => {
      const x = Math.max(frame.left + 2, Math.min(frame.width + 50, pixelOf(frame, position) + 11));
      return [x, middleOf(frame, row) - 14, x, middleOf(frame, row) + 14];
    });
  const red = violations
    .filter(({ cutX }) => cutX.some((x) => x >= frame.fromX))
    .map(
      ({ cutX, isOnlyPossible }): SignedShape => ({
        sign: isOnlyPossible ? 'possibleViolation' : 'violation',
        kind: 'line',
        points: pathOf(cutX),
        ink: 'alarm',
        width: 3,
        dash: isOnlyPossible ? 'dashed' : 'solid',
      }),
    );
  if (order === null || violations.some(({ cutX }) => cutX.every((x, row) => x === order.cutX[row]))) return red;
  return [{ sign: 'cut', kind: 'line', points: pathOf(order.cutX), ink: { hue: 0, strength: 'waiting' }, width: 5 }, ...red];
}

function violationFrame({ x: position, row, isOnlyPossible }: Violation, frame: Frame): SignedShape {
  const [x, y] = [pixelOf(frame, position), middleOf(frame, row)];
  return {
    sign: isOnlyPossible ? 'possibleViolation' : 'violation',
    kind: 'line',
    points: [x - 11, y - 11, x + 11, y - 11, x + 11, y + 11, x - 11, y + 11, x - 11, y - 11],
    ink: 'alarm',
    width: 2.5,
  };
}
