// Draws the cycle of a deadlock behind the ends of its lanes.
//
//     dine #1   ── still waiting ──  for dine #2   ╮  ◄╮
//     dine #2   ── still waiting ──  for dine #3  ◄╯╮  │
//     dine #3   ── still waiting ──  for dine #1   ◄╯ ─╯

import { type Shape, textWidth } from '../diagram/shapes.ts';
import type { CycleLink } from './stepPicture.ts';

const gap = 6;
/** Of an arc to the next lane, and of one that passes other lanes. */
const bulges = { near: 12, far: 34 };
const arcPoints = 16;
/** The arc that leaves a lane is this far from the one that arrives. */
const spread = 3;

/** 0 without a cycle. */
export function widthOfCycle(cycle: readonly CycleLink[]): number {
  return cycle.length === 0 ? 0 : Math.max(...cycle.map(({ text }) => textWidth(text))) + 3 * gap + bulges.far;
}

/** In pixels. `right`: the end of the picture. The cycle is never squeezed, so in a narrow view it covers the ends of the waits. */
export function leftOfCycle(cycle: readonly CycleLink[], cycleX: number, right: number): number {
  return cycle.length === 0 ? Infinity : Math.min(cycleX, right - widthOfCycle(cycle));
}

export function drawCycle(
  cycle: readonly CycleLink[],
  left: number,
  middleOf: (row: number) => number,
  measure: (text: string) => number,
): readonly Shape[] {
  const textsWidth = Math.max(0, ...cycle.map(({ text }) => measure(text)));
  const textX = left + gap;
  const arcX = textX + textsWidth + gap;
  const covers = cycle.map(({ fromRow }): Shape => {
    const box = { x: left, y: middleOf(fromRow) - gap, width: widthOfCycle(cycle), height: 2 * gap };
    return { kind: 'box', ...box, ink: 'background', style: 'filled' };
  });
  const links = cycle.flatMap(({ fromRow, toRow, text }): Shape[] => {
    const y = middleOf(fromRow);
    const direction = toRow < fromRow ? -1 : 1;
    const bulge = toRow === fromRow + 1 ? bulges.near : bulges.far;
    const offset = bulge === bulges.near ? spread : -spread;
    return [
      { kind: 'text', x: textX, y, text, ink: 'alarm' },
      ...drawArc(arcX, y + direction * offset, middleOf(toRow) - direction * offset, bulge),
    ];
  });
  return [...covers, ...links];
}

/** Half an ellipse, whose head points to the left. */
function drawArc(x: number, fromY: number, toY: number, bulge: number): readonly Shape[] {
  const points = Array.from({ length: arcPoints + 1 }, (_, at) => {
    const angle = (Math.PI * at) / arcPoints;
    return [x + gap + (bulge - gap) * Math.sin(angle), fromY + ((toY - fromY) * (1 - Math.cos(angle))) / 2];
  });
  return [
    { kind: 'line', points: [x, fromY, ...points.flat()], ink: 'alarm', width: 1.4 },
    { kind: 'polygon', points: [x - 1, toY, x + gap, toY - 3.5, x + gap, toY + 3.5], ink: 'alarm' },
  ];
}
