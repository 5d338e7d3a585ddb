// The steps in the minimap's bands: their hover card, and how the pointer and the keyboard select them.

import { type Fold, unfoldTime } from '../../../src/layout/folds.ts';
import { spanOf, type TimeWindow } from '../../../src/layout/timeWindow.ts';
import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { BandSegment, RunStory, StoryItem } from '../../../src/protocol/runStory.ts';
import { formatCount, formatDuration } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { type Child, element, replaceChildren } from '../../dom/element.ts';
import { minHeightOfBothBands } from '../../draw/minimap/drawMinimap.ts';
import { timeAtPointer } from '../../input/minimapInput.ts';

export interface StepControl {
  /** In folded time. */
  bounds(): TimeWindow;
  folds(): readonly Fold[];
  story(): RunStory | null;
  select(item: StoryItem): void;
}

/** The keyboard skips shorter steps, if there are longer ones. */
const minShareOfRun = 0.005;

export function segmentAt(panel: HTMLElement, event: PointerEvent, { bounds, folds, story }: StepControl): BandSegment | undefined {
  const { top, height } = panel.getBoundingClientRect();
  const atNs = unfoldTime(folds(), timeAtPointer(panel, event, bounds()));
  const band = height >= minHeightOfBothBands && event.clientY < top + height / 2 ? 'program' : 'path';
  return story()?.[band].find(({ fromNs, toNs }) => fromNs <= atNs && atNs < toNs);
}

export function createStepCard(panel: HTMLElement, control: StepControl): HTMLElement {
  const card = element('div', { class: 'step-card', 'aria-hidden': 'true', hidden: true });
  panel.addEventListener('pointermove', (event) => {
    const segment = event.buttons === 0 ? segmentAt(panel, event, control) : undefined;
    card.hidden = segment === undefined;
    if (segment === undefined) return;
    replaceChildren(card, ...describeSegment(segment));
    card.style.left = `${Math.max(4, Math.min(event.clientX - 12, innerWidth - card.offsetWidth - 4))}px`;
    card.style.top = `${panel.getBoundingClientRect().bottom + 2}px`;
  });
  for (const type of ['pointerleave', 'pointerdown']) panel.addEventListener(type, () => card.toggleAttribute('hidden', true));
  return card;
}

function describeSegment({ fromNs, toNs, steps, largest: { action, ns } }: BandSegment): Child[] {
  const facts = [formatDuration(ns), ...(action.source === null ? [] : [shortLocation(action.source)])];
  const combined = t('The largest of {0} parts in {1}', formatCount(steps), formatDuration(toNs - fromNs));
  return [element('strong', {}, action.label), element('div', {}, facts.join(' · ')), steps === 1 ? null : element('div', {}, combined)];
}

export function listenToStepKeys(box: HTMLElement, { bounds, story, select }: StepControl): void {
  let atNs = -1;
  box.setAttribute(
    'aria-description',
    t('The up and down arrow keys select the parts of the critical path, or with Shift those of the program.'),
  );
  box.addEventListener('keydown', (event) => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    event.preventDefault();
    const all = story()?.[event.shiftKey ? 'program' : 'path'] ?? [];
    const long = all.filter((segment) => spanOf(segment) >= spanOf(bounds()) * minShareOfRun);
    const stops = long.length > 0 ? long : all;
    const next = event.key === 'ArrowDown' ? stops.find(({ fromNs }) => fromNs > atNs) : stops.findLast(({ fromNs }) => fromNs < atNs);
    if (next === undefined) return;
    atNs = next.fromNs;
    select(next.largest.select);
  });
}
