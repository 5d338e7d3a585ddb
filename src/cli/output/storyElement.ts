// The element with which an exported page shows its findings at once. The page has its trace, its language and its code in one file, so
// this story can't meet another one of those.

import { attempt } from '../../model/attempt.ts';
import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { storyElement } from '../../protocol/pageElements.ts';
import { stringifyStory } from '../../protocol/storedStory.ts';
import { openAtOnce } from '../../viewmodel/openRun.ts';

/** With more, the export would take many seconds longer. */
const maxRecords = 2_000_000;
/** The browser reads the element before it draws. */
const maxBytes = 500_000;

/** Empty if the story can't be computed. The page then waits for its worker, which also reports what is wrong. */
export function storyElementOf(run: RecordedRun): string {
  if (countRecords(run) > maxRecords) return '';
  const json = attempt(() => stringifyStory(openAtOnce(run).analysis.story.ofRun));
  // The page gets a damaged run without its damaged frames, and so with other indexes.
  return json === undefined || run.damage !== null || Buffer.byteLength(json) > maxBytes ? '' : storyElement(json);
}
