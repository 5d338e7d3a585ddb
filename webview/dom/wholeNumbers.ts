// Keeps the ellipsis of a line from cutting a number. A browser shortens text by letters, but leaves out an inline block as a whole.

import { element } from './element.ts';

/** A short word with a digit, such as `(app.ts:18)`, or else the number in a long one. Both with their unit of time. */
const numbers = /((?:(?<!\S)\S{0,16}\d\S{0,16}(?!\S)|\d[\d.,]*)(?:\s(?:[nµm]?s|min)\b\p{P}*)?)/u;

/** Changes `line` and returns it. */
export function keepNumbersWhole<Line extends Element>(line: Line): Line {
  for (const child of [...line.childNodes]) {
    if (child instanceof Text) child.replaceWith(...splitAtNumbers(child.data));
    else if (child instanceof HTMLElement && !child.matches('button, .whole')) keepNumbersWhole(child);
  }
  return line;
}

/** A part of a line that is either shown or left out. */
export function wholePart(text: string): HTMLElement {
  return element('span', { class: 'whole' }, text);
}

function splitAtNumbers(text: string): readonly (HTMLElement | string)[] {
  return text.split(numbers).map((part, at) => (at % 2 === 0 ? part : wholePart(part)));
}
