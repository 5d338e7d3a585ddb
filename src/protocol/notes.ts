// The user's notes on a run, and how a host stores those of many runs.

import { type Check, isBoolean, isNumber, listOf, nullOr, shape, text } from '../model/checks.ts';
import type { Nanoseconds } from '../model/units.ts';
import { type Bookmark, isBookmark } from './bookmark.ts';
import { isOfLaterVersion } from './storedVersions.ts';

export interface Note {
  readonly timeNs: Nanoseconds;
  readonly text: string;
  /** Null for a note on a time. */
  readonly item: { readonly title: string; readonly bookmark: Bookmark } | null;
}

export interface RunNotes {
  /** Identifies the run, also after its file was renamed or exported. */
  readonly startedAt: string;
  readonly notes: readonly Note[];
  /** Notes of a shared view that the user has edited or deleted. They don't return when the view is opened again. */
  readonly dismissed: readonly Note[];
}

/** Views save single changes, so that two views of a run don't overwrite each other's notes. */
export interface NoteChange extends Pick<RunNotes, 'startedAt'> {
  readonly removed: Note | null;
  readonly added: Note | null;
  /** Whether the removed note came from a shared view. */
  readonly wasShared: boolean;
}

export const maxNotes = 200;
export const maxNoteLength = 1000;

export const isNote: Check<Note> = shape({
  timeNs: isNumber,
  text: text(maxNoteLength),
  item: nullOr(shape({ title: text(maxNoteLength), bookmark: isBookmark })),
});
export const isNoteChange: Check<NoteChange> = shape({
  startedAt: text(),
  removed: nullOr(isNote),
  added: nullOr(isNote),
  wasShared: isBoolean,
});
const isRunNotes: Check<RunNotes> = shape({ startedAt: text(), notes: listOf(isNote), dismissed: listOf(isNote) });

/** The valid entries of a host's storage. */
export function storedNotes(stored: unknown): readonly RunNotes[] {
  return Array.isArray(stored) ? stored.filter(isRunNotes).filter((run) => !isOfLaterVersion(run, 'notes')) : [];
}

export function notesOfRun(runs: readonly RunNotes[], startedAt: string): RunNotes {
  return runs.find((run) => run.startedAt === startedAt) ?? { startedAt, notes: [], dismissed: [] };
}

/** Returns the new content of a host's storage. Keeps the entries of later releases, because exported pages share their storage. */
export function applyNoteChange(stored: unknown, change: NoteChange): readonly unknown[] {
  const runs = storedNotes(stored);
  const run = notesOfRun(runs, change.startedAt);
  const notes = replaceNote(run.notes, change.removed, change.added);
  const dismissed = replaceNote(run.dismissed, change.added, change.wasShared ? change.removed : null);
  const later = Array.isArray(stored) ? stored.filter((entry) => isOfLaterVersion(entry, 'notes')) : [];
  const others = [...runs.filter((other) => other !== run), ...later];
  return notes.length + dismissed.length === 0 ? others : [{ ...run, notes, dismissed }, ...others];
}

export function replaceNote(notes: readonly Note[], removed: Note | null, added: Note | null): readonly Note[] {
  return notes.filter((note) => !includesNote([removed, added], note)).concat(added ?? []);
}

export function includesNote(notes: readonly (Note | null)[], { timeNs, text, item }: Note): boolean {
  return notes.some((note) => note?.timeNs === timeNs && note.text === text && note.item?.title === item?.title);
}
