// The list of matches below the search box, according to the ARIA combobox pattern.

import type { SearchResult, Selection } from '../../../src/protocol/timelineSource.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { element } from '../../dom/element.ts';

export const noMatches: SearchResult = { total: 0, matches: [], problem: null };

export class SearchResults {
  readonly count: HTMLElement = element('span', { class: 'count', 'aria-hidden': 'true' });
  readonly list: HTMLElement = element('ul', {
    class: 'results',
    role: 'listbox',
    id: 'search-results',
    'aria-label': t('Search results'),
    tabindex: -1,
    hidden: true,
  });
  readonly #input: HTMLElement;
  readonly #select: (selection: Selection) => void;
  #query = '';
  #answer = noMatches;
  #highlighted = -1;

  constructor(input: HTMLElement, select: (selection: Selection) => void) {
    this.#input = input;
    this.#select = select;
    // Keeps the focus in the input while the scroll bar is dragged.
    this.list.addEventListener('mousedown', (event) => event.preventDefault());
  }

  /** The query of the matches, which may be older than the text in the input. */
  get query(): string {
    return this.#query;
  }

  get hasMatches(): boolean {
    return this.#answer.matches.length > 0;
  }

  show(query: string, answer: SearchResult): void {
    this.#query = query;
    this.#highlight(-1);
    this.update(answer);
  }

  /** Replaces the matches and keeps the position of the highlight. */
  update(answer: SearchResult): void {
    this.#answer = answer;
    fill(this.list, answer, this.#query, (index) => this.#choose(index));
    this.#highlight(this.#highlighted < answer.matches.length ? this.#highlighted : -1);
  }

  setOpen(isOpen: boolean): void {
    this.list.hidden = !isOpen;
    this.#input.setAttribute('aria-expanded', String(isOpen));
  }

  moveHighlight(by: 1 | -1): void {
    this.#highlight(this.#adjacent(by));
  }

  /** Selects the highlighted match of an open list, else the next or previous one. */
  selectMatch(backwards: boolean): void {
    if (!this.hasMatches) return;
    const takesHighlighted = !backwards && !this.list.hidden && this.#highlighted >= 0;
    this.#choose(takesHighlighted ? this.#highlighted : this.#adjacent(backwards ? -1 : 1));
    this.setOpen(false);
  }

  #adjacent(by: 1 | -1): number {
    const { length } = this.#answer.matches;
    const index = this.#highlighted + by;
    return index < 0 ? length - 1 : index % length;
  }

  #choose(index: number): void {
    this.#highlight(index);
    this.#select(this.#answer.matches[index].selection);
  }

  #highlight(index: number): void {
    const options = this.list.querySelectorAll('[role="option"]');
    options[this.#highlighted]?.setAttribute('aria-selected', 'false');
    this.#highlighted = index;
    options[index]?.setAttribute('aria-selected', 'true');
    options[index]?.scrollIntoView({ block: 'nearest' });
    this.#input.setAttribute('aria-activedescendant', index < 0 ? '' : `match-${index}`);
    const { total } = this.#answer;
    const count = index < 0 ? formatCount(total) : t('{0} of {1}', formatCount(index + 1), formatCount(total));
    this.count.textContent = this.#query === '' || this.#answer.problem !== null ? '' : count;
  }
}

/** Keeps the elements of the options, so that an update of a live trace does not take one from under the pointer or a screen reader. */
function fill(list: HTMLElement, answer: SearchResult, query: string, choose: (index: number) => void): void {
  const options = [...list.querySelectorAll('[role="option"]')];
  for (const outdated of [...options.splice(answer.matches.length), ...list.querySelectorAll('.note')]) outdated.remove();
  for (const [index, { title, facts }] of answer.matches.entries()) {
    const option = options[index] ?? list.appendChild(createOption(index, choose));
    for (const [at, text] of [title, facts].entries())
      if (option.children[at]!.textContent !== text) option.children[at]!.textContent = text;
  }
  const note =
    answer.problem ??
    (answer.total === 0
      ? t('No results found for “{0}”.', query)
      : answer.total > answer.matches.length
        ? t('Showing the first {0} of {1} results.', String(answer.matches.length), formatCount(answer.total))
        : null);
  const noteItem = (text: string): HTMLElement => element('li', { class: 'note', role: 'presentation' }, text);
  if (answer.note) list.prepend(noteItem(answer.note));
  if (note) list.append(noteItem(note));
}

function createOption(index: number, choose: (index: number) => void): HTMLElement {
  const attributes = { role: 'option', id: `match-${index}`, 'aria-selected': 'false' };
  const option = element('li', attributes, element('span', { class: 'name' }), element('span', { class: 'facts' }));
  // Not `click`: the input would lose the focus before, which closes the list.
  option.addEventListener('pointerdown', (event) => {
    event.preventDefault();
    choose(index);
  });
  return option;
}
