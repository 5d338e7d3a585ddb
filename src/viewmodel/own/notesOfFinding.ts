// Turns the accesses of a finding into the notes that mark its steps.

import type { Finding } from '../../analysis/findings/finding.ts';
import type { RowSubject } from '../../layout/rows/rowLayout.ts';
import { translateText } from '../../text/translate.ts';

/** A request of the timeline may have no more. */
const maxNotes = 100;

export function notesOfFinding({ accesses }: Finding): RowSubject['notes'] {
  return accesses
    ?.slice(0, maxNotes)
    .map(({ deed, ...access }) => ({ ...access, text: typeof deed === 'string' ? deed : translateText(deed) }));
}
