// Measures how much of a timeline is visible without scrolling.

import type { Frame, Page } from 'playwright-core';

export interface Room {
  /** The share of the view's height that the lanes have. */
  readonly lanes: number;
  /** The names of the user's functions whose rows are completely visible, without top-level code. */
  readonly functions: readonly string[];
  /** The source location of the first finding; null unless it and the finding's text are completely visible. */
  readonly findingLine: string | null;
}

export function measureRoom(view: Page | Frame): Promise<Room> {
  return view.evaluate(() => {
    const isInside = (part: Element | null, selector: string): boolean => {
      const [inner, outer] = [part?.getBoundingClientRect(), document.querySelector(selector)!.getBoundingClientRect()];
      return (
        inner !== undefined && inner.height > 0 && inner.top >= outer.top && inner.bottom <= outer.bottom && inner.right <= outer.right
      );
    };
    const rows = [...document.querySelectorAll('.row[data-kind=tasks]:not(.starts-block, .secondary)')];
    const place = '.finding-line';
    const [text, line] = ['.text', '[data-link=source]'].map((part) => document.querySelector(`.shown-finding ${part}`));
    return {
      lanes: document.querySelector('.lanes')!.clientHeight / innerHeight,
      functions: rows.filter((row) => isInside(row, '.lanes')).map((row) => row.querySelector('.name')!.textContent),
      findingLine: isInside(text, place) && isInside(line, place) ? line!.textContent : null,
    };
  });
}
