// The lanes: label column, timeline canvases, time axis and scrolling, painted from the view state.

import type { Box } from '../../../src/layout/diagram/shapes.ts';
import { foldWindow } from '../../../src/layout/folds.ts';
import type { Tile } from '../../../src/layout/geometry.ts';
import { spanOf } from '../../../src/layout/timeWindow.ts';
import type { Standstill } from '../../../src/model/trace/standstills.ts';
import { t } from '../../../src/text/translate.ts';
import { element } from '../../dom/element.ts';
import { createCanvasRenderer } from '../../draw/renderer.ts';
import { type Scale, totalHeight, visibleRowRange } from '../../draw/scale.ts';
import { stickRows } from '../../draw/stickyRows.ts';
import { createLabels, type LabelActions } from '../../panels/labels/labels.ts';
import { stripOf } from '../../state/causeTrail.ts';
import { currentStepOf } from '../../state/currentStep.ts';
import type { Viewport } from '../../state/tileStore.ts';
import { foldsOf, pictureOf, type Store, type ViewState } from '../../state/viewState.ts';
import type { Theme } from '../../theme/theme.ts';
import { createAxisView, ticksOf } from './axisView.ts';
import { causeShapes } from './causeShapes.ts';
import { watchEndOfRequests } from './latestRequests.ts';
import { originArrows } from './originArrows.ts';

export interface LanesView {
  readonly axis: HTMLElement;
  /** The scroll container, which contains the timeline. */
  readonly element: HTMLElement;
  /** Has the focus during keyboard navigation on the timeline. */
  readonly timeline: HTMLElement;
  scale(): Scale;
  /** @param list - rows that are about to replace the current ones */
  viewport(list?: Pick<ViewState, 'rows' | 'generation'>): Viewport;
  /** Sets the breaks of the axis. */
  setStandstills(standstills: readonly Standstill[]): void;
  /** Adapts the canvases to the current size of the page. */
  measure(): void;
  /** Returns the room that flags must leave free. */
  paintScene(tile: Tile | null, theme: Theme): readonly Box[];
  paintFocus(theme: Theme): void;
  scrollBy(pixels: number): void;
  /** Updates the scroll bar from the state. */
  syncScroll(): void;
}

export function createLanesView(store: Store<ViewState>, labelActions: LabelActions): LanesView {
  const scene = element('canvas', { 'aria-hidden': 'true' });
  const focus = element('canvas', { 'aria-hidden': 'true' });
  const timeline = createTimelineElement(scene, focus);
  const labels = createLabels(labelActions);
  const pane = element('div', { class: 'pane' }, labels.element, timeline);
  const axis = createAxisView();
  const renderer = createCanvasRenderer(scene, focus);
  let width = 1;
  let height = 1;
  /** The scene and the pointer can both request the top layer for the same frame. */
  let focusedFor: { readonly state: ViewState; readonly theme: Theme } | null = null;

  const scale = (): Scale => {
    const { window, scrollTop, rows, rowOptions } = store.get();
    const stuck = stickRows(rows, rowOptions.pinned, scrollTop, height);
    const folds = foldsOf(store.get());
    return {
      fromNs: window.fromNs,
      nsPerPixel: spanOf(foldWindow(folds ?? [], window)) / width,
      width,
      height,
      scrollTop,
      rows,
      stuck,
      folds,
      picture: pictureOf(store.get()),
    };
  };

  return {
    ...createScroller(store, pane, () => height),
    axis: axis.element,
    timeline,
    scale,
    viewport: (list) => viewportOf({ ...store.get(), ...list }, scale()),
    setStandstills(standstills) {
      axis.setStandstills(standstills);
      focusedFor = null;
    },
    measure() {
      width = Math.max(1, timeline.clientWidth);
      height = Math.max(1, timeline.clientHeight);
      renderer.resize(width, height);
      axis.measure();
      focusedFor = null;
    },
    paintScene(tile, theme) {
      const { rows, detail, window, causes, selection, position } = store.get();
      const now = scale();
      const background = { rows, grid: ticksOf(window, width).map(({ at }) => at) };
      const selectedMessages = new Set(detail?.messages);
      const selectedBar = selection?.kind === 'message' || selection?.kind === 'lane' ? null : position;
      const boxedRows = new Set(causes?.order.filter(({ concurrent }) => concurrent > 0).map((thread) => stripOf(rows, thread)));
      const taken = renderer.drawScene(
        { background, tile, selectedMessages, selectedBar, selectedStep: currentStepOf(store.get()), hasChain: causes !== null, boxedRows },
        now,
        theme,
      );
      labels.show(store.get(), now, tile);
      return taken;
    },
    paintFocus(theme) {
      if (focusedFor?.state === store.get() && focusedFor.theme === theme) return;
      focusedFor = { state: store.get(), theme };
      const { position, range, cursorNs, selection } = store.get();
      // The stops of a debugger divide a step into several slices.
      const step = pictureOf(store.get())?.steps[currentStepOf(store.get())];
      const pausedStep = step !== undefined && step.slices.length > 1 ? step : undefined;
      const selected = position === null || selection?.kind === 'lane' ? null : { interval: pausedStep ?? position, row: position.row };
      const causes = causeShapes(store.get(), scale());
      const origins = originArrows(store.get(), scale());
      renderer.drawFocus({ causes, origins, selected, range: range && { area: range, rows: store.get().rows }, cursorNs }, scale(), theme);
      axis.paint(store.get(), scale(), theme);
    },
  };
}

function createTimelineElement(scene: HTMLCanvasElement, focus: HTMLCanvasElement): HTMLElement {
  const label = t('Timeline. Use the arrow keys to move, question mark for keyboard shortcuts');
  const attributes = { class: 'timeline', tabindex: 0, role: 'application', 'aria-label': label, 'aria-describedby': 'selection-text' };
  return element('div', attributes, scene, focus);
}

function viewportOf({ window, rows, generation }: ViewState, scale: Scale): Viewport {
  const { first, end } = visibleRowRange({ ...scale, rows });
  // In logical time, only the keyboard uses the tile.
  const nsPerPixel = scale.picture ? spanOf(window) / scale.width : scale.nsPerPixel;
  return { window, nsPerPixel, firstRow: first, endRow: end, rowCount: rows.length, generation };
}

function createScroller(
  store: Store<ViewState>,
  pane: HTMLElement,
  height: () => number,
): Pick<LanesView, 'element' | 'scrollBy' | 'syncScroll'> {
  const spacer = element('div', { class: 'spacer' });
  const scroller = element('div', { class: 'lanes' }, spacer, pane);
  const maxScrollTop = (): number => Math.max(0, totalHeight(store.get().rows) - height());
  /** Reading the position of the scroll bar in each frame would force a layout. */
  let syncedFor = '';
  const staysAtEnd = watchEndOfRequests();
  scroller.addEventListener('scroll', () => {
    if (scroller.scrollTop !== Math.round(store.get().scrollTop)) store.update({ scrollTop: scroller.scrollTop });
  });
  return {
    element: scroller,
    scrollBy(pixels) {
      const { scrollTop } = store.get();
      store.update({ scrollTop: Math.min(maxScrollTop(), Math.max(0, scrollTop + pixels)) });
    },
    syncScroll() {
      if (staysAtEnd(store.get(), maxScrollTop()) && store.get().scrollTop !== maxScrollTop()) store.update({ scrollTop: maxScrollTop() });
      const { rows, scrollTop } = store.get();
      const inputs = `${totalHeight(rows)} ${height()} ${scrollTop}`;
      if (inputs === syncedFor) return;
      syncedFor = inputs;
      spacer.style.height = `${totalHeight(rows)}px`;
      if (scrollTop > maxScrollTop()) store.update({ scrollTop: maxScrollTop() });
      const wanted = Math.round(Math.min(scrollTop, maxScrollTop()));
      if (scroller.scrollTop !== wanted) scroller.scrollTop = wanted;
    },
  };
}
