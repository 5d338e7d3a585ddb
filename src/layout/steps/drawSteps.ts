// Turns the picture of the steps into shapes, from the back to the front.

import { formatCount } from '../../text/format.ts';
import { startOfText } from '../../text/startOfText.ts';
import { t } from '../../text/translate.ts';
import type { Extent } from '../diagram/diagram.ts';
import type { Box, Ink, Shape } from '../diagram/shapes.ts';
import { drawCycle, leftOfCycle } from './drawCycle.ts';
import { openWaitTexts, queueLabel, queuePath, repetitionAt, type StepPicture, stepLabel } from './stepPicture.ts';
import { breakInTwo, lineHeight } from './twoLines.ts';

/** The range from `fromX` to `toX` is drawn from 0 to `width`. */
export interface StepFrame extends Extent {
  readonly width: number;
  readonly height: number;
  /** By row. */
  readonly bars: readonly { readonly top: number; readonly height: number; readonly hue: number }[];
  measure(text: string): number;
}

export interface StepFocus {
  /** The position of the selected step; −1 for none. */
  readonly step: number;
  readonly messages: ReadonlySet<number>;
}

type Part<Name extends 'steps' | 'waits' | 'arrows' | 'heads' | 'repetitions'> = StepPicture[Name][number];
type Text = Extract<Shape, { kind: 'text' }>;

const padding = 3;
const waitHeight = 8;
/** Of an arrow whose other end is unknown. */
const stubLength = 12;

export function drawSteps(picture: StepPicture, frame: StepFrame, focus: StepFocus): readonly Shape[] {
  const isInView = ({ fromX, toX }: Extent): boolean => toX >= frame.fromX && fromX <= frame.toX;
  const steps = unfoldedSteps(picture).filter(isInView);
  const waits = picture.waits.filter(isInView);
  const arrows = picture.arrows.filter(isInView);
  const heads = picture.heads.filter(isInView);
  const selected = picture.steps[focus.step];
  const stepsByRow = Map.groupBy(steps, ({ row }) => row);
  const labels = [...stepsByRow.values()].flatMap((own) => own.flatMap((step, at) => labelStep(step, own[at + 1], frame)));
  const captions = arrows.flatMap((arrow) => captionArrow(arrow, frame));
  const textsByLine = Map.groupBy([...labels, ...captions], ({ y }) => y);
  const textsOn = (row: number): readonly Text[] =>
    [-0.5, 0, 0.5].flatMap((line) => textsByLine.get(middleOf(row, frame) + line * lineHeight) ?? []);
  const cycleLeft = leftOfCycle(picture.cycle, pixelOf(picture.cycleX, frame), pixelOf(picture.width, frame));
  const takenOn = (row: number): readonly Pick<Box, 'x' | 'width'>[] => [
    ...textsOn(row).map(({ x, text }) => ({ x, width: frame.measure(text) + padding })),
    ...(stepsByRow.get(row) ?? []).map((step) => columnOf(step, frame)),
  ];
  const ofWaits = waits
    .map((wait) => withoutRepeatedAwait(wait, stepsByRow.get(wait.row) ?? []))
    .flatMap((wait) => captionWait(wait, takenOn(wait.row), cycleLeft, frame));
  const texts = [...labels, ...captions, ...ofWaits];
  return [
    ...(selected === undefined ? [] : [{ kind: 'box', ...columnOf(selected, frame), ink: 'accent', style: 'tinted' } as const]),
    ...heads.map((head) => underlineHead(head, frame)),
    ...unfoldedSteps(picture).flatMap((step) => drawOnStack(step, frame)),
    ...waits.flatMap((wait) => drawWait(wait, frame)),
    ...texts.map((text) => clearBehind(text, frame)),
    ...picture.repetitions.filter(isInView).flatMap((repetition) => drawRepetition(repetition, frame)),
    ...arrows.flatMap((arrow) => drawArrow(arrow, frame, focus.messages.has(arrow.message))),
    ...steps.flatMap((step) => drawStep(step, picture.markInk, frame)),
    ...heads.flatMap((head, at) => labelHead(head, heads[at + 1], frame)),
    ...texts,
    ...drawCycle(picture.cycle, cycleLeft, (row) => middleOf(row, frame), frame.measure),
  ];
}

/** The numbers of the steps for the axis, as many as have room, and the count of those that end out of view. `y`: their middle. */
export function drawStepNumbers(picture: StepPicture, frame: StepFrame, y: number): readonly Shape[] {
  const isCut = ({ toX }: Extent): boolean => pixelOf(toX, frame) > frame.width + 1;
  const later = picture.steps.filter(isCut).length + picture.omitted;
  const more = later === 0 ? '' : t('{0} more →', formatCount(later));
  const right = frame.width - (later === 0 ? 0 : frame.measure(more) + 4 * padding);
  const shapes: Shape[] = later === 0 ? [] : [{ kind: 'text', x: right + 2 * padding, y, text: more, ink: 'foreground' }];
  let free = 0;
  for (const [at, { fromX, number }] of picture.steps.entries()) {
    const text = String(number);
    const x = pixelOf(fromX, frame) + padding;
    if (x < free || x + frame.measure(text) > right || repetitionAt(picture.repetitions, at) !== undefined) continue;
    shapes.push({ kind: 'text', x, y, text, ink: 'dim' });
    free = x + frame.measure(text) + 2 * padding;
  }
  return shapes;
}

export function unfoldedSteps({ steps, repetitions }: StepPicture): readonly Part<'steps'>[] {
  return steps.filter((_, at) => repetitionAt(repetitions, at) === undefined);
}

export function pixelOf(x: number, { fromX, toX, width }: StepFrame): number {
  return ((x - fromX) / (toX - fromX)) * width;
}

function middleOf(row: number, { bars }: StepFrame): number {
  return bars[row].top + bars[row].height / 2;
}

/** Ends just outside of the frame, because a canvas can't draw huge shapes. */
function columnOf({ fromX, toX }: Extent, frame: StepFrame): Box {
  const x = Math.max(-2, pixelOf(fromX, frame));
  return { x, y: 0, width: Math.max(0, Math.min(frame.width + 2, pixelOf(toX, frame)) - x), height: frame.height };
}

/** The first of the texts that fits, or else the start of the last one; empty if too little of it fits. */
function fitText(texts: readonly string[], room: number, { measure }: StepFrame): string {
  const whole = texts.find((text) => measure(text) <= room);
  if (whole !== undefined) return whole;
  const characters = [...texts.at(-1)!];
  while (characters.length >= 3 && measure(`${characters.join('')}…`) > room) characters.pop();
  const start = startOfText(texts.at(-1)!, characters.join('').length);
  return start.length < 3 ? '' : `${start}…`;
}

function textAt(x: number, y: number, text: string, ink: Ink): Text[] {
  return text === '' ? [] : [{ kind: 'text', x, y, text, ink }];
}

function underlineHead(head: Part<'heads'>, frame: StepFrame): Shape {
  const { x, width } = columnOf(head, frame);
  const y = Math.round(middleOf(head.threadRow, frame)) + 0.5;
  return { kind: 'line', points: [x + 1, y - 6, x + 1, y + 7, x + width - 2, y + 7], ink: 'dim', width: 1 };
}

function labelHead(head: Part<'heads'>, next: Part<'heads'> | undefined, frame: StepFrame): readonly Shape[] {
  const x = Math.max(0, pixelOf(head.fromX, frame)) + padding + 1;
  const end = next?.threadRow === head.threadRow ? pixelOf(next.fromX, frame) : frame.width;
  return textAt(
    x,
    middleOf(head.threadRow, frame) - 1,
    fitText([queuePath(head), queueLabel(head.after ?? head.queue)], end - x, frame),
    'foreground',
  );
}

/** A thin line, from a step that calls a function to where its own call waits or ends. */
function drawOnStack({ row, toX, onStackToX }: Part<'steps'>, frame: StepFrame): readonly Shape[] {
  const { x, width } = columnOf({ fromX: toX, toX: onStackToX }, frame);
  const y = middleOf(row, frame);
  return width > 2 ? [{ kind: 'line', points: [x, y, x + width, y], ink: { hue: frame.bars[row].hue, strength: 'fill' }, width: 2 }] : [];
}

/** So the steps that have an effect stand out. */
function isHollow({ isPlain, isMarked }: Part<'steps'>): boolean {
  return isPlain && !isMarked;
}

function drawStep(step: Part<'steps'>, markInk: Ink, frame: StepFrame): readonly Shape[] {
  const { top, height, hue } = frame.bars[step.row];
  const column = columnOf(step, frame);
  const box = { x: column.x, y: top, width: Math.max(2, column.width), height };
  const bar = { kind: 'box', ...box, ink: { hue, strength: 'fill' }, style: 'filled' } as const;
  const hollow: Shape = { ...bar, x: box.x + 1.5, y: top + 1.5, width: box.width - 3, height: height - 3, ink: 'background' };
  if (!step.isMarked) return isHollow(step) && hollow.width > 0 ? [bar, hollow] : [bar];
  return [{ kind: 'box', x: box.x - 2, y: top - 2, width: box.width + 4, height: height + 4, ink: markInk, style: 'filled' }, bar];
}

/** In a squeezed picture, the words of a step stand behind its bar if there is more room. `next`: on the same row. */
function labelStep(step: Part<'steps'>, next: Part<'steps'> | undefined, frame: StepFrame): readonly Text[] {
  const { x, width } = columnOf(step, frame);
  const y = middleOf(step.row, frame);
  const label = stepLabel(step);
  const roomInside = width - padding;
  const { hue, height } = frame.bars[step.row];
  const inside = (text: string, middle: number): Text[] =>
    textAt(x + (width - frame.measure(text)) / 2, middle, text, isHollow(step) ? 'foreground' : { hue, strength: 'text' });
  const lines = frame.measure(label) > roomInside && height >= 2 * lineHeight ? breakInTwo(label) : [];
  const fittedLines = lines.map((line) => fitText([line], roomInside, frame)).filter((line) => line !== '');
  if (fittedLines.length === 2) return fittedLines.flatMap((line, at) => inside(line, y + (at - 0.5) * lineHeight));
  const roomBehind = (next === undefined ? frame.width : pixelOf(next.fromX, frame)) - x - width - 2 * padding;
  const goesBehind =
    step.effects.length > 0 && frame.measure(label) > roomInside && roomBehind >= Math.min(frame.measure(label), 2 * roomInside);
  if (goesBehind) return textAt(x + width + padding, y, fitText([label], roomBehind, frame), 'foreground');
  // A part of a line's number would be another number.
  const text = fitText(step.effects.length > 0 ? [label] : [label, ''], roomInside, frame);
  return inside(text, y);
}

function drawWait({ row, fromX, readyX, toX }: Part<'waits'>, frame: StepFrame): readonly Shape[] {
  const { hue } = frame.bars[row];
  const bar = { kind: 'box', y: middleOf(row, frame) - waitHeight / 2, height: waitHeight, ink: { hue, strength: 'waiting' } } as const;
  const parts = [
    { ...columnOf({ fromX, toX: readyX }, frame), ...bar, style: 'filled' },
    { ...columnOf({ fromX: readyX, toX }, frame), ...bar, style: 'hatched' },
  ] as const;
  return parts.filter(({ width }) => width > 0);
}

/** After a step that says `awaits`, the wait continues with `load()`. `steps`: those in view on its row. */
function withoutRepeatedAwait(wait: Part<'waits'>, steps: readonly Part<'steps'>[]): Part<'waits'> {
  const before = steps.findLast(({ fromX }) => fromX < wait.fromX);
  const saysAwaits = before !== undefined && stepLabel(before) === t('awaits');
  return saysAwaits ? { ...wait, target: wait.target.replace(/^await /, '') } : wait;
}

/** `others`: the texts and steps on its row, which come first. */
function captionWait(
  wait: Part<'waits'>,
  others: readonly Pick<Box, 'x' | 'width'>[],
  maxRight: number,
  frame: StepFrame,
): readonly Text[] {
  const { target, duration, isOpen } = wait;
  if (!isOpen && duration === '') return [];
  const { x, width } = columnOf({ fromX: wait.fromX, toX: wait.readyX }, frame);
  const ends = others.filter((other) => other.x < x + width - 1).map((other) => other.x + other.width);
  const left = Math.max(x, ...ends);
  const texts = isOpen ? openWaitTexts(wait) : [`${target}  ${duration}`, duration, ''];
  const right = Math.min(x + width, maxRight);
  const text = fitText(texts, right - left - padding, frame);
  return textAt((left + right - frame.measure(text)) / 2, middleOf(wait.row, frame), text, 'dim');
}

/** Interrupts the bar of a wait behind a text. */
function clearBehind({ x, y, text }: Text, frame: StepFrame): Shape {
  const box = { x: x - 2, y: y - waitHeight / 2, width: frame.measure(text) + 4, height: waitHeight };
  return { kind: 'box', ...box, ink: 'background', style: 'filled' };
}

function drawRepetition(repetition: Part<'repetitions'>, frame: StepFrame): readonly Shape[] {
  const column = columnOf(repetition, frame);
  const count = formatCount(repetition.end - repetition.first);
  const text = fitText([t('+{0} similar', count), `+${count}`, ''], column.width, frame);
  const bottom = Math.min(frame.height, middleOf(frame.bars.length - 1, frame) + stubLength);
  return [
    { kind: 'box', ...column, ink: 'background', style: 'filled' },
    { kind: 'box', ...column, y: -1, height: bottom, ink: 'dim', style: 'dashed' },
    ...textAt(column.x + (column.width - frame.measure(text)) / 2, bottom * 0.6, text, 'foreground'),
  ];
}

/** From the edge of one bar to that of the other. */
export function lineOfArrow(
  { fromRow, toRow, fromX, toX }: Part<'arrows'>,
  frame: StepFrame,
): Readonly<Record<'x0' | 'y0' | 'x1' | 'y1', number>> {
  const edgeOf = (row: number, other: number): number => frame.bars[row].top + (other > row ? frame.bars[row].height : 0);
  return {
    x0: pixelOf(fromX, frame),
    y0: fromRow < 0 ? edgeOf(toRow, fromRow) - stubLength : edgeOf(fromRow, toRow),
    x1: pixelOf(toX, frame) + padding,
    y1: toRow < 0 ? edgeOf(fromRow, toRow) - stubLength : edgeOf(toRow, fromRow),
  };
}

function inkOf({ message, fromRow, isFailure }: Part<'arrows'>, { bars }: StepFrame): Ink {
  if (isFailure) return 'alarm';
  return message < 0 || fromRow < 0 ? 'dim' : { hue: bars[fromRow].hue, strength: 'fill' };
}

function drawArrow(arrow: Part<'arrows'>, frame: StepFrame, isSelected: boolean): readonly Shape[] {
  const { x0, y0, x1, y1 } = lineOfArrow(arrow, frame);
  const ink = isSelected ? 'foreground' : inkOf(arrow, frame);
  const angle = Math.atan2(y1 - y0, x1 - x0);
  const barbs = [-0.45, 0.45].flatMap((turn) => [x1 - 7 * Math.cos(angle + turn), y1 - 7 * Math.sin(angle + turn)]);
  return [
    { kind: 'line', points: [x0, y0, x1, y1], ink, width: isSelected ? 2.5 : 1.2, dash: arrow.message < 0 ? 'dashed' : 'solid' },
    { kind: 'polygon', points: [x1, y1, ...barbs], ink },
  ];
}

/** On the lane of its sender, from where the arrow starts. */
function captionArrow(arrow: Part<'arrows'>, frame: StepFrame): readonly Text[] {
  const x = pixelOf(arrow.fromX, frame);
  const text = fitText([arrow.caption], Math.max(pixelOf(arrow.toX, frame) - x, arrow.toX === arrow.fromX ? frame.width - x : 0), frame);
  return textAt(x, middleOf(arrow.fromRow < 0 ? arrow.toRow : arrow.fromRow, frame), text, 'foreground');
}
