// The perceived difference of two colors, with and without color blindness.

import type { Color } from './openPage.ts';

/** Normal vision, protanopia, deuteranopia and tritanopia in linear RGB (Machado, Oliveira and Fernandes, 2009). */
const visions = [
  [1, 0, 0, 0, 1, 0, 0, 0, 1],
  [0.152, 1.053, -0.205, 0.115, 0.786, 0.099, -0.004, -0.048, 1.052],
  [0.367, 0.861, -0.228, 0.28, 0.673, 0.047, -0.012, 0.043, 0.969],
  [1.256, -0.077, -0.179, -0.078, 0.931, 0.148, 0.005, 0.691, 0.304],
];
const toCones = [0.4122, 0.5363, 0.0514, 0.2119, 0.6807, 0.1074, 0.0883, 0.2817, 0.63];
const toOklab = [0.2105, 0.7936, -0.0041, 1.978, -2.4286, 0.4506, 0.0259, 0.7828, -0.8087];

/** The smallest distance in Oklab for any kind of vision. About 0.02 is just noticeable. */
export function worstDistance(one: Color, other: Color): number {
  const distances = visions.map((vision) => Math.hypot(...perceive(one, vision).map((part, i) => part - perceive(other, vision)[i])));
  return Math.min(...distances);
}

/** How far the color is from a gray of the same lightness, with the worse kind of red-green color blindness. */
export function worstChroma(color: Color): number {
  return Math.min(...visions.slice(1, 3).map((vision) => Math.hypot(...perceive(color, vision).slice(1))));
}

function perceive(color: Color, vision: readonly number[]): readonly number[] {
  const linear = color.map((part) => (part <= 10 ? part / 255 / 12.92 : ((part / 255 + 0.055) / 1.055) ** 2.4));
  const seen = multiply(vision, linear).map((part) => Math.min(1, Math.max(0, part)));
  return multiply(toOklab, multiply(toCones, seen).map(Math.cbrt));
}

function multiply(matrix: readonly number[], vector: readonly number[]): number[] {
  return [0, 3, 6].map((row) => vector.reduce((sum, part, column) => sum + part * matrix[row + column], 0));
}
