// Shows the steps around the two events whose order decides a search, and below them those of the passing run.

import { foldWindow } from '../../src/layout/folds.ts';
import { twoLineLane } from '../../src/layout/steps/twoLines.ts';
import { spanOf } from '../../src/layout/timeWindow.ts';
import type { PassingOrder } from '../../src/protocol/passingOrder.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { context2d, resizeCanvas } from '../draw/renderer.ts';
import { paintSteps } from '../draw/swimLanes/paintSteps.ts';
import { legibleWindow, markedExtentOf } from '../state/stepWindows.ts';
import type { ViewParts } from './showTrace.ts';

const oneLineLane = { height: 20, barTop: 3, barHeight: 14 };
const indent = 10;

/** Resolves to the number of events that it has found. */
export async function showOrder(parts: ViewParts, passing: PassingOrder | null): Promise<number> {
  const { source, store, rowControl } = parts.context;
  await source.whenComplete();
  const subject = await source.decidingOrder();
  if (subject === null) return 0;
  await rowControl.setSubject(subject);
  if (passing !== null) {
    const section = createPassingSection(parts, passing);
    parts.area.lanes.element.parentElement!.after(section);
    store.subscribe(({ rowOptions }) => section.toggleAttribute('hidden', rowOptions.subject !== subject));
  }
  return subject.notes!.length;
}

function createPassingSection({ theme }: ViewParts, { rows, picture }: PassingOrder): HTMLElement {
  const title = t('The order that passes');
  const rowSize = picture.hasTwoLines ? twoLineLane : oneLineLane;
  const deciding = picture.steps.filter(({ isMarked }) => isMarked).flatMap(({ effects }) => effects);
  const canvas = element('canvas', { role: 'img', 'aria-label': deciding.join(' → ') });
  const labels = rows.map(({ label, level, kind }, at) => {
    const line = element(kind === 'thread' ? 'b' : 'div', { title: label }, at === 0 ? title : label);
    Object.assign(line.style, { lineHeight: `${rowSize.height}px`, paddingLeft: `${indent * (level + 1)}px` });
    return line;
  });
  const height = rows.length * rowSize.height;
  canvas.style.height = `${height}px`;
  const ctx = context2d(canvas, {});
  const boxes = rows.map(({ hue }, at) => ({ ...rowSize, hue, y: at * rowSize.height }));
  const paint = (): void => {
    const width = canvas.clientWidth;
    const { folds } = picture;
    const window = legibleWindow(picture, width, markedExtentOf(picture) ?? { fromX: 0, toX: 0 });
    const scale = {
      fromNs: window.fromNs,
      nsPerPixel: spanOf(foldWindow(folds, window)) / width,
      width,
      height,
      scrollTop: 0,
      rows: boxes,
      folds,
    };
    resizeCanvas(ctx, width, height);
    ctx.clearRect(0, 0, width, height);
    if (width > 0) paintSteps(ctx, picture, { step: -1, messages: new Set() }, scale, theme.colors);
  };
  new ResizeObserver(paint).observe(canvas);
  theme.onChange(paint);
  return element('section', { class: 'passing-order', 'aria-label': title, tabindex: 0 }, element('div', {}, ...labels), canvas);
}
