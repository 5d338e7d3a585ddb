// The labels of a diagram, in the order in which they get room.

import { shortLocation } from '../../model/trace/sourceLocation.ts';
import { formatCount, formatDuration, formatInstant } from '../../text/format.ts';
import { t, translateCount } from '../../text/translate.ts';
import { grayHue } from '../hue.ts';
import { timeAxis } from '../timeAxis.ts';
import { findBroadcasts } from './broadcasts.ts';
import type { Diagram, DiagramSlice, Dot, Order } from './diagram.ts';
import { pathOfArrow } from './drawArrows.ts';
import { clockShapes } from './drawClocks.ts';
import { addFaultLabels } from './faultMarks.ts';
import { LabelRoom } from './labelRoom.ts';
import { bottomOf, boxOf, cutToWidth, type Frame, margins, middleOf, pixelOf, type SignedShape, textWidth } from './shapes.ts';

/** From the middle of a row to that of a label. */
const labelOffset = 16;
/** A frequent name is repeated on a row after this distance. */
const repeatDistance = 260;
/** A rarer name is repeated wherever it has room. */
const maxRareCount = 30;
/** A band of such a width has its whole label centered below it. */
const minShortBand = 6;
const maxShortBand = 40;
const maxEarlyMarkLength = 24;
/** Below more rows, a label may be scrolled out of view. */
const maxRowsInView = 10;
const widestFontScale = 1.1;

/** `hasHiddenOrder`: whether the range has an indirect arrow, drawn or not. */
export function labelShapes(
  diagram: Diagram,
  slice: DiagramSlice,
  frame: Frame,
  order: Order | null,
  hasHiddenOrder: boolean,
): readonly SignedShape[] {
  const room = new LabelRoom(frame);
  const [top, bottom] = [margins.top / 2 - 2, bottomOf(frame) + 9];
  const clocks = frame.clockLength ? clockShapes(room, diagram, slice, frame, order, top, hasHiddenOrder) : [];
  const centered = (x: number, text: string): number => pixelOf(frame, x) - textWidth(text) / 2;
  const offsets = [labelOffset, ...(frame.rowHeight >= 70 ? [labelOffset + 12] : [])].flatMap((offset) => [-offset, offset]);
  const around = (x: number, row: number, text: string): [number, number][] =>
    offsets.flatMap((offset) =>
      [centered(x, text), pixelOf(frame, x) - 4, pixelOf(frame, x) - textWidth(text) + 4].map((left): [number, number] => [
        left,
        middleOf(frame, row) + offset,
      ]),
    );
  for (const { x, row, text } of diagram.violations.filter((each) => each.row >= 0 && each.x >= frame.fromX && each.x <= frame.toX))
    room.add(
      text,
      'alarm',
      around(x, row, text).map(([left, y]) => [left, y + 4 * Math.sign(y - middleOf(frame, row))]),
      true,
    );
  for (const arrow of slice.arrows.filter(({ isLost, isInDoubt }) => isLost || isInDoubt)) {
    const [x, y] = pathOfArrow(arrow, frame).slice(-2);
    room.reserve(x, y);
  }
  addFaultLabels(room, diagram, frame);
  const selected = slice.dots.find(({ point }) => point === order?.point);
  const clock = order === null ? '' : clockText(order);
  // At a violation, the state matters more than the clock.
  if (selected !== undefined && !diagram.violations.some(({ x, row }) => x === selected.x && row === selected.row))
    room.add(clock, 'accent', around(selected.x, selected.row, clock), true);
  if (slice.density !== null) room.add(t('Too many messages to draw. Zoom in to see them.'), 'foreground', [[frame.left, top]]);
  for (const { fromX, text, rows } of slice.partitions)
    room.add(
      text,
      rows.length > 0 ? 'alarm' : 'dim',
      [top, bottom].map((y) => [Math.max(frame.left, pixelOf(frame, fromX)) + 3, y]),
      true,
    );
  for (const { fromX, toX, count } of frame.rows > maxRowsInView ? slice.folds : []) {
    const text = translateCount(count, 'message', 'messages');
    room.add(text, 'dim', [[centered((fromX + toX) / 2, text), top]]);
  }
  addSilenceLabels(room, diagram, frame, top);
  for (const { x, ns } of slice.breaks) room.add(`⋯ ${formatDuration(ns)} ⋯`, 'dim', [[centered(x, `⋯ ${formatDuration(ns)} ⋯`), top]]);
  for (const { fromX, toX, count, lost, text, rounds } of slice.folds) {
    const messages = translateCount(count, 'message', 'messages');
    const lines = [
      rounds === undefined ? messages : t('{0} in {1} equal rounds', messages, formatCount(rounds)),
      lost > 0 ? t('{0} not delivered', formatCount(lost)) : cutToWidth(text, rounds === undefined ? 130 : 180),
    ];
    for (const [at, line] of lines.entries()) room.add(line, 'dim', [[centered((fromX + toX) / 2, line), bottom + at * 13]]);
  }
  addBandLabels(room, diagram.toX, slice, frame);
  const marks = slice.dots.filter(({ kind }) => kind === 'mark' || kind === 'up');
  const addMark = ({ x, row, text }: Dot): unknown =>
    room.add(text || t('restarted'), 'foreground', around(x, row, text || t('restarted')));
  // A long line of output must not take the room of the names.
  for (const mark of marks) if (mark.text.length <= maxEarlyMarkLength) addMark(mark);
  addNames(room, diagram, slice, frame, around);
  for (const mark of marks)
    if (mark.text.length > maxEarlyMarkLength) addMark(mark) || addMark({ ...mark, text: `${mark.text.slice(0, maxEarlyMarkLength)}…` });
  for (const { kind, x, row, text } of slice.dots) if (kind === 'end' || kind === 'exit') room.add(text, 'dim', around(x, row, text));
  addLinkLabels(room, slice, frame);
  explainDoubt(room, slice, frame);
  addTimes(room, diagram, slice, frame, top);
  return [...clocks, ...room.shapes];
}

function clockText({ clock, lamport }: Order): string {
  if (lamport !== undefined) return String(lamport);
  return clock.length <= 8 ? `[${clock.join(', ')}]` : '';
}

function addSilenceLabels(room: LabelRoom, { silence }: Diagram, frame: Frame, top: number): void {
  if (silence === undefined || silence.toX <= Math.max(silence.fromX, frame.fromX)) return;
  const left = pixelOf(frame, silence.fromX) + 6;
  room.add(t('no message for {0}', formatDuration(silence.ns)), 'foreground', [[left, top]], true);
  for (const { row, isBlocked, location } of silence.waits) {
    const text = isBlocked ? t('blocked in a call') : location === null ? t('idle') : t('waits at {0}', shortLocation(location));
    room.add(text, location === null && !isBlocked ? 'dim' : 'foreground', [[left, middleOf(frame, row) - labelOffset]]);
  }
}

/** On its band where the points leave room, and otherwise below it. Above, it would be read as that of another row, unless clocks lie between. */
function addBandLabels(room: LabelRoom, endX: number, { bands, dots, arrows }: DiagramSlice, frame: Frame): void {
  // An arrow that was refused, or that ends in a fold, has no dot.
  const tips = arrows.flatMap((arrow) => (arrow.isInDoubt || (arrow.isLost && !arrow.isRefused) ? [] : { row: arrow.toRow, x: arrow.toX }));
  const byRow = Map.groupBy(
    [...dots, ...tips].sort((a, b) => a.x - b.x),
    ({ row }) => row,
  );
  // Crashes come first, and then the unusual states.
  for (const band of bands.toSorted(
    (a, b) => Number(b.isDown) - Number(a.isDown) || Number(a.hue === grayHue) - Number(b.hue === grayHue),
  )) {
    const { x, width } = boxOf(frame, band, 0, 0);
    const y = middleOf(frame, band.row);
    // The color of a short band shows to which state a wider label belongs.
    const isShort = band.hue !== grayHue && width >= minShortBand && width < maxShortBand && band.toX < Math.min(frame.toX, endX);
    const value = band.text.split(' · ')[0];
    if (isShort && room.add(value, 'foreground', [[x + (width - textWidth(value)) / 2, y + labelOffset]], true)) continue;
    if ((width < 16 && !band.isDown) || band.text === '') continue;
    const inside = (byRow.get(band.row) ?? []).map((dot) => pixelOf(frame, dot.x)).filter((at) => at > x && at < x + width);
    const edges = [x, ...inside, Math.min(x + width, frame.width)];
    const free = edges.find((from, at) => from < x + repeatDistance && edges[at + 1] - from >= textWidth(band.text) + 16);
    // A label that passed the end of its band would stand under another state. The reason of a crash has a color of its own.
    const mayOverhang = band.isDown || band.toX >= Math.min(frame.toX, endX);
    const text =
      [band.text, band.text.split(' · ')[0]].find((each) => mayOverhang || textWidth(each) <= width + 8) ??
      cutToWidth(band.text, width + 8);
    const places: [number, number][] = [[x + 2, y + labelOffset]];
    if (frame.clockLength) places.push([x + 2, y - labelOffset]);
    if (band.toX >= endX && band.hue !== grayHue) places.push([x + width + 6, y]);
    // Text is hard to read on hatching.
    if (free !== undefined) places.splice(band.isDown ? 1 : 0, 0, [free + 10, y]);
    [text, text.split(' · ')[0]].some((each) => room.add(each, band.isDown ? 'alarm' : 'foreground', places, band.hue !== grayHue));
  }
}

/** Beside one of the question marks. */
function explainDoubt(room: LabelRoom, { arrows }: DiagramSlice, frame: Frame): void {
  const text = t('arrival not recorded');
  const places = arrows.flatMap((arrow): [number, number][] => {
    if (!arrow.isInDoubt) return [];
    const [x, y] = pathOfArrow(arrow, frame).slice(-2);
    return [
      [x + 10, y],
      [x - 10 - textWidth(text), y],
    ];
  });
  const belowRows = places.map(([x]): [number, number] => [x, bottomOf(frame) + 9]);
  if (!room.add(text, 'dim', places)) room.add(`? ${text}`, 'dim', belowRows);
}

/** Halfway to the next row. An end has its label at its point. */
function addLinkLabels(room: LabelRoom, { links }: DiagramSlice, frame: Frame): void {
  for (const { kind, fromX, toX, fromRow, toRow } of links.filter((link) => link.kind !== 'end')) {
    const part = 1 / (2 * Math.max(1, Math.abs(toRow - fromRow)));
    const place = [pixelOf(frame, fromX + (toX - fromX) * part) + 5, middleOf(frame, fromRow + (toRow - fromRow) * part)] as const;
    room.add(kind === 'start' ? t('start') : kind === 'connect' ? 'connect' : t('indirect'), kind === 'start' ? 'dim' : 'accent', [place]);
  }
}

/** Rare names come first. A broadcast has one label, at the first of its sends that has room. */
function addNames(
  room: LabelRoom,
  diagram: Diagram,
  slice: DiagramSlice,
  frame: Frame,
  around: (x: number, row: number, text: string) => [number, number][],
): void {
  const [{ names }, { dots, arrows }] = [diagram, slice];
  const lastAt = new Map<number, number>();
  const broadcasts = findBroadcasts(diagram, slice);
  const labeled = new Set<number>();
  // A sender that was not traced has no dots. If it has no row either, or if the send is out of view, the name stands at the receiver.
  const tails = arrows.flatMap(({ send, name, fromRow, toRow, fromX, toX, values }) => {
    const entersView = send >= 0 && fromX < frame.fromX && toRow >= 0 && toX <= frame.toX;
    if ((send >= 0 && !entersView) || toX < frame.fromX) return [];
    const place = fromRow < 0 || entersView ? { row: toRow, x: toX } : { row: fromRow, x: Math.max(fromX, frame.fromX) };
    return { ...place, point: -1, name, values };
  });
  for (const { point, name, row, x, values } of [...dots, ...tails]
    .filter((dot) => dot.name > 0)
    .sort((a, b) => names[a.name].count - names[b.name].count)) {
    const [key, { label, hue }] = [name * frame.rows + row, names[name]];
    const text = label + values;
    const broadcast = broadcasts.get(point);
    if (broadcast !== undefined && labeled.has(broadcast)) continue;
    if (names[name].count > maxRareCount && pixelOf(frame, x) - (lastAt.get(key) ?? Number.NEGATIVE_INFINITY) < repeatDistance) continue;
    if (!room.add(text, hue === grayHue ? 'dim' : { hue, strength: 'fill' }, around(x, row, text))) continue;
    lastAt.set(key, pixelOf(frame, x));
    if (broadcast !== undefined) labeled.add(broadcast);
  }
}

/** In logical time, those of some points. */
function addTimes(room: LabelRoom, { axis }: Diagram, { dots }: DiagramSlice, frame: Frame, y: number): void {
  // The width is only an estimate, and the edge must not cut a time.
  const addTime = (label: string, left: number): boolean =>
    left + widestFontScale * textWidth(label) <= frame.width && room.add(label, 'dim', [[left, y]]);
  if (axis === 'real') {
    for (const { at, label } of timeAxis(frame.fromX, frame.toX, (frame.width - frame.left) / 110).ticks)
      if (at >= 0) addTime(label, pixelOf(frame, at));
    return;
  }
  let [nextX, lastNs] = [Number.NEGATIVE_INFINITY, -1];
  for (const { x, timeNs } of dots) {
    if (pixelOf(frame, x) < nextX || timeNs <= lastNs || !addTime(formatInstant(timeNs), pixelOf(frame, x) - 4)) continue;
    [nextX, lastNs] = [pixelOf(frame, x) + 150, timeNs];
  }
}
