// Messages in place of the timeline, such as progress, an empty trace or a read error, and the banners above it.

import type { RunExcerpt } from '../../src/model/launch.ts';
import type { Overview } from '../../src/protocol/timelineSource.ts';
import { formatDuration } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, element, replaceChildren } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';

/** The progress of opening a trace. A `fraction` of null means that the progress is unknown. */
export function progressState(): { readonly element: HTMLElement; show(text: string, fraction: number | null): void } {
  const caption = element('p', {});
  const bar = element('progress', { max: 1, 'aria-label': t('Opening the trace') });
  const box = element('div', { class: 'box' }, element('h1', {}, t('Opening the trace')), bar, caption);
  return {
    element: element('div', { class: 'state', 'data-state': 'opening' }, box),
    show(text, fraction) {
      caption.textContent = text;
      if (fraction === null) bar.removeAttribute('value');
      else bar.value = fraction;
    },
  };
}

/** The error for a trace that can't be read, with a suggestion. */
export function unreadableState(message: string): HTMLElement {
  return element(
    'div',
    { class: 'state', role: 'alert', 'data-state': 'unreadable' },
    element(
      'div',
      { class: 'box' },
      element('h1', {}, t('This trace cannot be read')),
      element('p', {}, message),
      element('p', {}, t('Export the trace again, or record the program again.')),
    ),
  );
}

/** For a complete trace without any tasks. */
export function emptyState(overview: Overview): HTMLElement {
  const ended = overview.ended === null ? t('The exit status of the program was not recorded.') : t('Program status: {0}.', overview.ended);
  return element(
    'div',
    { class: 'state', 'data-state': 'empty' },
    element(
      'div',
      { class: 'box' },
      element('h2', {}, t('Nothing was recorded')),
      element('p', {}, t('No task of the program was recorded. {0}', ended)),
      element('p', {}, t('Check that the command starts a supported Node.js and does not remove NODE_OPTIONS.')),
    ),
  );
}

/** The banner while only the first part of the trace has been read. */
export function partialBanner(): HTMLElement {
  return element(
    'div',
    { class: 'banner mild', role: 'status', 'data-state': 'part' },
    element('p', { class: 'what' }, t('Loading the rest of the trace…')),
  );
}

/** For a live trace without any tasks yet. */
export function waitingState(): HTMLElement {
  return element(
    'div',
    { class: 'state', 'data-state': 'waiting' },
    element(
      'div',
      { class: 'box' },
      element('h2', {}, t('Recording')),
      element('p', {}, t('The timeline appears with the first event of the program.')),
    ),
  );
}

function excerptText({ fromNs, toNs, runNs }: RunExcerpt, hasEnded: boolean): string {
  const [from, to] = [formatDuration(fromNs), formatDuration(toNs)];
  // While the program runs, earlier parts can't be loaded.
  if (!hasEnded && toNs === runNs) return t('Only the part after {0} of this long run is loaded.', from);
  return t(
    'Only the part from {0} to {1} of this long run is loaded. Other parts are loaded when you go to their time, if the file contains them.',
    from,
    to,
  );
}

/** The banner with the program's error and the gaps of the trace. Null if there are neither. */
export function createBanner(overview: Overview, onResize: () => void): HTMLElement | null {
  const lines = [
    ...(overview.failed && overview.ended !== null ? [t('The program failed: {0}.', overview.ended)] : []),
    ...(overview.stopped && overview.ended !== null ? [t('The program has ended: {0}.', overview.ended)] : []),
    ...(overview.excerpt === null ? [] : [excerptText(overview.excerpt, overview.ended !== null)]),
    ...overview.gaps,
  ];
  if (lines.length === 0) return null;
  const what = element('div', { class: 'what' });
  replaceChildren(
    what,
    ...lines.slice(0, 6).map((line) => element('p', {}, line)),
    lines.length > 6 ? element('p', { class: 'dim' }, t('and {0} more', String(lines.length - 6))) : null,
  );
  const banner = element('div', { class: overview.failed ? 'banner' : 'banner mild', role: 'alert' });
  replaceChildren(
    banner,
    icon('alarm'),
    what,
    button(
      { 'aria-label': t('Close notification'), title: t('Close') },
      () => {
        banner.remove();
        onResize();
      },
      icon('close'),
    ),
  );
  return banner;
}
