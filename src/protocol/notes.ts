// The user's notes on a run, and how a host stores those of many runs.

import type { Nanoseconds } from '../model/units.ts';
import { type Bookmark, isBookmark } from './bookmark.ts';
import { type Check, isNumber, listOf, nullOr, shape, text } from './checks.ts';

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

export const maxNotes = 200;
export const maxNoteLength = 1000;
const maxRuns = 200;

export const areNotes: Check<readonly Note[]> = listOf(
  shape({ timeNs: isNumber, text: text(maxNoteLength), item: nullOr(shape({ title: text(maxNoteLength), bookmark: isBookmark })) }),
  maxNotes,
);
export const isRunNotes: Check<RunNotes> = shape({ startedAt: text(), notes: areNotes, dismissed: areNotes });

/** The valid entries of a host's storage. */
export function storedNotes(stored: unknown): readonly RunNotes[] {
  return Array.isArray(stored) ? stored.filter(isRunNotes) : [];
}

/** The new content of a host's storage. If it is full, drops the run whose notes are the oldest. */
export function withRunNotes(stored: unknown, run: RunNotes): readonly RunNotes[] {
  const others = storedNotes(stored).filter(({ startedAt }) => startedAt !== run.startedAt);
  return run.notes.length + run.dismissed.length === 0 ? others : [run, ...others].slice(0, maxRuns);
}
