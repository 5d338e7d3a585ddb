// Exports the swim-lanes in logical time as SVG, at the scale at which every label fits.

import { cutToWidth, type Shape, textWidth } from '../layout/diagram/shapes.ts';
import type { Row } from '../layout/geometry.ts';
import { drawStepNumbers, drawSteps } from '../layout/steps/drawSteps.ts';
import type { StepPicture } from '../layout/steps/stepPicture.ts';
import { twoLineLane } from '../layout/steps/twoLines.ts';
import { t } from '../text/translate.ts';
import { shapesSvg } from './shapesSvg.ts';

const sizes = { axis: 20, row: twoLineLane.height, bar: twoLineLane.barHeight, indent: 10, maxLabel: 280 };

export function stepsSvg(title: string, rows: readonly Row[], picture: StepPicture): string {
  const labels = rows.map(({ label, level, kind }, at) => {
    const position = { x: sizes.indent * (level + 1), y: (at + 0.5) * sizes.row };
    return {
      kind: 'text',
      ...position,
      text: cutToWidth(label, sizes.maxLabel),
      ink: 'foreground',
      isBold: kind === 'thread',
    } satisfies Shape;
  });
  const left = Math.max(0, ...labels.map(({ x, text }) => x + textWidth(text))) + 2 * sizes.indent;
  const bars = rows.map(({ hue }, at) => ({ top: at * sizes.row + (sizes.row - sizes.bar) / 2, height: sizes.bar, hue }));
  const frame = { fromX: 0, toX: picture.width, width: picture.width, height: rows.length * sizes.row, bars, measure: textWidth };
  const subtitle = `${t('Steps')} · ${t('A solid bar runs, a pale one waits, and a hatched one is ready.')}`;
  return shapesSvg({
    title,
    subtitle,
    width: Math.max(left + frame.width, textWidth(subtitle)) + sizes.indent,
    height: sizes.axis + frame.height + sizes.indent,
    groups: [
      { x: left, y: 0, shapes: drawStepNumbers(picture, frame, sizes.axis / 2) },
      { x: 0, y: sizes.axis, shapes: labels },
      { x: left, y: sizes.axis, shapes: drawSteps(picture, frame, { step: -1, messages: new Set() }) },
    ],
  });
}
