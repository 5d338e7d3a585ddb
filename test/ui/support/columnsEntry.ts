// Entry point of a script that draws columns on canvases of its own, and reports the drawing calls and the pixels.

import { hueCount } from '../../../src/layout/hue.ts';
import { drawStrips } from '../../../webview/draw/drawSlices.ts';
import { type ColumnLayer, fillColumns } from '../../../webview/draw/fillColumns.ts';
import { textureOf } from '../../../webview/draw/hatch.ts';
import { drawThreadColumns } from '../../../webview/draw/threads/drawThreadStrips.ts';
import { emptyTile, sampleWidth, shortSlices, states, strip } from '../../../webview/panels/legend/sampleTiles.ts';
import type { Theme } from '../../../webview/theme/theme.ts';

const [width, height] = [400, 20];

function createContext(ratio: number): CanvasRenderingContext2D {
  const ctx = Object.assign(document.createElement('canvas'), { width: width * ratio, height: height * ratio }).getContext('2d')!;
  ctx.scale(ratio, ratio);
  ctx.fillStyle = 'gray';
  ctx.fillRect(0, 0, width, height);
  return ctx;
}

function logCalls(ctx: CanvasRenderingContext2D): readonly string[] {
  const calls: string[] = [];
  for (const name of ['fillRect', 'drawImage', 'fill', 'stroke'] as const) {
    const draw = ctx[name];
    ctx[name] = (...parameters: unknown[]): void => {
      calls.push(name);
      Reflect.apply(draw, ctx, parameters);
    };
  }
  return calls;
}

/** The drawing calls for a thread with all states and for a function, whose heights change with each pixel. */
export function drawDenseRows(ratio: number): readonly string[] {
  const ctx = createContext(ratio);
  const calls = logCalls(ctx);
  const theme = { hues: Array(hueCount).fill({ fill: 'blue', calling: 'teal', waiting: 'aqua' }) } as unknown as Theme;
  const scale = { fromNs: 0, nsPerPixel: 1, width, height, scrollTop: 0, rows: [{ y: 0, height, barTop: 0, barHeight: height }] };
  const jagged = (most: number): number[] => Array.from({ length: width }, (_, at) => (most * (1 + (at % 3))) / 3);
  const threads = [{ ...strip(jagged(0.4), jagged(0.2)), states: states(jagged(0.4), jagged(0.6), jagged(1), jagged(0.8)) }];
  drawThreadColumns(ctx, { ...emptyTile, threads }, { ...scale, nsPerPixel: sampleWidth / width }, theme);
  drawStrips(ctx, { ...emptyTile, strips: shortSlices(...Array(width).keys()) }, scale, theme);
  return calls;
}

/** Draws layers whose heights change every `stepWidth` pixels, and compares them with a picture that paints each pixel once. */
export function checkPixels(ratio: number, stepWidth: number, top: number): { readonly calls: string[]; readonly wrongBytes: number } {
  const heightsOf = (factor: number) => Uint8Array.from({ length: width }, (_, x) => (Math.floor(x / stepWidth) * factor) % (height + 1));
  const layers: ColumnLayer[] = [
    { heights: heightsOf(2), color: 'blue' },
    { heights: heightsOf(5), color: 'aqua', hatch: { kind: 'dots', color: 'blue' } },
    { heights: heightsOf(13), hatch: { kind: 'faintLines', color: 'blue' } },
  ];
  const [ctx, expected] = [createContext(ratio), createContext(ratio)];
  const calls = logCalls(ctx);
  fillColumns(ctx, layers, top, height);
  const snap = (position: number): number => Math.round(position * ratio) / ratio;
  for (let x = 0; x < width; x++)
    for (const layer of layers.toReversed())
      for (const style of ['gray', textureOf(layer, ratio).style]) {
        const y = snap(top + height - layer.heights[x]);
        expected.fillStyle = style;
        expected.fillRect(snap(x), y, snap(x + 1) - snap(x), snap(top + height) - y);
      }
  const [bytes, expectedBytes] = [ctx, expected].map((each) => each.getImageData(0, 0, width * ratio, height * ratio).data);
  // Blending rounds.
  return { calls: [...new Set(calls)], wrongBytes: bytes.filter((byte, at) => Math.abs(byte - expectedBytes[at]) > 2).length };
}
