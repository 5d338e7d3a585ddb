// The bar with the tabs of a panel of details. While the panel is closed, the bar has its summary in one line.

import { t } from '../../src/text/translate.ts';
import { afterPress } from '../dom/afterPress.ts';
import { updatePage } from '../dom/disclosure.ts';
import { type Child, element } from '../dom/element.ts';
import { iconButton } from '../dom/icons.ts';
import { keepNumbersWhole } from '../dom/wholeNumbers.ts';

/** Only a view of this height has room for details that nobody has asked for. */
const tallQuery = '(height >= 860px)';

export interface DetailsBar {
  /** Belongs right before the panel. */
  readonly element: HTMLElement;
  showSummary(summary: readonly Child[]): void;
  open(): void;
  close(): void;
  toggle(): void;
  /** Calls `listener` whenever the panel is open after a change. */
  onOpen(listener: () => void): void;
  /** Whether the panel is open; null while the height of the view decides that. */
  capture(): boolean | null;
  restore(isOpen: boolean | null): void;
}

/** A click on one of the `tabs` opens the panel. `controls` are shown while it is open. */
export function createDetailsBar(panel: HTMLElement, tabs: HTMLElement, ...controls: readonly HTMLElement[]): DetailsBar {
  let chosen: boolean | null = null;
  const listeners: (() => void)[] = [];
  const tall = matchMedia(tallQuery);
  const summary = element('p', { class: 'details-summary' });
  const closer = iconButton('close', t('Close the details'), () => restore(false));
  const tools = element('div', { class: 'details-tools' }, ...controls, closer);

  function restore(newest: boolean | null): void {
    chosen = newest;
    const isOpen = chosen ?? tall.matches;
    const losesFocus = !isOpen && (panel.matches(':focus-within') || tools.matches(':focus-within'));
    panel.hidden = tools.hidden = !isOpen;
    summary.hidden = isOpen;
    if (losesFocus) tabs.querySelector<HTMLElement>('[aria-selected=true]')?.focus();
    if (isOpen) for (const listener of listeners) listener();
  }
  restore(null);
  tall.addEventListener('change', () => restore(chosen));
  // Before the tab turns its page, which has to be visible to be scrolled.
  for (const tab of tabs.children) tab.addEventListener('click', () => restore(true), { capture: true });
  return {
    element: element('div', { class: 'details-bar', role: 'region', 'aria-label': t('Summary') }, tabs, summary, tools),
    showSummary: (parts) =>
      afterPress(summary, () => {
        updatePage(summary, ...parts);
        keepNumbersWhole(summary);
      }),
    open: () => restore(true),
    close: () => restore(false),
    onOpen: (listener) => void listeners.push(listener),
    toggle: () => restore(panel.hidden === true),
    capture: () => chosen,
    restore,
  };
}
