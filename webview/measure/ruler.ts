// The ruler on the timeline: two lines, and the time between them.

import { formatDuration } from '../../src/text/format.ts';
import { element } from '../dom/element.ts';
import { fractionAt, spanOf, type TimeWindow } from '../state/timeWindow.ts';

interface Ruler {
  readonly element: HTMLElement;
  /** @param measured - its ends may be in either order; null hides the ruler */
  show(measured: TimeWindow | null, window: TimeWindow): void;
}

export function lengthText(measured: TimeWindow): string {
  return formatDuration(Math.abs(spanOf(measured)));
}

export function createRuler(): Ruler {
  const label = element('span');
  const ruler = element('div', { class: 'ruler', hidden: true }, label);
  return {
    element: ruler,
    show(measured, window) {
      ruler.hidden = measured === null;
      if (measured === null) return;
      const [from, to] = [measured.fromNs, measured.toNs].map((timeNs) => fractionAt(window, timeNs)).sort((a, b) => a - b);
      // An end that is out of view stays just outside, so that the label is in the middle of the visible part.
      const [left, right] = [Math.max(from, -0.01), Math.min(to, 1.01)];
      ruler.hidden = left > right;
      ruler.style.setProperty('--left', `${left * 100}cqw`);
      ruler.style.setProperty('--width', `${(right - left) * 100}cqw`);
      label.textContent = lengthText(measured);
    },
  };
}
