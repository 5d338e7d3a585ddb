// The lines that describe a simulated run, and the parts of them that are links.

import type { StorySentence } from '../../model/schedule/report.ts';
import { noHeldMessage } from '../../model/schedule/steps.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { storyLines } from '../../report/faultSearch.ts';
import { doubtLines, type Line, type Paragraph } from '../../report/reportLines.ts';
import { formatDuration } from '../../text/format.ts';
import { t, translateText } from '../../text/translate.ts';
import type { ToldRun } from './clusterResult.ts';

/** For a run that no search has found: a replay, or one that the user stepped through. */
export function runParagraphs({ hasFailed, isUnchecked, doubts, sentences }: ToldRun): readonly Paragraph[] {
  if (isUnchecked) return [[{ text: translateText(noHeldMessage), emphasis: 'heading' }, ...doubtLines(doubts)]];
  const passed: Line = { text: t('This run does not fail.'), emphasis: doubts.length === 0 ? 'good' : 'heading' };
  const verdict: Line = hasFailed ? { text: t('This run fails.'), emphasis: 'bad' } : passed;
  return [[verdict, ...doubtLines(doubts)], storyLines(sentences)];
}

/** The time of a sentence, which has no location, and each source location that it names. */
export function sentenceParts(
  { atMs, sentMs = atMs, places }: StorySentence,
  hasTrace: boolean,
): readonly { readonly label: string; readonly location?: SourceLocation }[] {
  const time = hasTrace ? [{ label: formatDuration(Math.round(sentMs * 1e6)) }] : [];
  return [...time, ...places.map((location) => ({ label: `${location.file.split(/[\\/]/).at(-1)}:${location.line}`, location }))];
}
