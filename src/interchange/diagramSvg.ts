// Exports a part of the space-time diagram as SVG, with a legend.

import { type Diagram, type DiagramSlice, findMore, type Order } from '../layout/diagram/diagram.ts';
import { drawDiagram } from '../layout/diagram/drawDiagram.ts';
import { drawLegend } from '../layout/diagram/drawLegend.ts';
import { type Frame, heightOf } from '../layout/diagram/shapes.ts';
import { formatInstant } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { shapesSvg } from './shapesSvg.ts';

/** `title`: that of the run. */
export function diagramSvg(title: string, diagram: Diagram, slice: DiagramSlice, frame: Frame, order: Order | null): string {
  const picture = drawDiagram(diagram, slice, frame, order);
  const legend = drawLegend(diagram, slice, picture, frame.width);
  const doubts = slice.arrows.some(({ isPresumed }) => isPresumed)
    ? [t('The arrows between instances are presumed from their calls.')]
    : [];
  const subtitle = [describePart(diagram, slice), ...doubts].join(' · ');
  const groups = [{ x: 0, y: 0, shapes: picture }, ...legend.groups.map((group) => ({ ...group, y: heightOf(frame) + group.y }))];
  return shapesSvg({ title, subtitle, groups, width: frame.width, height: heightOf(frame) + legend.height });
}

/** A reader of the picture alone must see that it is a part. */
function describePart(diagram: Diagram, { fromX, toX, dots }: DiagramSlice): string {
  const axis = diagram.axis === 'real' ? t('Time') : t('Steps');
  const { hasEarlier, hasLater } = findMore(diagram, { fromX, toX });
  if (!(hasEarlier || hasLater) || dots.length === 0) return axis;
  const times = Float64Array.from(dots, ({ timeNs }) => timeNs).sort();
  return `${axis} · ${t('A part of the run, from {0} to {1}', formatInstant(times[0]), formatInstant(times.at(-1)!))}`;
}
