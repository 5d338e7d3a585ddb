// The lanes: label column, timeline canvases, time axis and scrolling, painted from the view state.

import type { Tile } from '../../src/layout/geometry.ts';
import { timeAxis } from '../../src/layout/timeAxis.ts';
import { formatInstant } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { drawAxis } from '../draw/drawAxis.ts';
import { context2d, createCanvasRenderer, resizeCanvas } from '../draw/renderer.ts';
import { rowHeight, type Scale, visibleRowRange } from '../draw/scale.ts';
import { createLabels, type LabelActions } from '../panels/labels.ts';
import type { Viewport } from '../state/tileStore.ts';
import { spanOf } from '../state/timeWindow.ts';
import type { Store, ViewState } from '../state/viewState.ts';
import type { Theme } from '../theme/theme.ts';

export interface LanesView {
  readonly axis: HTMLElement;
  /** The scroll container, which contains the timeline. */
  readonly element: HTMLElement;
  /** Has the focus during keyboard navigation on the timeline. */
  readonly timeline: HTMLElement;
  scale(): Scale;
  viewport(): Viewport;
  /** Adapts the canvases to the current size of the page. */
  measure(): void;
  paintScene(tile: Tile | null, fan: Tile | null, theme: Theme): void;
  paintFocus(theme: Theme): void;
  scrollBy(pixels: number): void;
  /** Updates the scroll bar from the state. */
  syncScroll(): void;
}

/** Minimum distance of ticks, in CSS pixels, so that their labels don't overlap. */
const tickWidth = 110;

export function createLanesView(store: Store<ViewState>, labelActions: LabelActions): LanesView {
  const scene = element('canvas', { 'aria-hidden': 'true' });
  const focus = element('canvas', { 'aria-hidden': 'true' });
  const axisCanvas = element('canvas', { 'aria-hidden': 'true' });
  const timeline = element(
    'div',
    {
      class: 'timeline',
      tabindex: 0,
      role: 'application',
      'aria-label': t('Timeline. Use the arrow keys to move, question mark for keyboard shortcuts'),
      'aria-describedby': 'selection-text',
    },
    scene,
    focus,
  );
  const labels = createLabels(labelActions);
  const spacer = element('div', { class: 'spacer' });
  const pane = element('div', { class: 'pane' }, labels.element, timeline);
  const scroller = element('div', { class: 'lanes' }, spacer, pane);
  const axis = element('div', { class: 'axis', 'aria-hidden': 'true' }, axisCanvas);
  const renderer = createCanvasRenderer(scene, focus);
  const axisContext = context2d(axisCanvas, { alpha: false });
  let width = 1;
  let height = 1;

  scroller.addEventListener('scroll', () => {
    if (scroller.scrollTop !== Math.round(store.get().scrollTop)) store.update({ scrollTop: scroller.scrollTop });
  });
  const scale = (): Scale => {
    const { window, scrollTop } = store.get();
    return { fromNs: window.fromNs, nsPerPixel: spanOf(window) / width, width, height, scrollTop };
  };
  const paintAxis = (theme: Theme): void => {
    const { window, cursorNs } = store.get();
    const { ticks } = timeAxis(Math.max(window.fromNs, 0), window.toNs, Math.max(1, Math.floor(width / tickWidth)));
    const cursor = cursorNs === null ? null : { timeNs: cursorNs, label: formatInstant(cursorNs) };
    drawAxis(
      axisContext,
      { ticks: ticks.map(({ at, label }) => ({ timeNs: at, label })), cursor },
      { ...scale(), height: axis.clientHeight },
      theme,
    );
  };

  return {
    axis,
    element: scroller,
    timeline,
    scale,
    viewport() {
      const { window, rows, generation } = store.get();
      const { first, end } = visibleRowRange(scale());
      return {
        window,
        nsPerPixel: spanOf(window) / width,
        firstRow: first,
        endRow: Math.min(end, rows.length),
        rowCount: rows.length,
        generation,
      };
    },
    measure() {
      width = Math.max(1, timeline.clientWidth);
      height = Math.max(1, timeline.clientHeight);
      renderer.resize(width, height, devicePixelRatio);
      resizeCanvas(axisCanvas, axisContext, axis.clientWidth, axis.clientHeight, devicePixelRatio);
    },
    paintScene(tile, fan, theme) {
      const { rows, detail, position, selection, window } = store.get();
      const now = scale();
      const { first, end } = visibleRowRange(now);
      const { ticks } = timeAxis(Math.max(window.fromNs, 0), window.toNs, Math.max(1, Math.floor(width / tickWidth)));
      renderer.drawScene(
        { background: { rows, grid: ticks.map(({ at }) => at) }, tile, fan, arrows: { accented: new Set(detail?.messages) } },
        now,
        theme,
      );
      const selectedLane =
        selection?.kind === 'lane' ? selection.index : position !== null && position.row >= 0 ? (rows[position.row]?.lane ?? -1) : -1;
      labels.show({ rows, first, end, scrollTop: now.scrollTop, selectedLane, selectedRow: position?.row ?? -1 }, theme);
      paintAxis(theme);
    },
    paintFocus(theme) {
      const { position, range, cursorNs, selection } = store.get();
      const selected = position === null || selection?.kind === 'lane' ? null : { interval: position, row: position.row };
      renderer.drawFocus({ selected, range, cursorNs }, scale(), theme);
      paintAxis(theme);
    },
    scrollBy(pixels) {
      const { rows, scrollTop } = store.get();
      const maxScrollTop = Math.max(0, rows.length * rowHeight - height);
      store.update({ scrollTop: Math.min(maxScrollTop, Math.max(0, scrollTop + pixels)) });
    },
    syncScroll() {
      const { rows, scrollTop } = store.get();
      spacer.style.height = `${rows.length * rowHeight}px`;
      const maxScrollTop = Math.max(0, rows.length * rowHeight - height);
      if (scrollTop > maxScrollTop) store.update({ scrollTop: maxScrollTop });
      const wanted = Math.round(Math.min(scrollTop, maxScrollTop));
      if (scroller.scrollTop !== wanted) scroller.scrollTop = wanted;
    },
  };
}
