// The canvas of the Messages view, with its pointer gestures.

import { clockLengthOf, type Dot, type Fold } from '../../src/layout/diagram/diagram.ts';
import { drawDiagram } from '../../src/layout/diagram/drawDiagram.ts';
import {
  clockRowHeight,
  columnWidth,
  type Frame,
  heightOf,
  labelWidth,
  margins,
  middleOf,
  minRowHeight,
  pixelOf,
} from '../../src/layout/diagram/shapes.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { paintShapes } from '../draw/paintShapes.ts';
import { listenToPointer } from '../input/pointer.ts';
import type { CurrentTheme } from '../theme/currentTheme.ts';
import type { DiagramControl, DiagramState } from './diagramControl.ts';

const maxRowHeight = 104;
const pickRadius = 12;

export class DiagramCanvas {
  readonly #canvas = element('canvas');
  /** Lies over the names of the nodes. */
  readonly overlay: HTMLElement = element('div', { class: 'node-menus' });
  /** Has the height of all rows. The canvas has that of the view, and stays in it. */
  readonly #content = element('div', {}, this.#canvas, this.overlay);
  readonly element: HTMLElement = element(
    'div',
    {
      class: 'diagram',
      tabindex: 0,
      role: 'application',
      'aria-label': t('Nodes and their messages. Use the arrow keys to step through the events.'),
    },
    this.#content,
  );
  readonly #theme: CurrentTheme;
  #hasPainted = false;

  constructor(theme: CurrentTheme) {
    this.#theme = theme;
  }

  /** How many fit at the usual zoom. */
  get columns(): number {
    return Math.max(20, (this.element.clientWidth - 90) / columnWidth);
  }

  frameOf({ diagram, range, options }: DiagramState): Frame {
    const { clientWidth: width, clientHeight } = this.element;
    const nodes = diagram?.nodes ?? [];
    const clockLength = clockLengthOf(options, nodes.length);
    const rowHeight = Math.max(
      clockLength > 0 ? clockRowHeight(clockLength) : minRowHeight,
      Math.min(maxRowHeight, Math.floor((clientHeight - margins.top - margins.bottom) / nodes.length)),
    );
    return { ...range, left: labelWidth(nodes, width), width, rowHeight, rows: nodes.length, clockLength };
  }

  paint(state: DiagramState): void {
    const { diagram, slice, focus } = state;
    const [canvas, frame] = [this.#canvas, this.frameOf(state)];
    const height = Math.min(this.element.clientHeight, heightOf(frame));
    const size = [frame.width, height].map((pixels) => Math.round(pixels * devicePixelRatio));
    if (canvas.width !== size[0] || canvas.height !== size[1]) [canvas.width, canvas.height] = size;
    Object.assign(canvas.style, { width: `${frame.width}px`, height: `${height}px` });
    this.overlay.style.cssText = `top: ${margins.top}px; width: ${frame.left}px; grid-auto-rows: ${frame.rowHeight}px`;
    this.#content.style.height = `${heightOf(frame)}px`;
    const ctx = canvas.getContext('2d')!;
    ctx.reset();
    ctx.scale(devicePixelRatio, devicePixelRatio);
    ctx.translate(0, -this.element.scrollTop);
    if (diagram === null || slice === null) return;
    paintShapes(ctx, drawDiagram(diagram, slice, frame, focus), this.#theme.colors);
    if (!this.#hasPainted) performance.mark('messages first frame');
    this.#hasPainted = true;
  }

  scrollToRow(state: DiagramState, row: number): void {
    const frame = this.frameOf(state);
    const { scrollTop, clientHeight } = this.element;
    const y = middleOf(frame, row);
    if (row >= 0 && (y < scrollTop + 30 || y > scrollTop + clientHeight - 30)) this.element.scrollTop = y - clientHeight / 2;
  }

  /** `reveal`: goes to the line of the selection. */
  listen(control: DiagramControl, reveal: () => void): void {
    const { store } = control;
    const pan = (byX: number): void => {
      const { left, width } = this.frameOf(store.get());
      if (byX !== 0) control.pan(byX / (width - left));
    };
    /** The second click of a double click can come before its point is selected. */
    let selecting: Promise<unknown> = Promise.resolve();
    listenToPointer(this.#canvas, {
      hover: (x, y) => this.#canvas.classList.toggle('over', this.#pick(store.get(), x, y) !== undefined),
      leave: () => this.#canvas.classList.remove('over'),
      click: (x, y) => {
        const picked = this.#pick(store.get(), x, y);
        if (picked === undefined) control.clearSelection();
        else if ('point' in picked) selecting = control.select({ kind: 'point', point: picked.point, move: 'stay' });
        else void control.unfold(picked.atNs);
      },
      doubleClick: () => void selecting.then(reveal),
      pan: (byX, byY) => {
        pan(byX);
        this.element.scrollBy(0, byY);
      },
      zoom: (x, factor) => {
        const { left, width } = this.frameOf(store.get());
        control.zoom(factor, Math.max(0, (x - left) / (width - left)));
      },
      // If all rows fit, the wheel moves along the run.
      scroll: (byY) => (this.element.scrollHeight > this.element.clientHeight ? this.element.scrollBy(0, byY) : pan(byY)),
    });
  }

  #pick(state: DiagramState, x: number, y: number): Dot | Fold | undefined {
    const frame = this.frameOf(state);
    if (state.slice === null || x < frame.left) return undefined;
    const distance = (dot: Dot): number => Math.hypot(pixelOf(frame, dot.x) - x, middleOf(frame, dot.row) - y - this.element.scrollTop);
    const [nearest] = state.slice.dots.filter((dot) => distance(dot) <= pickRadius).sort((a, b) => distance(a) - distance(b));
    return nearest ?? state.slice.folds.find(({ fromX, toX }) => x >= pixelOf(frame, fromX) && x <= pixelOf(frame, toX));
  }
}
