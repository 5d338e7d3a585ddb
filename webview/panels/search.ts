// The search box with its list of matches.

import type { SearchResult, Selection } from '../../src/protocol/timelineSource.ts';
import { formatCount, formatInstant } from '../../src/text/format.ts';
import { t, translateCount } from '../../src/text/translate.ts';
import { element, replaceChildren } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';

const maxMatches = 50;
const typingDelayMs = 80;

export interface SearchBox {
  readonly element: HTMLElement;
  focus(): void;
  /** Repeats the search after a live update, because the indexes of the matches have changed. */
  refresh(): void;
}

export function createSearchBox(
  search: (query: string, limit: number) => Promise<SearchResult>,
  select: (selection: Selection) => void,
  announce: (text: string) => void,
  onLeave: () => void,
): SearchBox {
  const input = element('input', {
    type: 'text',
    role: 'combobox',
    placeholder: t('Search names'),
    'aria-label': t('Search'),
    'aria-expanded': 'false',
    'aria-controls': 'search-results',
    'aria-autocomplete': 'list',
    title: t('Search by name (/)'),
    spellcheck: 'false',
    autocomplete: 'off',
  });
  const count = element('span', { class: 'count', 'aria-hidden': 'true' });
  const list = element('ul', { class: 'results', role: 'listbox', id: 'search-results', 'aria-label': t('Search results'), hidden: true });
  const box = element('div', { class: 'search', role: 'search' }, icon('search'), input, count, list);
  let answer: SearchResult = { total: 0, matches: [], problem: null };
  /** The query of `answer`, which may be older than the text in the input. */
  let answeredQuery = '';
  let current = -1;
  let typingTimer: ReturnType<typeof setTimeout> | undefined;

  const open = (shown: boolean): void => {
    list.hidden = !shown;
    input.setAttribute('aria-expanded', String(shown));
  };
  const highlight = (next: number): void => {
    const options = list.querySelectorAll('[role="option"]');
    options[current]?.setAttribute('aria-selected', 'false');
    current = next;
    options[current]?.setAttribute('aria-selected', 'true');
    options[current]?.scrollIntoView({ block: 'nearest' });
    input.setAttribute('aria-activedescendant', current < 0 ? '' : `match-${current}`);
    count.textContent =
      answer.total === 0
        ? ''
        : current < 0
          ? formatCount(answer.total)
          : t('{0} of {1}', formatCount(current + 1), formatCount(answer.total));
  };
  const choose = (index: number): void => {
    const match = answer.matches[index];
    if (match === undefined) return;
    highlight(index);
    select(match.selection);
  };
  const searchNow = async (): Promise<void> => {
    const query = input.value.trim();
    current = -1;
    clearTimeout(typingTimer);
    if (query === '') {
      answeredQuery = '';
      answer = { total: 0, matches: [], problem: null };
      count.textContent = '';
      open(false);
      return;
    }
    const result = await search(query, maxMatches);
    if (input.value.trim() !== query) return;
    answer = result;
    answeredQuery = query;
    fill(list, answer, query, choose);
    open(true);
    highlight(-1);
    announce(answer.problem ?? translateCount(answer.total, 'match', 'matches'));
  };

  /** Selects the highlighted match of an open list, else the next or previous one. Searches first if the text has changed. */
  const selectMatch = async (backwards: boolean): Promise<void> => {
    if (input.value.trim() !== answeredQuery) await searchNow();
    const matches = answer.matches.length;
    if (matches === 0) return;
    const isHighlighted = !list.hidden && current >= 0;
    choose(backwards ? (Math.max(current, 0) + matches - 1) % matches : isHighlighted ? current : (current + 1) % matches);
    open(false);
  };
  const announceError = (error: unknown): void => announce(error instanceof Error ? error.message : String(error));

  input.addEventListener('input', () => {
    clearTimeout(typingTimer);
    typingTimer = setTimeout(() => void searchNow().catch(announceError), typingDelayMs);
  });
  input.addEventListener('focus', () => open(answer.matches.length > 0));
  box.addEventListener('focusout', (event) => {
    if (!box.contains(event.relatedTarget as Node | null)) open(false);
  });
  input.addEventListener('keydown', (event) => {
    const matches = answer.matches.length;
    if (event.key === 'Escape') {
      if (list.hidden) onLeave();
      open(false);
    } else if (event.key === 'Enter') void selectMatch(event.shiftKey).catch(announceError);
    else if (matches === 0) return;
    else if (event.key === 'ArrowDown') {
      open(true);
      highlight((current + 1) % matches);
    } else if (event.key === 'ArrowUp') highlight((current + matches - 1) % matches);
    else return;
    event.preventDefault();
  });
  const refresh = async (): Promise<void> => {
    const query = answeredQuery;
    if (query === '') return;
    const highlighted = current;
    const result = await search(query, maxMatches);
    if (answeredQuery !== query) return;
    answer = result;
    fill(list, answer, query, choose);
    highlight(highlighted < answer.matches.length ? highlighted : -1);
  };
  return { element: box, focus: () => input.select(), refresh: () => void refresh().catch(announceError) };
}

function fill(list: HTMLElement, answer: SearchResult, query: string, choose: (index: number) => void): void {
  const options = answer.matches.map((match, index) => {
    const option = element(
      'li',
      { role: 'option', id: `match-${index}`, 'aria-selected': 'false' },
      element('span', { class: 'name' }, match.title),
      element('span', { class: 'facts' }, match.facts === '' ? formatInstant(match.startNs) : match.facts),
    );
    // Not `click`: the input would lose the focus before, which closes the list.
    option.addEventListener('pointerdown', (event) => {
      event.preventDefault();
      choose(index);
    });
    return option;
  });
  const note =
    answer.problem ??
    (answer.total === 0
      ? t('No results found for “{0}”.', query)
      : answer.total > answer.matches.length
        ? t('Showing the first {0} of {1} results.', String(answer.matches.length), formatCount(answer.total))
        : null);
  replaceChildren(list, ...options, note === null ? null : element('li', { class: 'note', role: 'presentation' }, note));
}
