// The search box, which searches while the user types.

import type { SearchResult, Selection } from '../../src/protocol/timelineSource.ts';
import { t, translateCount } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { noMatches, SearchResults } from './searchResults.ts';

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
  const input = createInput();
  const results = new SearchResults(input, select);
  const box = element('div', { class: 'search', role: 'search' }, icon('search'), input, results.count, results.list);
  const announceError = (error: unknown): void => announce(error instanceof Error ? error.message : String(error));
  let typingTimer: ReturnType<typeof setTimeout> | undefined;

  async function searchNow(): Promise<void> {
    const query = input.value.trim();
    clearTimeout(typingTimer);
    const answer = query === '' ? noMatches : await search(query, maxMatches);
    if (input.value.trim() !== query) return;
    results.show(query, answer);
    results.setOpen(query !== '');
    if (query !== '') announce(answer.problem ?? translateCount(answer.total, 'match', 'matches'));
  }
  async function selectMatch(backwards: boolean): Promise<void> {
    if (input.value.trim() !== results.query) await searchNow();
    results.selectMatch(backwards);
  }
  async function refresh(): Promise<void> {
    const { query } = results;
    if (query === '') return;
    const answer = await search(query, maxMatches);
    if (results.query === query) results.update(answer);
  }

  input.addEventListener('input', () => {
    clearTimeout(typingTimer);
    typingTimer = setTimeout(() => void searchNow().catch(announceError), typingDelayMs);
  });
  input.addEventListener('focus', () => results.setOpen(results.hasMatches));
  box.addEventListener('focusout', (event) => {
    if (!box.contains(event.relatedTarget as Node | null)) results.setOpen(false);
  });
  listenToKeys(input, results, (backwards) => void selectMatch(backwards).catch(announceError), onLeave);
  return { element: box, focus: () => input.select(), refresh: () => void refresh().catch(announceError) };
}

function listenToKeys(input: HTMLElement, results: SearchResults, onEnter: (backwards: boolean) => void, onLeave: () => void): void {
  input.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') {
      if (results.list.hidden) onLeave();
      results.setOpen(false);
    } else if (event.key === 'Enter') onEnter(event.shiftKey);
    else if (!results.hasMatches) return;
    else if (event.key === 'ArrowDown') {
      results.setOpen(true);
      results.moveHighlight(1);
    } else if (event.key === 'ArrowUp') results.moveHighlight(-1);
    else return;
    event.preventDefault();
  });
}

function createInput(): HTMLInputElement {
  return element('input', {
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
}
