// The user's own notes and those of a shared view, across openings of the same run.

import { expect, it } from 'vitest';
import { type Note, type RunNotes, withRunNotes } from '../../../../src/protocol/notes.ts';
import { createNotebook } from '../../../../webview/notes/notebook.ts';

const [first, second, third] = [1, 2, 3].map((timeNs): Note => ({ timeNs, text: `note ${timeNs}`, item: null }));
const run = (startedAt: string, ...notes: Note[]): RunNotes => ({ startedAt, notes, dismissed: [] });

it('opening a shared view again neither repeats its notes nor brings back a deleted one', () => {
  const saved: RunNotes[] = [];
  const notebook = createNotebook(run('Monday', third), (notes) => saved.push(notes));
  notebook.addShared([first, second]);
  notebook.replace(second, null);
  const reopened = createNotebook(structuredClone(saved[0]), () => undefined);
  reopened.addShared([first, second]);
  expect(reopened.get().notes).toEqual([first, third]);
});

it('saving the notes of a run keeps those of other runs, and drops invalid entries', () => {
  const stored = [run('Monday', first), { notes: 7 }, run('Tuesday', second)];
  expect(withRunNotes(stored, run('Tuesday', third))).toEqual([run('Tuesday', third), run('Monday', first)]);
});
