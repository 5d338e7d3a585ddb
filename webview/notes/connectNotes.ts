// Adds notes to a view: their list, their flags, and the commands that add and restore one.

import { zoomToInterval } from '../../src/layout/timeWindow.ts';
import { maxNoteLength, maxNotes, type Note, notesOfRun } from '../../src/protocol/notes.ts';
import { formatCount } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, element, replaceChildren } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { fractionInLanes, hasAxisChanged, type Store, type ViewState } from '../state/viewState.ts';
import { showCompleteExcerpt, type ViewParts } from '../view/showTrace.ts';
import { createNotebook, type Notebook } from './notebook.ts';
import { createNoteList, editNote } from './noteList.ts';

interface Notes {
  readonly notebook: Notebook;
  add(): Promise<void>;
  /** Restores a note if deleting it was the user's last action, and returns whether it was. */
  undoDelete(): boolean;
}

export function connectNotes(parts: ViewParts): Notes {
  const { context, area, panels, trace } = parts;
  const { host, store, announcer, onError } = context;
  const saved = notesOfRun(host.savedNotes, trace.overview.startedAt);
  const notebook = createNotebook(saved, (change) => void host.saveNote(change).catch(onError));
  const goTo = (note: Note): void =>
    void showCompleteExcerpt(parts, note.timeNs)
      .then(() => showNote(context, note))
      .catch(onError);
  panels.side.element.append(createNoteList(notebook, goTo));
  area.lanes.timeline.append(createNoteFlags(notebook, store, goTo));
  let changedIn = store.get();
  notebook.subscribe(() => {
    changedIn = store.get();
  });
  return {
    notebook,
    async add() {
      if (notebook.get().notes.length >= maxNotes) announcer.showToast(t('A run can have at most {0} notes', formatCount(maxNotes)));
      else editNote(await emptyNote(context), (note) => notebook.replace(null, note));
    },
    undoDelete() {
      const { deleted } = notebook.get();
      if (deleted === null || store.get().window !== changedIn.window || store.get().selection !== changedIn.selection) return false;
      notebook.replace(null, deleted);
      return true;
    },
  };
}

/** On the selected item, else on the time under the pointer, at the start of the selected area, or in the middle of the view. */
async function emptyNote({ store, source }: ViewContext): Promise<Note> {
  const { selection, position, detail, cursorNs, range, window } = store.get();
  if (selection === null || position === null || detail === null)
    return { timeNs: Math.max(0, Math.round(cursorNs ?? range?.fromNs ?? (window.fromNs + window.toNs) / 2)), text: '', item: null };
  const item = { title: (detail.titleWithoutValues ?? detail.title).slice(0, maxNoteLength), bookmark: await source.bookmark(selection) };
  return { timeNs: position.fromNs, text: '', item };
}

async function showNote({ source, store, navigation, links }: ViewContext, { timeNs, item }: Note): Promise<void> {
  const selection = item === null ? null : await source.findBookmark(item.bookmark);
  if (selection !== null) links.select(selection);
  else navigation.goTo(zoomToInterval(store.get().window, { fromNs: timeNs, toNs: timeNs }, navigation.bounds));
}

/** Beyond this fraction of the width, a text may be at the left of its line. */
const flipAt = 0.85;

/**
 * Shows each note on the timeline: a line at its time, with its text at the lower edge.
 * Keyboard and screen readers use the list in the panel instead.
 */
function createNoteFlags(notebook: Notebook, store: Store<ViewState>, goTo: (note: Note) => void): HTMLElement {
  const layer = element('div', { class: 'note-flags', 'aria-hidden': 'true' });
  let flags: readonly HTMLElement[] = [];
  const fractionOf = ({ timeNs }: Note): number => fractionInLanes(store.get(), timeNs);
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
  store.subscribe((now, before) => hasAxisChanged(now, before) && place());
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
