// A list of steps, each with the color of its thread, its source location and its time.

import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { CauseStep } from '../../../src/protocol/causes.ts';
import { element } from '../../dom/element.ts';
import { cssHue } from '../../theme/theme.ts';
import { type LinkActions, sourceLink } from '../phrases.ts';

export interface StepItem {
  readonly step: CauseStep;
  /** Null for the selected step. */
  readonly go: (() => void) | null;
  /** A letter in place of the dot. */
  readonly name?: string;
}

/** @param isChain - whether each step leads to its neighbor */
export function stepList(items: readonly StepItem[], isChain: boolean, links: LinkActions): HTMLElement | null {
  return items.length === 0
    ? null
    : element('ol', { class: isChain ? 'steps chain' : 'steps' }, ...items.map((item) => stepItem(item, links)));
}

export function threadDot({ hue, thread }: Pick<CauseStep, 'hue' | 'thread'>): HTMLElement {
  const dot = element('span', { class: 'thread-dot', title: thread, 'aria-hidden': 'true' });
  dot.style.background = cssHue(hue);
  return dot;
}

function stepItem({ step, go, name }: StepItem, links: LinkActions): HTMLElement {
  const source = step.source && sourceLink(step.source, links.reveal, shortLocation(step.source));
  const thread = name === undefined ? null : element('span', { class: 'dim' }, `(${step.thread}) `);
  return element(
    'li',
    { 'aria-current': go === null ? 'step' : null },
    name === undefined ? threadDot(step) : element('span', { class: 'letter' }, name),
    element('span', {}, go === null ? element('b', {}, step.text) : stepLink(step.text, go), ' ', thread, source),
    element('span', { class: 'time' }, step.time),
  );
}

/** Not a button, because the source location could not continue its last line. */
function stepLink(text: string, go: () => void): HTMLElement {
  const link = element('a', { class: 'step', role: 'link', tabindex: 0 }, text);
  link.addEventListener('click', go);
  link.addEventListener('keydown', ({ key }) => key === 'Enter' && go());
  return link;
}
