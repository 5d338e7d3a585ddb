// Paints the swim-lanes in logical time, and the numbers of their steps on the axis.

import { type Box, fontSize } from '../../../src/layout/diagram/shapes.ts';
import { grayHue } from '../../../src/layout/hue.ts';
import { drawStepNumbers, drawSteps, type StepFocus, type StepFrame } from '../../../src/layout/steps/drawSteps.ts';
import { foldedNsPerX, type StepPicture } from '../../../src/layout/steps/stepPicture.ts';
import type { Theme } from '../../theme/theme.ts';
import { paintShapes } from '../paintShapes.ts';
import { barHeightOf, barTopOf, type Scale, xOf } from '../scale.ts';
import { setFont, textWidth } from '../text.ts';

export function stepFrameOf(scale: Scale, measure: StepFrame['measure'] = () => 0): StepFrame {
  const { width, height, rows, nsPerPixel } = scale;
  const xPerPixel = nsPerPixel / foldedNsPerX;
  const fromX = -xOf(scale, 0) * xPerPixel;
  const bars = rows.map(({ hue = grayHue }, row) => ({ top: barTopOf(scale, row), height: barHeightOf(scale, row), hue }));
  return { fromX, toX: fromX + width * xPerPixel, width, height, bars, measure };
}

function measuredFrame(ctx: CanvasRenderingContext2D, scale: Scale, theme: Theme): StepFrame {
  setFont(ctx, `${fontSize}px ${theme.font}`);
  return stepFrameOf(scale, (text) => textWidth(ctx, text));
}

/** Returns the boxes of the texts. */
export function paintSteps(
  ctx: CanvasRenderingContext2D,
  picture: StepPicture,
  focus: StepFocus,
  scale: Scale,
  theme: Theme,
): readonly Box[] {
  // The renderer paints a pinned row again, over the rows behind it.
  const shapes = drawSteps(picture, measuredFrame(ctx, { ...scale, stuck: undefined }, theme), focus);
  ctx.save();
  paintShapes(ctx, shapes, theme);
  ctx.restore();
  const texts = shapes.filter((shape) => shape.kind === 'text');
  return texts.map(({ x, y, text }) => ({ x, y: y - fontSize / 2, width: textWidth(ctx, text), height: fontSize }));
}

export function paintStepNumbers(ctx: CanvasRenderingContext2D, picture: StepPicture, scale: Scale, theme: Theme): void {
  paintShapes(ctx, drawStepNumbers(picture, measuredFrame(ctx, scale, theme), scale.height / 2), theme);
}
