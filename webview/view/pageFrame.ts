// The layout of a view: arranges its parts and adds the splitters between them.

import type { Overview } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { emptyState, progressState, waitingState } from '../panels/states.ts';

interface FrameParts {
  readonly toolbar: HTMLElement;
  readonly findingLines: HTMLElement;
  readonly minimap: HTMLElement;
  /** At the left of the minimap. */
  readonly caption: HTMLElement;
  /** At the left of the axis. */
  readonly corner: HTMLElement;
  readonly axis: HTMLElement;
  readonly lanes: HTMLElement;
  readonly outline: HTMLElement;
  readonly table: HTMLElement;
  readonly detailsBar: HTMLElement;
  readonly panel: HTMLElement;
  /** Says what the trace lacks. */
  readonly notice: HTMLElement;
  /** Elements outside the top-to-bottom layout, such as dialogs and live regions. */
  readonly floating: readonly HTMLElement[];
}

export interface PageFrame {
  readonly element: HTMLElement;
  /** Updates the layout when the trace was loaded or has changed. `live`: the program still runs. */
  show(overview: Overview, live: boolean): void;
  /** Shows another view in the place of the timeline and its panel; null shows them again. */
  cover(other: HTMLElement | null): void;
}

/** Until {@link PageFrame.show} is called, the view is inert and shows that the trace is being opened. */
export function createFrame(parts: FrameParts): PageFrame {
  const view = element('div', { class: 'view', 'aria-busy': 'true' });
  const lanes = element('div', { class: 'lanes-frame' }, parts.lanes, parts.outline, columnSplitter(view, parts.corner));
  const placeholderFor = (overview: Overview, live: boolean): HTMLElement | null =>
    overview.counts.tasks > 0 ? null : live ? waitingState() : emptyState(overview);
  const progress = progressState();
  progress.show(t('Loading lanes and events'), null);
  let placeholder: HTMLElement | null = progress.element;
  const overviewRow = element(
    'div',
    { class: 'overview' },
    parts.caption,
    element('span', { class: 'extent' }, t('Whole run')),
    parts.minimap,
  );
  const axisRow = element('div', { class: 'axis-row' }, parts.corner, parts.axis);
  const stage = element('main', { class: 'stage' }, axisRow, lanes, overviewRow, tableSplitter(view, parts.table), parts.table);
  const workspace = element('div', { class: 'workspace' }, stage, panelSplitter(view, parts.panel), parts.detailsBar, parts.panel);
  view.append(parts.toolbar, parts.findingLines, workspace, element('footer', {}, parts.notice), ...parts.floating);
  // Everything but the progress message, which screen readers have to reach.
  const inertParts = [view, workspace, stage, lanes]
    .flatMap((parent) => [...parent.children] as HTMLElement[])
    .filter((part) => !part.contains(lanes));
  for (const part of inertParts) part.inert = true;
  lanes.append(placeholder);
  let cover: HTMLElement | null = null;
  return {
    element: view,
    cover(other) {
      cover?.remove();
      cover = other;
      if (other !== null) workspace.append(other);
      view.classList.toggle('covered', other !== null);
    },
    show(overview, live) {
      for (const part of inertParts) part.inert = false;
      view.removeAttribute('aria-busy');
      placeholder?.remove();
      placeholder = placeholderFor(overview, live);
      if (placeholder !== null) lanes.append(placeholder);
    },
  };
}

function columnSplitter(view: HTMLElement, corner: HTMLElement): HTMLElement {
  return createSplitter({
    label: t('Label column width'),
    axis: 'column',
    minSize: 60,
    maxSize: () => view.clientWidth * 0.6,
    resized: corner,
    sign: 1,
    resize: (pixels) => view.style.setProperty('--label-width', `${pixels}px`),
  });
}

function tableSplitter(view: HTMLElement, table: HTMLElement): HTMLElement {
  return createSplitter({
    label: t('Table height'),
    axis: 'row',
    minSize: 80,
    maxSize: () => view.clientHeight * 0.8,
    resized: table,
    sign: -1,
    resize: (pixels) => view.style.setProperty('--table-height', `${pixels}px`),
  });
}

function panelSplitter(view: HTMLElement, panel: HTMLElement): HTMLElement {
  return createSplitter({
    label: t('Panel height'),
    axis: 'row',
    minSize: 60,
    maxSize: () => view.clientHeight * 0.7,
    resized: panel,
    sign: -1,
    resize: (pixels) => view.style.setProperty('--panel-height', `${pixels}px`),
  });
}

interface SplitterSettings {
  readonly label: string;
  readonly axis: 'column' | 'row';
  readonly minSize: number;
  maxSize(): number;
  readonly resized: HTMLElement;
  /** 1 if moving right or down enlarges the element, else −1. */
  readonly sign: 1 | -1;
  resize(pixels: number): void;
}

const keyStep = 16;

/** A splitter that resizes a column or row by dragging or with the arrow keys. */
function createSplitter(settings: SplitterSettings): HTMLElement {
  const bar = element('div', {
    class: `splitter-${settings.axis}`,
    role: 'separator',
    tabindex: 0,
    'aria-label': settings.label,
    'aria-orientation': settings.axis === 'column' ? 'vertical' : 'horizontal',
  });
  const current = (): number => (settings.axis === 'column' ? settings.resized.offsetWidth : settings.resized.offsetHeight);
  const set = (pixels: number): void => settings.resize(Math.round(Math.min(Math.max(pixels, settings.minSize), settings.maxSize())));
  const showValue = (): void => {
    bar.ariaValueNow = String(current());
    bar.ariaValueMin = String(Math.min(settings.minSize, current()));
    bar.ariaValueMax = String(Math.max(Math.round(settings.maxSize()), current()));
  };
  new ResizeObserver(showValue).observe(settings.resized);
  // The maximum also changes with the size of the window.
  bar.addEventListener('focus', showValue);
  let start: { readonly at: number; readonly size: number } | null = null;
  const position = (event: PointerEvent): number => (settings.axis === 'column' ? event.clientX : event.clientY);
  bar.addEventListener('pointerdown', (event) => {
    bar.setPointerCapture(event.pointerId);
    start = { at: position(event), size: current() };
    event.preventDefault();
  });
  bar.addEventListener('pointermove', (event) => {
    if (start !== null) set(start.size + (position(event) - start.at) * settings.sign);
  });
  const finish = (): void => {
    start = null;
  };
  bar.addEventListener('pointerup', finish);
  bar.addEventListener('pointercancel', finish);
  const [less, more] = settings.axis === 'column' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
  bar.addEventListener('keydown', (event) => {
    if (event.key !== less && event.key !== more) return;
    set(current() + keyStep * settings.sign * (event.key === more ? 1 : -1));
    event.preventDefault();
    event.stopPropagation();
  });
  return bar;
}
