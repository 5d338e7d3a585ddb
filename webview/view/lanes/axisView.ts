// The time axis above the lanes.

import { timeAxis } from '../../../src/layout/timeAxis.ts';
import { formatInstant } from '../../../src/text/format.ts';
import { element } from '../../dom/element.ts';
import { drawAxis } from '../../draw/drawAxis.ts';
import { context2d, resizeCanvas } from '../../draw/renderer.ts';
import type { Scale } from '../../draw/scale.ts';
import { spanOf, type TimeWindow } from '../../state/timeWindow.ts';
import type { ViewState } from '../../state/viewState.ts';
import type { Theme } from '../../theme/theme.ts';

interface AxisView {
  readonly element: HTMLElement;
  /** Adapts the canvas to the current size of the page. */
  measure(): void;
  paint(state: ViewState, scale: Scale, theme: Theme): void;
}

/** CSS pixels for each character of a label, and between two labels. */
const characterWidth = 7;
const labelGap = 24;

export function ticksOf(window: TimeWindow, width: number): ReturnType<typeof timeAxis>['ticks'] {
  const digits = Math.max(2, Math.log10(Math.max(1, window.toNs) / spanOf(window)) + 2);
  const units = window.toNs < 60e9 ? '. ms' : ' h  min . s';
  const tickWidth = (digits + units.length) * characterWidth + labelGap;
  return timeAxis(Math.max(window.fromNs, 0), window.toNs, width / tickWidth).ticks;
}

export function createAxisView(): AxisView {
  const canvas = element('canvas', { 'aria-hidden': 'true' });
  const axis = element('div', { class: 'axis', 'aria-hidden': 'true' }, canvas);
  const context = context2d(canvas, { alpha: false });
  let height = 0;
  return {
    element: axis,
    measure() {
      height = axis.clientHeight;
      resizeCanvas(canvas, context, axis.clientWidth, height, devicePixelRatio);
    },
    paint({ window, cursorNs }, scale, theme) {
      const ticks = ticksOf(window, scale.width).map(({ at, label }) => ({ timeNs: at, label }));
      const cursor = cursorNs === null ? null : { timeNs: cursorNs, label: formatInstant(cursorNs, scale.nsPerPixel) };
      drawAxis(context, { ticks, cursor }, { ...scale, height }, theme);
    },
  };
}
