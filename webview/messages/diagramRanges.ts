// The visible range of a diagram: where it opens, and how far it can move.

import type { Diagram, Extent } from '../../src/layout/diagram/diagram.ts';

/** How far the columns shrink or grow to show a whole run. One with folds is not small, and the labels of its news need their room. */
const scales = { narrower: 2.6, withFolds: 1.6, wider: 1.6 };

/** `span`: the width of the view at the usual zoom. Null if the run is too long for it. */
export function rangeOfWhole(diagram: Diagram, span: number): Extent | null {
  const { toX } = diagram;
  if (!canShrinkTo(diagram, toX, span)) return null;
  // The last states need room for their labels.
  return { fromX: -0.5, toX: Math.max(span / scales.wider, toX * 1.04 + 2) };
}

function canShrinkTo({ axis, hasFolds }: Diagram, needed: number, span: number): boolean {
  return axis === 'logical' && needed <= span * (hasFolds ? scales.withFolds : scales.narrower);
}

/** A small run as a whole. Otherwise a violation or failure with what led to it, or the first news with what followed. */
export function openingRange(diagram: Diagram, span: number): Extent {
  const { violations } = diagram;
  const violation = violations.find(({ isOnlyPossible }) => !isOnlyPossible) ?? violations.at(0);
  const part = violation === undefined ? rangeOfNews(diagram, span) : rangeAround(violation.x, span, 0.75);
  return rangeOfWhole(diagram, span) ?? part;
}

/** The columns shrink if that brings the start of the run or the outcome of a fault into view, with room for its label. */
function rangeOfNews(diagram: Diagram, span: number): Extent {
  const { startX, outcomeX = startX, fromX } = diagram;
  const neededFromStart = (outcomeX - fromX) / 0.75;
  if (canShrinkTo(diagram, neededFromStart, span)) return rangeAround(fromX, Math.max(span, neededFromStart), 0);

  const needed = (outcomeX - startX) / 0.65;
  if (needed > span && needed <= span * scales.narrower) return rangeAround(startX, needed, 0.15);
  return rangeAround(startX, span, startX === fromX ? 0 : 0.22);
}

export function rangeAround(x: number, span: number, fraction: number): Extent {
  return { fromX: x - span * fraction, toX: x + span * (1 - fraction) };
}

export function clamp({ fromX, toX }: Extent, whole: Extent): Extent {
  const span = toX - fromX;
  const last = span * 0.97 >= whole.toX - whole.fromX ? Number.NEGATIVE_INFINITY : whole.toX - span * 0.9;
  return rangeAround(Math.max(whole.fromX - span * 0.03, Math.min(fromX, last)), span, 0);
}
