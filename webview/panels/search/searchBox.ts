// The field that finds items and filters the timeline while the user types.

import type { RowOptions } from '../../../src/layout/rows.ts';
import type { SearchResult, Selection } from '../../../src/protocol/timelineSource.ts';
import { t, translateCount } from '../../../src/text/translate.ts';
import { element } from '../../dom/element.ts';
import { icon, iconButton } from '../../dom/icons.ts';
import { noMatches, SearchResults } from './searchResults.ts';

const maxMatches = 50;
const typingDelayMs = 120;

interface SearchActions {
  search(query: string, limit: number): Promise<SearchResult>;
  filter(query: string): Promise<void>;
  /** Hides or shows the rows without matches. */
  toggleRows(): void;
  select(selection: Selection): void;
  announce(text: string): void;
  leave(): void;
  onError(error: unknown): void;
}

export class SearchBox {
  readonly element: HTMLElement;
  readonly #actions: SearchActions;
  readonly #input = createInput();
  readonly #results: SearchResults;
  readonly #rowsButton: HTMLElement;
  #typingTimer: ReturnType<typeof setTimeout> | undefined;
  /** The last valid query. */
  #filter = '';
  #pendingFilters = 0;

  constructor(actions: SearchActions) {
    const input = this.#input;
    const results = new SearchResults(input, actions.select);
    this.#actions = actions;
    this.#results = results;
    this.#rowsButton = iconButton('filter', t('Hide rows without matches'), actions.toggleRows);
    const clear = iconButton('close', t('Clear the filter'), () => {
      this.setQuery('');
      actions.leave();
    });
    this.element = searchFrame(input, results.count, this.#rowsButton, clear, results.list);
    input.addEventListener('input', () => {
      clearTimeout(this.#typingTimer);
      this.#typingTimer = setTimeout(() => void this.#searchNow().catch(actions.onError), typingDelayMs);
    });
    input.addEventListener('focus', () => results.setOpen(results.hasMatches));
    input.addEventListener('blur', () => results.setOpen(false));
    listenToKeys(input, results, (backwards) => void this.#selectMatch(backwards).catch(actions.onError), actions.leave);
  }

  focus(): void {
    this.#input.select();
  }

  /** As if the user had typed it. */
  setQuery(query: string): void {
    this.#input.value = query;
    this.#searchNow().catch(this.#actions.onError);
  }

  /** Shows the filter of the view, which may have been restored. */
  show({ filter, hideUnmatched }: RowOptions): void {
    this.#rowsButton.setAttribute('aria-pressed', String(hideUnmatched));
    if (this.#pendingFilters > 0 || filter === this.#filter) return;
    this.#filter = filter;
    this.setQuery(filter);
  }

  /** Repeats the search after the trace has changed. */
  refresh(): void {
    const { query } = this.#results;
    if (query === '') return;
    this.#actions
      .search(query, maxMatches)
      .then((answer) => this.#results.query === query && this.#results.update(answer), this.#actions.onError);
  }

  async #searchNow(): Promise<void> {
    const query = this.#input.value.trim();
    clearTimeout(this.#typingTimer);
    const answer = query === '' ? noMatches : await this.#actions.search(query, maxMatches);
    if (this.#input.value.trim() !== query) return;
    this.#results.show(query, answer);
    this.#results.setOpen(query !== '' && document.activeElement === this.#input);
    if (query !== '')
      this.#actions.announce(answer.problem ?? `${answer.note ?? ''} ${translateCount(answer.total, 'match', 'matches')}`.trim());
    if (answer.problem !== null || query === this.#filter) return;
    this.#filter = query;
    this.#pendingFilters++;
    await this.#actions.filter(query).finally(() => this.#pendingFilters--);
  }

  async #selectMatch(backwards: boolean): Promise<void> {
    if (this.#input.value.trim() !== this.#results.query) await this.#searchNow();
    this.#results.selectMatch(backwards);
  }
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
    placeholder: t('Search'),
    'aria-label': t('Search'),
    'aria-expanded': 'false',
    'aria-controls': 'search-results',
    'aria-autocomplete': 'list',
    title: t('Find by name, output, duration or source line, as in name > 50 ms or app.ts:12. Narrow it down with lane:name or kind:wait.'),
    maxlength: 1000,
    spellcheck: 'false',
    autocomplete: 'off',
  });
}

/** The look of the search in the header, which both views share. */
export function searchFrame(input: HTMLInputElement, ...controls: readonly HTMLElement[]): HTMLElement {
  const key = element('kbd', { 'aria-hidden': 'true' }, '/');
  return element('div', { class: 'search', role: 'search' }, icon('search'), input, key, ...controls);
}
