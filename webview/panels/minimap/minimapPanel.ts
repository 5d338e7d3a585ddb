// The minimap as a control for the visible time range, which can be moved, resized or drawn with the pointer, and moved by keyboard.

import { type Fold, foldWindow, unfoldWindow } from '../../../src/layout/folds.ts';
import { spanOf, type TimeWindow, wholeRun } from '../../../src/layout/timeWindow.ts';
import { runDuration } from '../../../src/model/trace/excerpt.ts';
import type { RunStory } from '../../../src/protocol/runStory.ts';
import type { Overview } from '../../../src/protocol/timelineSource.ts';
import { formatDuration, formatInstant } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { element } from '../../dom/element.ts';
import { drawMinimap, foldStartUp, type MinimapData, type MinimapScale, minimapX } from '../../draw/minimap/drawMinimap.ts';
import { context2d, resizeCanvas } from '../../draw/renderer.ts';
import { listenToArrowKeys, listenToDrags, type WindowControl } from '../../input/minimapInput.ts';
import type { Theme } from '../../theme/theme.ts';
import { createStepCard, listenToStepKeys, type StepControl, segmentAt } from './minimapSteps.ts';

export interface MinimapPanel {
  readonly element: HTMLElement;
  /** The names of its two bands. */
  readonly caption: HTMLElement;
  /** Redraws the minimap. Call it after a change of size, data or theme. */
  paint(data: MinimapData, theme: Theme): void;
  /** @param bounds - the time range that the minimap covers */
  setBounds(bounds: TimeWindow, overview: Pick<Overview, 'durationNs' | 'excerpt' | 'standstills'>): void;
  /** Updates the box for the visible time range. */
  show(window: TimeWindow): void;
}

export function createMinimapPanel(moveTo: (window: TimeWindow) => void, select: StepControl['select']): MinimapPanel {
  let story: MinimapData['story'] = null;
  let durationNs = 0;
  let loaded: TimeWindow | null = null;
  let breaks: readonly number[] = [];
  let bounds = wholeRun(durationNs);
  let folds: readonly Fold[] = [];
  const canvas = element('canvas', { 'aria-hidden': 'true' });
  const box = createWindowBox();
  const panel = element('div', { class: 'minimap' }, canvas, box);
  const context = context2d(canvas, { alpha: false });
  let shown = bounds;
  /** Reading it in each frame would force a layout. */
  let size = { width: 0, height: 0 };

  const scale = (): MinimapScale => ({ bounds, folds, durationNs, loaded, breaks, ...size });
  const show = (window: TimeWindow): void => {
    shown = window;
    box.classList.toggle('whole', window.fromNs <= 0 && window.toNs >= durationNs);
    const from = minimapX(scale(), window.fromNs);
    box.style.transform = `translateX(${from}px)`;
    box.style.width = `${minimapX(scale(), window.toNs) - from}px`;
    box.setAttribute('aria-valuenow', String(Math.round((((window.fromNs + window.toNs) / 2 - bounds.fromNs) / spanOf(bounds)) * 100)));
    const ends = [Math.max(0, window.fromNs), Math.min(durationNs, window.toNs)];
    box.setAttribute('aria-valuetext', t('{0} to {1}', ...ends.map((ns) => formatInstant(ns, spanOf(window) / 10))));
  };

  // The pointer and the keys move the window on the picture, so they work in folded time.
  const control: WindowControl & StepControl = {
    bounds: () => foldWindow(folds, bounds),
    shown: () => foldWindow(folds, shown),
    moveTo: (window) => moveTo(unfoldWindow(folds, window)),
    folds: () => folds,
    story: () => story,
    select,
  };
  listenToInput(panel, box, control);
  const card = panel.appendChild(createStepCard(panel, control));
  const pathLength = element('span');

  return {
    element: panel,
    caption: createCaption(pathLength),
    paint(data, theme) {
      size = { width: panel.clientWidth, height: panel.clientHeight };
      story = data.story;
      folds = foldStartUp(data.map.startUpNs ?? 0, durationNs);
      card.hidden = true;
      pathLength.textContent = story === null ? '' : noteOnPath(story);
      resizeCanvas(context, size.width, size.height);
      drawMinimap(context, data, scale(), theme);
    },
    setBounds(newBounds, overview) {
      bounds = newBounds;
      durationNs = runDuration(overview);
      loaded = overview.excerpt;
      breaks = overview.standstills?.map(({ atNs }) => atNs) ?? [];
    },
    show,
  };
}

function listenToInput(panel: HTMLElement, box: HTMLElement, control: WindowControl & StepControl): void {
  listenToDrags(panel, box, control, (event) => {
    const segment = segmentAt(panel, event, control);
    if (segment !== undefined) control.select(segment.largest.select);
  });
  listenToArrowKeys(box, control);
  listenToStepKeys(box, control);
}

function noteOnPath({ path, timeSpent, workload }: RunStory): string {
  if (path.length === 0) return workload?.tables[0].kind === 'requests' ? t('none for a server') : '';
  return timeSpent.knownFromNs === null ? formatDuration(timeSpent.totalNs) : '';
}

function createCaption(pathLength: HTMLElement): HTMLElement {
  const line = (name: string, note: HTMLElement, title: string): HTMLElement => element('div', { title }, element('b', {}, name), note);
  return element(
    'div',
    { class: 'caption' },
    line(
      t('Program'),
      element('span', {}, t('top-level code')),
      t('Shows what the top-level code ran and awaited, and after that, how busy the program was.'),
    ),
    line(
      t('Critical path'),
      pathLength,
      t('The work and the waits that determined how long the run took, in the colors of their threads. Solid: running. Tinted: waiting.'),
    ),
  );
}

function createWindowBox(): HTMLElement {
  const slider = { role: 'slider', tabindex: 0, 'aria-label': t('Visible time range'), 'aria-valuemin': 0, 'aria-valuemax': 100 };
  const edges = [element('span', { class: 'edge from' }), element('span', { class: 'edge to' })];
  return element('div', { class: 'window', ...slider }, ...edges);
}
