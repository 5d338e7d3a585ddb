// Messages in place of the timeline, such as progress, an empty trace or a read error.

import type { Overview } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { type Attributes, type Child, element } from '../dom/element.ts';

/** The progress of opening a trace. A `fraction` of null means that the progress is unknown. */
export function progressState(): { readonly element: HTMLElement; show(text: string, fraction: number | null): void } {
  const caption = element('p', {});
  const bar = element('progress', { max: 1, 'aria-label': t('Opening the trace') });

  return {
    element: stateBox({ 'data-state': 'opening' }, element('h1', {}, t('Opening the trace')), bar, caption),
    show(text, fraction) {
      caption.textContent = text;
      if (fraction === null) bar.removeAttribute('value');
      else bar.value = fraction;
    },
  };
}

/** The error for a trace that can't be read, with a suggestion. */
export function unreadableState(message: string): HTMLElement {
  return errorState(t('This trace cannot be read'), message, t('Export the trace again, or record the program again.'));
}

/** For a complete trace without any tasks. */
export function emptyState(overview: Overview): HTMLElement {
  const ended = overview.ended === null ? t('The exit status of the program was not recorded.') : t('Program status: {0}.', overview.ended);
  return stateBox(
    { 'data-state': 'empty' },
    element('h2', {}, t('Nothing was recorded')),
    element('p', {}, t('No task of the program was recorded. {0}', ended)),
    element('p', {}, t('Check that the command starts a supported Node.js and does not remove NODE_OPTIONS.')),
  );
}

/** For a run whose program has not started yet. */
export function startingState(): HTMLElement {
  const title = t('Waiting for the program to start');
  const text = element('p', {}, t('This can take a while on a busy machine. The timeline then appears by itself.'));
  return stateBox(
    { role: 'status', 'data-state': 'starting' },
    element('h1', {}, title),
    element('progress', { 'aria-label': title }),
    text,
  );
}

/** For a live trace without any tasks yet. */
export function waitingState(): HTMLElement {
  const text = element('p', {}, t('The timeline appears with the first event of the program.'));
  return stateBox({ 'data-state': 'waiting' }, element('h2', {}, t('Recording')), text);
}

export function errorState(title: string, message: string, advice: string, action: Child = null): HTMLElement {
  const texts = [element('h1', {}, title), element('p', {}, message), element('p', {}, advice)];
  return stateBox({ role: 'alert', 'data-state': 'unreadable' }, ...texts, action);
}

function stateBox(attributes: Attributes, ...content: readonly Child[]): HTMLElement {
  return element('div', { class: 'state', ...attributes }, element('div', { class: 'box' }, ...content));
}
