// Shows the details of the selection in the side panel, and announces them to screen readers.

import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { showDetail } from '../panels/detail.ts';
import { screenReaderText } from '../panels/screenReaderText.ts';
import type { LiveMode } from './liveMode.ts';
import type { SidePanel } from './sidePanel.ts';
import type { ViewContext } from './viewContext.ts';

/** Keeps `pages` up to date. Returns the element that describes the timeline to screen readers. */
export function showSelectionDetails(context: ViewContext, pages: SidePanel['pages'], live: LiveMode): HTMLElement {
  const { store, links, copy, announcer } = context;
  const description = element('p', { class: 'visually-hidden', id: 'selection-text' });
  store.subscribe(({ detail }, before) => {
    if (detail === before.detail) return;
    if (detail !== null) showDetail(pages.selection, detail, links, copy);
    const announcement = detail === null ? t('Nothing selected') : screenReaderText(detail);
    description.textContent = announcement;
    // Live updates change the details repeatedly; only a new selection is announced.
    if (!live.updates?.isUpdating) announcer.announce(announcement);
  });
  return description;
}
