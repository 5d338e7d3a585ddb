// The notes of the shown run: changes them, saves them, and merges those of a shared view.

import { includesNote, maxNotes, type Note, type NoteChange, type RunNotes, replaceNote } from '../../src/protocol/notes.ts';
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

export function createNotebook(saved: RunNotes, save: (change: NoteChange) => void): Notebook {
  const { get, subscribe, update } = createStore<NotebookState>({ notes: byTime(saved.notes), deleted: null });
  let received = saved.dismissed;
  return {
    get,
    subscribe,
    replace(removed, added) {
      update({ notes: byTime(replaceNote(get().notes, removed, added)), deleted: added === null ? removed : null });
      save({ startedAt: saved.startedAt, removed, added, wasShared: removed !== null && includesNote(received, removed) });
    },
    addShared(shared) {
      const { notes } = get();
      const unseen = shared.filter((note) => !includesNote(received, note));
      received = received.concat(unseen);
      const added = unseen.filter((note) => !includesNote(notes, note)).slice(0, Math.max(0, maxNotes - notes.length));
      update({ notes: byTime(notes.concat(added)), deleted: null });
    },
  };
}

function byTime(notes: readonly Note[]): readonly Note[] {
  return notes.toSorted((a, b) => a.timeNs - b.timeNs);
}
