// The details of the selection: its facts, the history of the task or the causes of a wait, and the vector clock.

import type { Detail } from '../../src/protocol/timelineSource.ts';
import { formatCount } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, element, replaceChildren } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { type LinkActions, phraseNodes } from './phrases.ts';

export function showDetail(panel: HTMLElement, detail: Detail, links: LinkActions, copy: (text: string) => void): void {
  replaceChildren(panel, element('div', { class: 'detail' }, facts(detail, links, copy), story(detail, links), vectorClock(detail)));
}

function facts(detail: Detail, links: LinkActions, copy: (text: string) => void): HTMLElement {
  const list = element('dl');
  for (const { name, value } of detail.facts) list.append(element('dt', {}, name), element('dd', {}, ...phraseNodes(value, links)));
  const copyButton = button({ title: t('Copy details (C)'), 'aria-label': t('Copy details') }, () => copy(detail.plain), icon('copy'));
  return element(
    'section',
    { 'aria-label': t('Properties') },
    element('h2', {}, detail.kind),
    element('p', { class: 'headline' }, detail.title, ' ', copyButton),
    list,
  );
}

function story(detail: Detail, links: LinkActions): HTMLElement | null {
  const { title, lines } = detail.story;
  if (lines.length === 0) return null;
  const list = element('ol', { class: 'story' });
  for (const line of lines) {
    const text = element('span', { class: 'text' }, ...phraseNodes(line.text, links));
    text.style.setProperty('--indent', String(line.indent));
    list.append(element('li', {}, element('span', { class: 'time' }, line.time), text));
  }
  return element('section', { 'aria-label': t('History') }, element('h2', {}, title), list);
}

function vectorClock(detail: Detail): HTMLElement | null {
  if (detail.vectorClock.length === 0) return null;
  const body = element('tbody');
  for (const { thread, value, own } of detail.vectorClock) {
    body.append(
      element('tr', { class: own ? 'own' : null }, element('th', { scope: 'row' }, thread), element('td', {}, formatCount(value))),
    );
  }
  return element(
    'section',
    { 'aria-label': t('Vector clock') },
    element('h2', {}, t('Vector clock')),
    element('table', { class: 'clock' }, body),
  );
}
