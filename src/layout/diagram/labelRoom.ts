// Places the labels of a diagram so that none covers another. The first to ask get their place.

import { entryOf } from '../../model/entryOf.ts';
import { cutToWidth, type Frame, type Ink, type SignedShape, textWidth } from './shapes.ts';

const gap = 6;
const lineHeight = 12;
/** Bold text is wider than its estimate, which matters at the right edge. */
const boldScale = 1.15;

export class LabelRoom {
  readonly shapes: SignedShape[] = [];
  readonly #frame: Frame;
  /** By line of text: the start, end and middle of each label. */
  readonly #taken = new Map<number, number[][]>();

  constructor(frame: Frame) {
    this.#frame = frame;
  }

  /** Keeps labels off a small sign at this point. `x` is its middle. */
  reserve(x: number, y: number, width = 0): void {
    entryOf(this.#taken, Math.floor(y / lineHeight), () => []).push([x - width / 2, x + width / 2, y]);
  }

  /** Uses the first of the places that has room. Returns false if none has. `x` is the left end. */
  add(text: string, ink: Ink, places: readonly (readonly [x: number, y: number])[], isBold = false): boolean {
    const { left, width } = this.#frame;
    const shown = cutToWidth(text, Math.min(width - left - 4, 420));
    const length = textWidth(shown);
    for (const [wanted, y] of shown === '' ? [] : places) {
      if (wanted > width || wanted + length < left) continue;
      const x = Math.max(left + 2, Math.min(wanted, width - (isBold ? boldScale * length : length)));
      const line = Math.floor(y / lineHeight);
      const covers = ([from, to, otherY]: readonly number[]): boolean =>
        x < to + gap && from < x + length + gap && Math.abs(y - otherY) < lineHeight;
      if ([line - 1, line, line + 1].some((near) => this.#taken.get(near)?.some(covers))) continue;
      entryOf(this.#taken, line, () => []).push([x, x + length, y]);
      this.shapes.push({ kind: 'text', x, y, text: shown, ink, isBold });
      return true;
    }
    return false;
  }
}
