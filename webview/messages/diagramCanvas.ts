// The canvas of the Messages view, with its pointer gestures.

import { type Dot, type Fold, maxClockRows } from '../../src/layout/diagram/diagram.ts';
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
import { wheelPixels } from '../input/pointer.ts';
import type { CurrentTheme } from '../theme/currentTheme.ts';
import type { DiagramControl, DiagramState } from './diagramControl.ts';
import { paintShapes } from './paintShapes.ts';

const maxRowHeight = 104;
const pickRadius = 12;
const dragDistance = 4;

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
    const hasClocks = options.showsClocks && nodes.length <= maxClockRows;
    const rowHeight = Math.max(
      hasClocks ? clockRowHeight(nodes.length) : minRowHeight,
      Math.min(maxRowHeight, Math.floor((clientHeight - margins.top - margins.bottom) / nodes.length)),
    );
    return { ...range, left: labelWidth(nodes, width), width, rowHeight, rows: nodes.length, hasClocks };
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
    const canvas = this.#canvas;
    const frame = (): Frame => this.frameOf(control.store.get());
    let drag: { startX: number; lastX: number; hasMoved: boolean } | null = null;
    canvas.addEventListener('pointerdown', ({ button, clientX, pointerId }) => {
      if (button !== 0 && button !== 1) return;
      drag = { startX: clientX, lastX: clientX, hasMoved: false };
      canvas.setPointerCapture(pointerId);
    });
    canvas.addEventListener('pointermove', (event) => {
      canvas.style.cursor = drag?.hasMoved ? 'grabbing' : this.#pick(control.store.get(), event) === undefined ? '' : 'pointer';
      if (drag === null || (!drag.hasMoved && Math.abs(event.clientX - drag.startX) < dragDistance)) return;
      control.pan((drag.lastX - event.clientX) / (frame().width - frame().left));
      drag = { ...drag, lastX: event.clientX, hasMoved: true };
    });
    canvas.addEventListener('pointercancel', () => (drag = null));
    canvas.addEventListener('pointerup', (event) => {
      const isClick = drag?.hasMoved === false && event.button === 0;
      drag = null;
      const picked = isClick ? this.#pick(control.store.get(), event) : null;
      if (picked === undefined) control.clearSelection();
      else if (picked !== null)
        void ('point' in picked ? control.select({ kind: 'point', point: picked.point, move: 'stay' }) : control.unfold(picked.atNs));
    });
    canvas.addEventListener('dblclick', reveal);
    const onWheel = (event: WheelEvent): void => {
      const { left, width } = frame();
      const [byX, byY] = wheelPixels(event, this.element);
      const sideways = byX || (event.shiftKey || this.element.scrollHeight <= this.element.clientHeight ? byY : 0);
      if (event.ctrlKey || event.metaKey)
        control.zoom(Math.exp(Math.max(-1, Math.min(1, byY / 250))), Math.max(0, (event.offsetX - left) / (width - left)));
      else if (sideways === 0) return;
      else control.pan(sideways / (width - left));
      event.preventDefault();
    };
    canvas.addEventListener('wheel', onWheel, { passive: false });
  }

  #pick(state: DiagramState, { offsetX: x, offsetY }: MouseEvent): Dot | Fold | undefined {
    const frame = this.frameOf(state);
    if (state.slice === null || x < frame.left) return undefined;
    const distance = (dot: Dot): number =>
      Math.hypot(pixelOf(frame, dot.x) - x, middleOf(frame, dot.row) - offsetY - this.element.scrollTop);
    const [nearest] = state.slice.dots.filter((dot) => distance(dot) <= pickRadius).sort((a, b) => distance(a) - distance(b));
    return nearest ?? state.slice.folds.find(({ fromX, toX }) => x >= pixelOf(frame, fromX) && x <= pixelOf(frame, toX));
  }
}
