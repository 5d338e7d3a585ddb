// Finds the item under the pointer in logical time.

import type { Extent } from '../../src/layout/diagram/diagram.ts';
import { lineOfArrow, pixelOf, unfoldedSteps } from '../../src/layout/steps/drawSteps.ts';
import type { ShownStep, StepPicture } from '../../src/layout/steps/stepPicture.ts';
import type { Selection } from '../../src/protocol/selection.ts';
import { rowAt, type Scale } from '../draw/scale.ts';
import { stepFrameOf } from '../draw/swimLanes/paintSteps.ts';
import { distanceToSegment } from '../draw/threads/messagePaths.ts';

function coversPixel(scale: Scale, x: number): (extent: Extent) => boolean {
  const frame = stepFrameOf(scale);
  return ({ fromX, toX }) => pixelOf(fromX, frame) <= x && x <= pixelOf(toX, frame);
}

/** Also in the head above it. Undefined in real time. */
export function stepAt(scale: Scale, x: number, y: number): ShownStep | undefined {
  const row = rowAt(scale, y);
  const inColumn = scale.picture && unfoldedSteps(scale.picture).filter(coversPixel(scale, x));
  return inColumn?.find((step) => step.row === row || step.threadRow === row);
}

export function isOnRepetition(scale: Scale, x: number): boolean {
  return scale.picture?.repetitions.some(coversPixel(scale, x)) ?? false;
}

export function pickInSteps({ arrows, waits }: StepPicture, scale: Scale, x: number, y: number, tolerance: number): Selection | null {
  const row = rowAt(scale, y);
  const step = stepAt(scale, x, y);
  const frame = stepFrameOf(scale);
  const arrow = arrows.find((each) => each.message >= 0 && distanceToSegment(lineOfArrow(each, frame), x, y) < tolerance);
  if (arrow !== undefined && step?.row !== row) return { kind: 'message', index: arrow.message };
  if (step !== undefined) return { kind: 'slice', index: step.slices[0] };
  const wait = waits.filter((each) => each.row === row).find(coversPixel(scale, x));
  return wait === undefined ? null : { kind: 'wait', index: wait.wait };
}
