// Diagonal hatching and dots, as canvas patterns and as pixels. They repeat after a whole number of device pixels, so they are never scaled.

import { entryOf } from '../../src/model/entryOf.ts';
import type { Theme } from '../theme/theme.ts';

/** `faintLines` are for large areas, beside which the fill must stand out. */
type Kind = 'lines' | 'faintLines' | 'dots';

/** A color, a hatching, or a hatching on a color. */
export interface Paint {
  readonly color?: string;
  readonly hatch?: { readonly kind: Kind; readonly color: string };
}

/** A square that repeats from the corner of the canvas. */
export interface Texture {
  /** In device pixels. */
  readonly size: number;
  /** Row by row, with the bytes of `ImageData`. */
  readonly pixels: Int32Array;
  /** For a context that draws in CSS pixels. */
  readonly style: CanvasPattern | string;
}

const textures = new Map<string, Texture>();
const step = 5;

export function hatchOf(ctx: CanvasRenderingContext2D, theme: Theme, hue: number, kind: Kind = 'lines'): CanvasPattern | string {
  return textureOf({ hatch: { kind, color: theme.hues[hue].fill } }, pixelRatioOf(ctx)).style;
}

/** The device pixels in a CSS pixel. */
export function pixelRatioOf(ctx: CanvasRenderingContext2D): number {
  return ctx.getTransform().a;
}

export function textureOf(paint: Paint, ratio: number): Texture {
  return entryOf(textures, `${ratio} ${paint.color} ${paint.hatch?.kind} ${paint.hatch?.color}`, () => createTexture(paint, ratio));
}

function createTexture({ color = 'transparent', hatch }: Paint, ratio: number): Texture {
  const size = hatch === undefined ? 1 : Math.ceil(step * ratio);
  const pen = new OffscreenCanvas(size, size).getContext('2d', { willReadFrequently: true })!;
  pen.fillStyle = color;
  pen.fillRect(0, 0, size, size);
  pen.scale(size / step, size / step);
  if (hatch !== undefined) strokeHatch(pen, hatch.kind, hatch.color);
  const pattern = hatch && pen.createPattern(pen.canvas, 'repeat');
  pattern?.setTransform(new DOMMatrix().scale(1 / ratio));
  return { size, pixels: new Int32Array(pen.getImageData(0, 0, size, size).data.buffer), style: pattern ?? color };
}

function strokeHatch(pen: OffscreenCanvasRenderingContext2D, kind: Kind, color: string): void {
  pen.strokeStyle = color;
  pen.lineWidth = kind === 'faintLines' ? 0.6 : 1.4;
  pen.beginPath();
  // Three lines, so that the pattern continues across the edges of its tile.
  for (const shift of kind === 'dots' ? [] : [-step, 0, step]) {
    pen.moveTo(shift - 1, step + 1);
    pen.lineTo(shift + step + 1, -1);
  }
  if (kind === 'dots') pen.arc(step / 2, step / 2, 0.4, 0, 2 * Math.PI);
  pen.stroke();
}
