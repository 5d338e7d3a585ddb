// Fills layers of columns that are one CSS pixel wide with few drawing calls, because the time of a frame depends on their number.
//
// Each layer shows only above the layers in front of it, so no pixel is painted twice, and a hatching can be translucent:
//
//     front █   1 1 2 0 0      ░░░··
//     back  ░   3 3 3 1 0      ░░█··      five boxes: two of █, and three of ░
//                              ███░·
//
// A few boxes are drawn as rectangles. Many are written into the pixels of an image, which takes one call. The result is the same.

import { entryOf } from '../../src/model/entryOf.ts';
import type { CssPixels } from '../../src/model/units.ts';
import { type Paint, pixelRatioOf, type Texture, textureOf } from './hatch.ts';

export interface ColumnLayer extends Paint {
  /** By pixel, from the bottom. All layers have the same length. */
  readonly heights: Uint8Array;
}

/** Four numbers for each box: its left, top, right and bottom edge in device pixels. */
interface Boxes {
  readonly texture: Texture;
  readonly edges: readonly number[];
}

/** A rectangle takes about as long as this many pixels of an image. */
const pixelsPerRectangle = 250;

/** `layers`: from front to back, and at most `height` high. */
export function fillColumns(ctx: CanvasRenderingContext2D, layers: readonly ColumnLayer[], top: CssPixels, height: CssPixels): void {
  const ratio = pixelRatioOf(ctx);
  const covered = new Uint8Array(layers[0].heights.length);
  const boxes = layers.map((layer) => ({
    texture: textureOf(layer, ratio),
    edges: findBoxes(layer.heights, covered, top + height, ratio),
  }));
  const count = boxes.reduce((sum, { edges }) => sum + edges.length / 4, 0);
  const [imageTop, imageWidth] = [Math.round(top * ratio), Math.round(covered.length * ratio)];
  const imageHeight = Math.round((top + height) * ratio) - imageTop;
  const area = imageWidth * imageHeight;
  if (area === 0) return;
  if (count * pixelsPerRectangle <= area) {
    for (const each of boxes) fillBoxes(ctx, each, ratio);
    return;
  }
  const { pen, image } = blankImage(imageWidth, imageHeight);
  for (const each of boxes) writeBoxes(image, imageTop, each);
  pen.putImageData(image, 0, 0);
  ctx.save();
  ctx.resetTransform();
  ctx.drawImage(pen.canvas, 0, imageTop);
  ctx.restore();
}

/** The parts of the columns above `covered`, which is raised to them. Equal neighbors are one box. */
function findBoxes(heights: Uint8Array, covered: Uint8Array, bottom: CssPixels, ratio: number): readonly number[] {
  const edges: number[] = [];
  for (let left = 0, right = 1; left < heights.length; left = right++) {
    const low = covered[left];
    const high = heights[left];
    if (high <= low) continue;
    covered[left] = high;
    while (right < heights.length && heights[right] === high && covered[right] === low) covered[right++] = high;
    edges.push(
      Math.round(left * ratio),
      Math.round((bottom - high) * ratio),
      Math.round(right * ratio),
      Math.round((bottom - low) * ratio),
    );
  }
  return edges;
}

function fillBoxes(ctx: CanvasRenderingContext2D, { texture, edges }: Boxes, ratio: number): void {
  if (edges.length > 0) ctx.fillStyle = texture.style;
  for (let at = 0; at < edges.length; at += 4)
    ctx.fillRect(edges[at] / ratio, edges[at + 1] / ratio, (edges[at + 2] - edges[at]) / ratio, (edges[at + 3] - edges[at + 1]) / ratio);
}

function writeBoxes({ data, width }: ImageData, imageTop: number, { texture: { size, pixels }, edges }: Boxes): void {
  const target = new Int32Array(data.buffer);
  for (let at = 0; at < edges.length; at += 4) {
    const start = (edges[at + 1] - imageTop) * width;
    const end = (edges[at + 3] - imageTop) * width;
    // A row that is partly scrolled away starts above the canvas.
    const firstLine = ((edges[at + 1] % size) + size) % size;
    for (let x = edges[at]; x < edges[at + 2]; x++)
      for (let to = start + x, from = firstLine * size + (x % size); to < end; to += width, from += size) {
        if (from >= pixels.length) from -= pixels.length;
        target[to] = pixels[from];
      }
  }
}

interface Image {
  readonly image: ImageData;
  /** `putImageData` neither blends nor clips, so the image is drawn through this canvas. */
  readonly pen: OffscreenCanvasRenderingContext2D;
}

/** By height. Shared by all rows, because allocating an image takes longer than filling it. */
const images = new Map<number, Image>();

function blankImage(width: number, height: number): Image {
  if (images.get(height)?.image.width !== width) images.delete(height);
  const found = entryOf(images, height, () => ({
    image: new ImageData(width, height),
    pen: new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true })!,
  }));
  found.image.data.fill(0);
  return found;
}
