// Records the lines that a process writes to a pipe of its traced parent, and the lines of a parent that may pass them on.
//
// What a parent reads from such a pipe is data, such as the result of a tool, so the child records only a tag for each line. If the
// parent prints the line, its output has the text and the same tag, from which a reader gives the child's record its text.

import { endingsOf } from '../../../model/texts/pipedLines.ts';
import { tagOf } from '../../../model/texts/secrets.ts';
import type { Recorder } from '../../recording/recorder.ts';

/** `text`: visible and masked. `kind`: the code of the mark that each line would have as output. */
export function recordPipedLines(recorder: Recorder, kind: number, text: string, site: number): void {
  for (const line of text.split('\n')) {
    const [whole] = endingsOf(line);
    if (whole !== undefined) recorder.observe('linePiped', site, { mark: kind, tag: tagOfLine(whole) });
  }
}

/** To be called after the mark of `text`. */
export function recordTagsOfOutput(recorder: Recorder, text: string): void {
  const tags = text.split('\n').flatMap(endingsOf).map(tagOfLine);
  if (tags.length > 0) recorder.observe('outputTags', 0, { tags: tags.join(' ') }, true);
}

/** A prefix leaves less room for the line in the parent's record, so only its start is compared. */
const comparedLength = 100;

function tagOfLine(line: string): string {
  return tagOf(line.slice(0, comparedLength));
}
