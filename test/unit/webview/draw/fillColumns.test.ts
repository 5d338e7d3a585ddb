// Filling columns with few rectangles.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { fillColumns } from '../../../../webview/draw/fillColumns.ts';

it('fills each column to exactly its height', () => {
  fc.assert(
    fc.property(fc.uint8Array({ max: 5, maxLength: 30 }), (heights) => {
      const filled = new Uint8Array(heights.length);
      function fillRect(left: number, top: number, width: number, height: number): void {
        expect(top + height).toBe(10);
        for (let x = left; x < left + width; x++) filled[x] = Math.max(filled[x], height);
      }
      fillColumns({ fillRect } as CanvasRenderingContext2D, heights, 10);
      expect(filled).toEqual(heights);
    }),
  );
});
