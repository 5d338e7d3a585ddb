// Opens and closes a panel of details. In a wide and low view, the panel starts closed, and a bar has its summary in one line.

import { t } from '../../src/text/translate.ts';
import { afterPress } from '../dom/afterPress.ts';
import { updatePage } from '../dom/disclosure.ts';
import { button, type Child, element } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { followWideAndLow, isWideAndLow } from '../dom/wideAndLow.ts';
import type { OpenDetails } from '../host/savedView.ts';

export interface DetailsBar {
  /** Belongs right before the panel. */
  readonly element: HTMLElement;
  showSummary(summary: readonly Child[]): void;
  open(): void;
  close(): void;
  toggle(): void;
  /** Calls `listener` whenever the panel is open after a change, also of the layout. */
  onOpen(listener: () => void): void;
  capture(): OpenDetails;
  restore(state: OpenDetails): void;
}

export function createDetailsBar(panel: HTMLElement): DetailsBar {
  let state: OpenDetails = { wideAndLow: false, other: true };
  let onOpen = (): void => undefined;
  const layout = (): keyof OpenDetails => (isWideAndLow() ? 'wideAndLow' : 'other');
  const setOpen = (isOpen: boolean): void => restore({ ...state, [layout()]: isOpen });
  const toggle = (): void => setOpen(!state[layout()]);
  const summary = element('p', { class: 'details-summary' });
  const opener = button({ class: 'details-opener' }, toggle, t('Details'), icon('collapse'));

  function restore(newest: OpenDetails): void {
    state = newest;
    const isOpen = state[layout()];
    const losesFocus = !isOpen && panel.matches(':focus-within');
    panel.hidden = !isOpen;
    opener.ariaExpanded = String(isOpen);
    if (losesFocus) opener.focus();
    if (isOpen) onOpen();
  }
  restore(state);
  followWideAndLow(() => restore(state));
  return {
    element: element('div', { class: 'details-bar', role: 'region', 'aria-label': t('Summary') }, summary, opener),
    showSummary: (parts) => afterPress(summary, () => updatePage(summary, ...parts)),
    open: () => setOpen(true),
    close: () => setOpen(false),
    onOpen(listener) {
      onOpen = listener;
    },
    toggle,
    capture: () => state,
    restore,
  };
}
