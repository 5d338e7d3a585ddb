// Restores the original text of a part of the instrumented source.

import { type Edit, textOf } from '../../model/source/edits.ts';

/**
 * @param text - the text at offset `start` of the instrumented source; its types may have been replaced by spaces
 * @returns `text` without the edits; stripped types are not restored
 */
export function undoEdits(text: string, start: number, source: string, edits: readonly Edit[], firstSite: number): string {
  const end = start + text.length;
  let original = '';
  let done = start;
  let shift = 0;
  for (let index = 0; index < edits.length; index++) {
    const edit = edits[index]!;
    const from = edit.at + shift;
    if (from >= end) break;
    const added = textOf(edit, firstSite).length;
    shift += added - edit.remove;
    const to = Math.min(from + added, end);
    if (to <= start) continue;
    if (from >= done) original += text.slice(done - start, from - start) + source.slice(edit.at, edit.at + edit.remove);
    done = Math.max(done, to);
  }
  // Types after the body of an arrow function leave trailing spaces, which don't belong to the function.
  return (original + text.slice(done - start)).trimEnd();
}
