// Shows the order of two performance marks: adds a note at each, and zooms to them.

import { clampWindow } from '../../src/layout/timeWindow.ts';
import type { ShowTarget } from '../../src/protocol/editorMessages.ts';
import { maxNoteLength } from '../../src/protocol/notes.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import type { Notebook } from './notebook.ts';

const maxCandidates = 1000;
const singleMarkMarginNs = 10e6;

/** Resolves to the number of marks that it has found. A run can end before the second one. */
export async function showMarks(context: ViewContext, notebook: Notebook, { prefixes }: ShowTarget & { kind: 'marks' }): Promise<number> {
  const { source, navigation } = context;
  await source.whenComplete();
  const marks = (await Promise.all(prefixes.map((prefix) => findMark(context, prefix)))).filter((mark) => mark !== null);
  if (marks.length === 0) return 0;
  for (const { text, fromNs } of marks) notebook.replace(null, { timeNs: fromNs, text, item: null });
  const times = marks.map(({ fromNs }) => fromNs);
  const [fromNs, toNs] = [Math.min(...times), Math.max(...times)];
  const marginNs = toNs - fromNs || singleMarkMarginNs;
  // The text of a note is to the right of its time.
  navigation.show(clampWindow({ fromNs: fromNs - marginNs / 4, toNs: toNs + marginNs }, navigation.bounds));
  if (marks[0].row >= 0) navigation.scrollToRow(marks[0].row);
  return marks.length;
}

async function findMark({ source }: ViewContext, prefix: string) {
  const { matches } = await source.search(`kind:mark "${prefix}"`, maxCandidates);
  // A line of output can start with the same text.
  const match = matches.find(({ title, facts }) => title.startsWith(prefix) && facts.startsWith('performance.mark'));
  return match === undefined ? null : { text: match.title.slice(0, maxNoteLength), ...(await source.locate(match.selection)) };
}
