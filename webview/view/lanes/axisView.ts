// The time axis above the lanes.

import { type Fold, foldAt, foldWindow } from '../../../src/layout/folds.ts';
import { timeAxis } from '../../../src/layout/timeAxis.ts';
import { spanOf, type TimeWindow } from '../../../src/layout/timeWindow.ts';
import { type Standstill, stoodStillNs } from '../../../src/model/trace/standstills.ts';
import { formatDuration, formatInstant } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { element } from '../../dom/element.ts';
import { drawAxis } from '../../draw/drawAxis.ts';
import { context2d, resizeCanvas } from '../../draw/renderer.ts';
import type { Scale } from '../../draw/scale.ts';
import { foldLabel } from '../../draw/swimLanes/drawFolds.ts';
import type { ViewState } from '../../state/viewState.ts';
import type { Theme } from '../../theme/theme.ts';

interface AxisView {
  readonly element: HTMLElement;
  /** Adapts the canvas to the current size of the page. */
  measure(): void;
  /** Takes effect at the next paint. */
  setStandstills(standstills: readonly Standstill[]): void;
  paint(state: ViewState, scale: Scale, theme: Theme): void;
}

/** CSS pixels for each character of a label, and between two labels. */
const characterWidth = 7;
const labelGap = 24;
/** Within this distance in pixels, the pointer is on a break. */
const breakReach = 5;

export function ticksOf(window: TimeWindow, width: number, folds: readonly Fold[] = []): ReturnType<typeof timeAxis>['ticks'] {
  const shownNs = spanOf(foldWindow(folds, window));
  const digits = Math.max(2, Math.log10(Math.max(1, window.toNs) / shownNs) + 2);
  const units = window.toNs < 60e9 ? '. ms' : ' h  min . s';
  const tickWidth = (digits + units.length) * characterWidth + labelGap;
  return timeAxis(Math.max(window.fromNs, 0), window.toNs, width / tickWidth, folds).ticks;
}

export function createAxisView(): AxisView {
  const canvas = element('canvas', { 'aria-hidden': 'true' });
  const axis = element('div', { class: 'axis', 'aria-hidden': 'true' }, canvas);
  const context = context2d(canvas, { alpha: false });
  let height = 0;
  let standstills: readonly Standstill[] = [];
  return {
    element: axis,
    measure() {
      height = axis.clientHeight;
      resizeCanvas(context, axis.clientWidth, height);
    },
    setStandstills(next) {
      standstills = next;
    },
    paint({ window, cursorNs }, scale, theme) {
      if (scale.picture) {
        const time = cursorNs === null ? null : { timeNs: cursorNs, label: formatInstant(cursorNs) };
        return drawAxis(context, { ticks: [], cursor: time }, { ...scale, height }, theme);
      }
      const ticks = ticksOf(window, scale.width, scale.folds).map(({ at, label }) => ({ timeNs: at, label }));
      const cursor = cursorNs === null ? null : { timeNs: cursorNs, label: cursorLabel(cursorNs, scale, standstills) };
      drawAxis(context, { ticks, cursor, breaks: standstills.map(({ atNs }) => atNs) }, { ...scale, height }, theme);
    },
  };
}

function cursorLabel(cursorNs: number, { nsPerPixel, folds = [] }: Scale, standstills: readonly Standstill[]): string {
  const fold = foldAt(folds, cursorNs);
  if (fold !== undefined)
    return t('{0}. Click to unfold.', fold.kind === 'pause' && !fold.hides ? formatDuration(spanOf(fold)) : foldLabel(fold));
  const pausedNs = stoodStillNs(standstills, cursorNs - breakReach * nsPerPixel, cursorNs + breakReach * nsPerPixel);
  return pausedNs > 0 ? t('Paused in the debugger for {0}', formatDuration(pausedNs)) : formatInstant(cursorNs, nsPerPixel);
}
