// The legend below an exported diagram: the names and the signs that its picture has.

import { t } from '../../text/translate.ts';
import type { Diagram, DiagramSlice } from './diagram.ts';
import { legendEntries } from './legendEntries.ts';
import { arrow, drawSample, type Scene, sampleSize } from './legendScenes.ts';
import { cutToWidth, type Shape, type SignedShape, textWidth } from './shapes.ts';

/** Shapes that are moved by `x` and `y`. */
export interface ShapeGroup {
  readonly x: number;
  readonly y: number;
  readonly shapes: readonly Shape[];
}

const sizes = { margin: 10, gap: 14, line: sampleSize.height + 2 };

/** `picture`: the shapes of the diagram. Starts at y = 0. */
export function drawLegend(
  diagram: Diagram,
  slice: DiagramSlice,
  picture: readonly SignedShape[],
  width: number,
): { readonly groups: readonly ShapeGroup[]; readonly height: number } {
  const groups: ShapeGroup[] = [];
  let [x, y] = [sizes.margin, sizes.line / 2];
  for (const [name, scene] of entriesOf(diagram, slice, picture)) {
    const text = cutToWidth(name, width - sampleSize.width - 3 * sizes.margin);
    const length = sampleSize.width + textWidth(text);
    if (x > sizes.margin && x + length > width) [x, y] = [sizes.margin, y + sizes.line];
    const { shapes, middleY } = drawSample(scene);
    groups.push({ x, y: y - middleY, shapes: [...shapes, { kind: 'text', x: sampleSize.width, y: middleY, text, ink: 'foreground' }] });
    x += length + sizes.gap;
  }
  return { groups, height: y + sizes.line };
}

/** The names of the messages stand for the entries of messages and replies. */
function entriesOf({ names }: Diagram, { arrows }: DiagramSlice, picture: readonly SignedShape[]): readonly (readonly [string, Scene])[] {
  const used = [...new Set(arrows.map(({ name }) => names[name]))].sort((a, b) => a.rank - b.rank || Number(a.isReply) - Number(b.isReply));
  const signs = new Set<string | undefined>(picture.map(({ sign }) => sign).filter((sign) => sign !== 'message' && sign !== 'reply'));
  return [
    ...used.map((name) => [name.text || t('without a name'), { ...arrow({}), diagram: { names: [name] } }] as const),
    ...Object.entries(legendEntries).flatMap(([sign, { name, scene }]) => (signs.has(sign) ? [[t(name), scene] as const] : [])),
  ];
}
