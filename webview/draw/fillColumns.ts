// Fills columns that are one pixel wide with few rectangles, because the time of a frame depends on their number.

/** `heights` is by pixel. Each rectangle is as wide as its height allows. They overlap, so the color must be opaque. */
export function fillColumns(ctx: CanvasRenderingContext2D, heights: Uint8Array, bottom: number): void {
  const openLefts = [0];
  const openHeights = [0];
  for (let x = 0, top = 0; x <= heights.length; x++) {
    const height = x < heights.length ? heights[x] : 0;
    let left = x;
    for (; openHeights[top] > height; top--) {
      left = openLefts[top];
      ctx.fillRect(left, bottom - openHeights[top], x - left, openHeights[top]);
    }
    if (openHeights[top] === height) continue;
    top++;
    openLefts[top] = left;
    openHeights[top] = height;
  }
}
