// Shows the details of the selection in the side panel, or the findings if nothing is selected, and announces them to screen readers.

import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { showDetail } from '../panels/detail.ts';
import { type FindingActions, findingsTitle, showFindings } from '../panels/findings.ts';
import { screenReaderText } from '../panels/screenReaderText.ts';
import type { LiveMode } from './liveMode.ts';
import type { SidePanel } from './sidePanel.ts';
import type { ViewContext } from './viewContext.ts';

/** Keeps `pages` up to date. Returns the element that describes the timeline to screen readers. */
export function showSelectionDetails(context: ViewContext, pages: SidePanel['pages'], live: LiveMode): HTMLElement {
  const { store, links, copy, announcer, showTargets, onError } = context;
  const description = element('p', { class: 'visually-hidden', id: 'selection-text' });
  let visited = '';
  const actions: FindingActions = {
    reveal: links.reveal,
    show(id) {
      visited = id;
      showTargets.show({ kind: 'finding', id }, 1).catch(onError);
    },
  };
  showFindings(pages.run, null, actions, visited);
  store.subscribe(({ detail, findings }, before) => {
    if (detail === before.detail && (detail !== null || findings === before.findings)) return;
    if (detail === null) showFindings(pages.run, findings, actions, visited);
    else showDetail(pages.selection, detail, links, copy);
    const announcement =
      detail !== null ? screenReaderText(detail) : before.detail !== null ? t('Nothing selected') : findingsTitle(findings);
    description.textContent = announcement;
    // Live updates change the details repeatedly; only a new selection is announced.
    if (!live.updates?.isUpdating) announcer.announce(announcement);
  });
  return description;
}
