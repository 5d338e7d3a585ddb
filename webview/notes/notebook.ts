// The notes of the shown run: changes them, saves them, and merges those of a shared view.

import { maxNotes, type Note, type RunNotes } from '../../src/protocol/notes.ts';
import { createStore, type Store } from '../state/viewState.ts';

interface NotebookState {
  /** In order of time. */
  readonly notes: readonly Note[];
  /** The note that the last change has deleted. */
  readonly deleted: Note | null;
}

export interface Notebook extends Omit<Store<NotebookState>, 'update'> {
  /** Adds a note if `before` is null, and deletes one if `after` is null. */
  replace(before: Note | null, after: Note | null): void;
  addShared(notes: readonly Note[]): void;
}

export function createNotebook(saved: RunNotes, save: (notes: RunNotes) => void): Notebook {
  const { get, subscribe, update } = createStore<NotebookState>({ notes: saved.notes, deleted: null });
  let received = saved.dismissed;
  const show = (notes: readonly Note[], deleted: Note | null): void =>
    update({ notes: notes.slice(0, maxNotes).sort((a, b) => a.timeNs - b.timeNs), deleted });
  return {
    get,
    subscribe,
    replace(before, after) {
      const others = get().notes.filter((note) => note !== before);
      show(others.concat(after ?? []), after === null ? before : null);
      const { notes } = get();
      save({ startedAt: saved.startedAt, notes, dismissed: without(received, notes).slice(-maxNotes) });
    },
    addShared(shared) {
      const added = without(shared, received);
      received = received.concat(added);
      show(get().notes.concat(without(added, get().notes)), null);
    },
  };
}

function without(notes: readonly Note[], others: readonly Note[]): Note[] {
  return notes.filter((note) => !others.some(({ timeNs, text }) => timeNs === note.timeNs && text === note.text));
}
