// Shows each note on the timeline: a line at its time, with its text at the lower edge.

import type { Note } from '../../src/protocol/notes.ts';
import { button, element, replaceChildren } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { fractionAt } from '../state/timeWindow.ts';
import type { Store, ViewState } from '../state/viewState.ts';
import type { Notebook } from './notebook.ts';

/** Beyond this fraction of the width, a text may be at the left of its line. */
const flipAt = 0.85;

/** Keyboard and screen readers use the list in the panel instead. */
export function createNoteFlags(notebook: Notebook, store: Store<ViewState>, goTo: (note: Note) => void): HTMLElement {
  const layer = element('div', { class: 'note-flags', 'aria-hidden': 'true' });
  let flags: readonly HTMLElement[] = [];
  const fractionOf = ({ timeNs }: Note): number => fractionAt(store.get().window, timeNs);
  const place = (): void => placeFlags(flags, notebook.get().notes.map(fractionOf));
  const flagOf = (note: Note): HTMLElement =>
    element(
      'div',
      {},
      button({ title: note.text, tabindex: -1 }, () => goTo(note), icon('note'), element('span', {}, note.text)),
    );
  const show = (): void => {
    flags = notebook.get().notes.map(flagOf);
    replaceChildren(layer, ...flags);
    place();
  };
  // Otherwise the timeline captures the pointer.
  layer.addEventListener('pointerdown', (event) => event.stopPropagation());
  store.subscribe((now, before) => now.window !== before.window && place());
  notebook.subscribe(show);
  show();
  return layer;
}

/** A text ends where the next note begins. */
function placeFlags(flags: readonly HTMLElement[], fractions: readonly number[]): void {
  for (const [i, at] of fractions.entries()) {
    const room = Math.min(1, fractions[i + 1] ?? 1) - at;
    const roomBefore = (at - Math.max(0, fractions[i - 1] ?? 0)) / 2;
    const isFlipped = at > flipAt && roomBefore > room;
    flags[i].hidden = at < 0 || at > 1;
    flags[i].classList.toggle('flipped', isFlipped);
    flags[i].style.translate = `${at * 100}cqw`;
    flags[i].style.width = `${(isFlipped ? roomBefore : room) * 100}%`;
  }
}
