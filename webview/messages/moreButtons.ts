// The buttons above the diagram, which show that it goes on beyond the view, and lead there.

import { findMore } from '../../src/layout/diagram/diagram.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import type { DiagramControl } from './diagramControl.ts';

export function createMoreButtons(control: DiagramControl): HTMLElement {
  const earlier = button({ class: 'link', hidden: true }, () => control.pan(-0.8), `◂ ${t('Earlier events')}`);
  const later = button({ class: 'link', hidden: true }, () => control.pan(0.8), `${t('Later events')} ▸`);
  control.store.subscribe(({ diagram, range }) => {
    if (diagram === null) return;
    const { hasEarlier, hasLater } = findMore(diagram, range);
    [earlier.hidden, later.hidden] = [!hasEarlier, !hasLater];
  });
  return element('div', { class: 'more-events' }, earlier, later);
}
