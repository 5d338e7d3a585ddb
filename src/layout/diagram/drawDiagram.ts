// Turns a slice of a diagram into shapes, from the back to the front.

import { formatCount, formatDuration, formatInstant } from '../../text/format.ts';
import { t, translateCount } from '../../text/translate.ts';
import { grayHue } from '../hue.ts';
import { timeAxis } from '../timeAxis.ts';
import type { Diagram, DiagramSlice, Extent, Order } from './diagram.ts';
import { arrowShapes, dotShapes } from './drawArrows.ts';
import { LabelRoom } from './labelRoom.ts';
import { type Box, cutToWidth, type Frame, heightOf, margins, middleOf, pixelOf, type Shape, textWidth } from './shapes.ts';

const bandHeight = 18;
/** From the middle of a row to that of a label. */
const labelOffset = 16;
/** A name is repeated on a row after this distance. */
const repeatDistance = 260;

export function drawDiagram(diagram: Diagram, slice: DiagramSlice, frame: Frame, order: Order | null): readonly Shape[] {
  const isVisible = ({ fromX, toX }: Extent): boolean => toX >= frame.fromX && fromX <= frame.toX;
  const dots = slice.dots.filter(({ x }) => isVisible({ fromX: x, toX: x }));
  const visible = {
    ...slice,
    dots,
    bands: slice.bands.filter(isVisible),
    folds: slice.folds.filter(isVisible),
    partitions: slice.partitions.filter(isVisible),
  };
  const arrows = slice.arrows.filter(isVisible).flatMap((arrow) => arrowShapes(arrow, diagram, frame, order));
  return [
    ...backdrop(visible, frame),
    ...densityShapes(slice, frame),
    ...cutLine(frame, order),
    ...arrows,
    ...dots.flatMap((dot) => dotShapes(dot, frame, order)),
    ...labels(diagram, visible, frame, order),
    { kind: 'box', x: 0, y: 0, width: frame.left, height: heightOf(frame), ink: 'background', style: 'filled' },
    ...diagram.nodes.map(
      (name, row): Shape => ({
        kind: 'text',
        x: 10,
        y: middleOf(frame, row),
        text: cutToWidth(name, (frame.left - 12) / 1.1),
        ink: 'foreground',
        isBold: true,
      }),
    ),
  ];
}

/** Ends just outside of the frame, because a canvas can't draw huge shapes. */
function boxOf(frame: Frame, { fromX, toX }: Extent, y: number, height: number): Box {
  const [x, end] = [Math.max(frame.left - 2, pixelOf(frame, fromX)), Math.min(frame.width + 2, pixelOf(frame, toX))];
  return { x, y, width: Math.max(1, end - x), height };
}

function backdrop({ bands, folds, breaks, partitions }: DiagramSlice, frame: Frame): readonly Shape[] {
  const [top, height] = [margins.top - 4, frame.rows * frame.rowHeight + 4];
  const vertical = (x: number): readonly number[] => [pixelOf(frame, x), top, pixelOf(frame, x), top + height];
  return [
    ...partitions.flatMap((each): Shape[] => [
      ...each.rows.map(
        (row): Shape => ({
          kind: 'box',
          ...boxOf(frame, each, margins.top + row * frame.rowHeight, frame.rowHeight),
          ink: 'alarm',
          style: 'tinted',
        }),
      ),
      { kind: 'line', points: vertical(each.fromX), ink: each.rows.length > 0 ? 'alarm' : 'dim', width: 1.2, isDashed: true },
    ]),
    ...bands.map((band): Shape => {
      const box = boxOf(frame, band, middleOf(frame, band.row) - bandHeight / 2, bandHeight);
      if (band.isDown) return { kind: 'box', ...box, ink: 'dim', style: 'hatched' };
      return {
        kind: 'box',
        ...box,
        ink: { hue: band.hue, strength: band.hue === grayHue && band.text === '' ? 'idle' : 'waiting' },
        style: 'filled',
      };
    }),
    ...breaks.map(({ x }): Shape => ({ kind: 'line', points: vertical(x), ink: 'background', width: 5 })),
    ...folds.flatMap((fold) =>
      (['tinted', 'dashed'] as const).map((style): Shape => ({ kind: 'box', ...boxOf(frame, fold, top, height), ink: 'dim', style })),
    ),
  ];
}

function densityShapes({ density, fromX, toX }: DiagramSlice, frame: Frame): readonly Shape[] {
  const most = Math.max(1, ...(density ?? []).map((counts) => Math.max(...counts)));
  return (density ?? []).map((counts, row): Shape => {
    const y = middleOf(frame, row);
    const upper = counts.flatMap((count, bin) => {
      const rise = count === 0 ? 0 : 1 + 4 * Math.sqrt(count / most);
      return [bin, bin + 1].map((edge) => [pixelOf(frame, fromX + ((toX - fromX) * edge) / counts.length), rise]);
    });
    const points = [...upper.flatMap(([x, rise]) => [x, y - rise]), ...upper.toReversed().flatMap(([x, rise]) => [x, y + rise])];
    return { kind: 'polygon', points, ink: { hue: 0, strength: 'fill' } };
  });
}

/** Passes each row just after its last point in the cut. */
function cutLine(frame: Frame, order: Order | null): readonly Shape[] {
  const points = (order?.cutX ?? []).flatMap((position, row) => {
    const x = Math.max(frame.left + 2, Math.min(frame.width + 50, pixelOf(frame, position) + 11));
    return [x, middleOf(frame, row) - 14, x, middleOf(frame, row) + 14];
  });
  return order === null ? [] : [{ kind: 'line', points, ink: { hue: 0, strength: 'waiting' }, width: 5 }];
}

function labels(diagram: Diagram, slice: DiagramSlice, frame: Frame, order: Order | null): readonly Shape[] {
  const room = new LabelRoom(frame);
  const centered = (x: number, text: string): number => pixelOf(frame, x) - textWidth(text) / 2;
  const offsets = [labelOffset, ...(frame.rowHeight >= 70 ? [labelOffset + 12] : [])].flatMap((offset) => [-offset, offset]);
  const around = (x: number, row: number, text: string): [number, number][] =>
    offsets.flatMap((offset) =>
      [centered(x, text), pixelOf(frame, x) - 4, pixelOf(frame, x) - textWidth(text) + 4].map((left): [number, number] => [
        left,
        middleOf(frame, row) + offset,
      ]),
    );
  const selected = slice.dots.find(({ point }) => point === order?.point);
  const clock = order !== null && order.clock.length <= 8 ? `[${order.clock.join(', ')}]` : '';
  if (selected !== undefined) room.add(clock, 'accent', around(selected.x, selected.row, clock), true);
  const [top, bottom] = [margins.top / 2 - 2, margins.top + frame.rows * frame.rowHeight + 9];
  if (slice.density !== null) room.add(t('Too many messages to draw. Zoom in to see them.'), 'foreground', [[frame.left, top]]);
  for (const { fromX, text, rows } of slice.partitions)
    room.add(
      text,
      rows.length > 0 ? 'alarm' : 'dim',
      [top, bottom].map((y) => [Math.max(frame.left, pixelOf(frame, fromX)) + 3, y]),
      true,
    );
  for (const { x, ns } of slice.breaks) room.add(`⋯ ${formatDuration(ns)} ⋯`, 'dim', [[centered(x, `⋯ ${formatDuration(ns)} ⋯`), top]]);
  for (const { fromX, toX, count, lost, text } of slice.folds) {
    const lines = [
      translateCount(count, 'message', 'messages'),
      lost > 0 ? t('{0} not delivered', formatCount(lost)) : cutToWidth(text, 130),
    ];
    for (const [at, line] of lines.entries()) room.add(line, 'dim', [[centered((fromX + toX) / 2, line), bottom + at * 13]]);
  }
  addBandLabels(room, diagram.toX, slice, frame);
  for (const { kind, x, row, text } of slice.dots)
    if (kind === 'mark' || kind === 'up') room.add(text || t('restarted'), 'foreground', around(x, row, text || t('restarted')));
  addNames(room, diagram, slice, frame, around);
  addTimes(room, diagram, slice, frame, top);

  return room.shapes;
}

/** On its band where the points leave room, and otherwise below it. Above, it would be read as that of another row. */
function addBandLabels(room: LabelRoom, endX: number, { bands, dots }: DiagramSlice, frame: Frame): void {
  const byRow = Map.groupBy(dots, ({ row }) => row);
  for (const band of bands) {
    const { x, width } = boxOf(frame, band, 0, 0);
    if (width < 16 || band.text === '') continue;
    const y = middleOf(frame, band.row);
    const inside = (byRow.get(band.row) ?? []).map((dot) => pixelOf(frame, dot.x)).filter((at) => at > x && at < x + width);
    const edges = [x, ...inside, Math.min(x + width, frame.width)];
    const free = edges.find((from, at) => from < x + repeatDistance && edges[at + 1] - from >= textWidth(band.text) + 16);
    // A label that passed the end of its band would stand under another state.
    const isLast = band.toX >= Math.min(frame.toX, endX);
    const text =
      [band.text, band.text.split(' · ')[0]].find((each) => isLast || textWidth(each) <= width + 8) ?? cutToWidth(band.text, width + 8);
    const places: [number, number][] = [[x + 2, y + labelOffset]];
    if (free !== undefined) places.unshift([free + 10, y]);
    room.add(text, band.isDown ? 'alarm' : 'foreground', places, band.hue !== grayHue);
  }
}

/** Rare names come first. */
function addNames(
  room: LabelRoom,
  { names }: Diagram,
  { dots }: DiagramSlice,
  frame: Frame,
  around: (x: number, row: number, text: string) => [number, number][],
): void {
  const lastAt = new Map<number, number>();
  for (const { name, row, x } of dots.filter((dot) => dot.name > 0).sort((a, b) => names[a.name].count - names[b.name].count)) {
    const [key, { text, hue }] = [name * frame.rows + row, names[name]];
    if (pixelOf(frame, x) - (lastAt.get(key) ?? Number.NEGATIVE_INFINITY) < repeatDistance) continue;
    if (room.add(text, hue === grayHue ? 'dim' : { hue, strength: 'fill' }, around(x, row, text))) lastAt.set(key, pixelOf(frame, x));
  }
}

/** In logical time, those of some points. */
function addTimes(room: LabelRoom, { axis }: Diagram, { dots }: DiagramSlice, frame: Frame, y: number): void {
  if (axis === 'real') {
    for (const { at, label } of timeAxis(frame.fromX, frame.toX, (frame.width - frame.left) / 110).ticks)
      if (at >= 0) room.add(label, 'dim', [[pixelOf(frame, at), y]]);
    return;
  }
  let [nextX, lastNs] = [Number.NEGATIVE_INFINITY, -1];
  for (const { x, timeNs } of dots) {
    if (pixelOf(frame, x) < nextX || timeNs <= lastNs || !room.add(formatInstant(timeNs), 'dim', [[pixelOf(frame, x) - 4, y]])) continue;
    [nextX, lastNs] = [pixelOf(frame, x) + 150, timeNs];
  }
}
