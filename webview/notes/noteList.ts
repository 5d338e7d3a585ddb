// The list of notes at the end of the panel, and the dialog in which the user writes one.

import { maxNoteLength, type Note } from '../../src/protocol/notes.ts';
import { formatInstant } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, element, replaceChildren } from '../dom/element.ts';
import { type IconName, iconButton } from '../dom/icons.ts';
import { section } from '../dom/sections.ts';
import { showDialog } from '../panels/dialogs.ts';
import type { Notebook } from './notebook.ts';

export function createNoteList(notebook: Notebook, goTo: (note: Note) => void): HTMLElement {
  const list = element('div', { class: 'notes', tabindex: -1 });
  const show = (): void => {
    const { notes, deleted } = notebook.get();
    const hadFocus = list.matches(':focus-within');
    const undo = deleted === null ? null : button({ class: 'link' }, () => notebook.replace(null, deleted), t('Restore deleted note'));
    replaceChildren(list, section(t('Notes'), undo, element('ul', {}, ...notes.map((note) => itemOf(note, notebook, goTo)))));
    list.hidden = notes.length === 0 && deleted === null;
    if (hadFocus) (undo ?? list).focus();
  };
  notebook.subscribe(show);
  show();
  return list;
}

function itemOf(note: Note, notebook: Notebook, goTo: (note: Note) => void): HTMLElement {
  const tool = (name: IconName, title: string, run: () => void): HTMLElement =>
    iconButton(name, title, run, { 'aria-label': `${title}: ${placeOf(note)}` });
  const link = button({ class: 'link' }, () => goTo(note), placeOf(note));
  return element(
    'li',
    {},
    element('div', {}, element('p', {}, note.text), link),
    tool('edit', t('Edit note'), () => editNote(note, (edited) => notebook.replace(note, edited))),
    tool('close', t('Delete note'), () => notebook.replace(note, null)),
  );
}

function placeOf({ timeNs, item }: Note): string {
  return item === null ? formatInstant(timeNs) : `${formatInstant(timeNs)} · ${item.title}`;
}

/** @param save - not called if the user cancels; called with null for an empty text */
export function editNote(note: Note, save: (edited: Note | null) => void): void {
  const field = element('textarea', { rows: 3, maxlength: maxNoteLength, autofocus: true, 'aria-label': t('Note') });
  field.value = note.text;
  const finish = (): void => {
    const text = field.value.trim();
    dialog.close();
    save(text === '' ? null : { ...note, text });
  };
  field.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    finish();
  });
  const actions = element('div', { class: 'actions' }, button({ class: 'primary' }, finish, t('Save')));
  const dialog = showDialog(t('Note'), element('p', { class: 'dim' }, placeOf(note)), field, actions);
}
