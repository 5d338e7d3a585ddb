// The parts that summaries share: a line of figures, and a ranking with bars.

import type { Figure, Ranking } from '../../src/protocol/statistics.ts';
import { formatDuration } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { barList, section } from '../dom/sections.ts';
import { type LinkActions, phraseNodes } from '../panels/phrases.ts';
import { cssHue } from '../theme/theme.ts';

export function figureList(figures: readonly Figure[]): HTMLElement | null {
  const items = figures.map(({ name, value }) => element('div', {}, element('dt', {}, name), element('dd', {}, value)));
  return items.length === 0 ? null : element('dl', { class: 'figures' }, ...items);
}

export function remark(text: string | null): HTMLElement | null {
  return text === null ? null : element('p', { class: 'section dim' }, text);
}

/** Null if the ranking is empty. */
export function rankingSection({ title, aside, state, entries, restNs }: Ranking, links: LinkActions): HTMLElement | null {
  if (entries.length === 0) return null;
  const bars = entries.map(({ label, ns, hue }) => ({
    label: phraseNodes(label, links),
    value: formatDuration(ns),
    fraction: ns / entries[0].ns,
    color: cssHue(hue, state === 'running' ? 'fill' : 'calling'),
  }));
  const rest = restNs > 0 ? element('p', {}, t('and {0} elsewhere', formatDuration(restNs))) : null;
  const created = section(title, aside, barList(bars), rest);
  created.querySelectorAll('.bar').forEach((bar, at) => {
    if (entries[at].note.length > 0) bar.before(element('small', {}, ...phraseNodes(entries[at].note, links)));
  });
  created.classList.add('ranking');
  return created;
}
