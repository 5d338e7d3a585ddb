// The user's own notes and those of a shared view, across openings of the same run.

import { expect, it } from 'vitest';
import { applyNoteChange, type Note, notesOfRun, storedNotes } from '../../../../src/protocol/notes.ts';
import { createNotebook, type Notebook } from '../../../../webview/notes/notebook.ts';

const [first, second, third] = [1, 2, 3].map((timeNs): Note => ({ timeNs, text: `note ${timeNs}`, item: null }));

/** Returns a function that opens the notes of a run. */
function createHost(stored: unknown = null): (run: string) => Notebook {
  return (run) =>
    createNotebook(notesOfRun(storedNotes(stored), run), (change) => {
      stored = structuredClone(applyNoteChange(stored, change));
    });
}

it('opening a shared view again neither repeats its notes nor brings back a deleted one', () => {
  const open = createHost();
  const notebook = open('Monday');
  notebook.replace(null, third);
  notebook.addShared([first, second]);
  notebook.replace(second, null);
  const reopened = open('Monday');
  reopened.addShared([first, second, third]);
  expect(reopened.get().notes).toEqual([first, third]);
});

it('two views of a run keep each other’s changes', () => {
  const open = createHost();
  open('Monday').replace(null, first);
  const [left, right] = [open('Monday'), open('Monday')];
  left.replace(first, third);
  right.replace(null, second);
  expect(open('Monday').get().notes).toEqual([second, third]);
});

it('saving a note keeps those of all other runs, and ignores invalid entries', () => {
  const open = createHost([{ startedAt: 'run 0', notes: 7 }]);
  for (let run = 0; run < 300; run++) open(`run ${run}`).replace(null, first);
  expect(open('run 0').get().notes).toEqual([first]);
});
