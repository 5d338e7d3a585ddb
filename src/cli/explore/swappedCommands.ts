// Adds to the explanation of a failure which commands of a database have changed places.

import { describeFailingOrder, findCommandSwaps } from '../../analysis/diff/compareCommands.ts';
import { unknownOrder, unprovenOrder } from '../../explore/explainFailure.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import type { FailureExplanation, FoundFailure } from '../../model/schedule/report.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { withLocatedCommands, withRacingStatements } from './locatedCommands.ts';

export function withSwappedCommands(story: FailureExplanation, timelines: FoundFailure['timelines']): FailureExplanation {
  if (timelines === null) return story;
  const load = (path: string): Trace => replayRun(path, endOfRun(readRecordedRun(path), maxLoadedRecords));
  const failing = load(timelines.failing);
  if (failing.commands === undefined) return story;
  const located = withLocatedCommands(story, failing);
  if (located !== null || timelines.passing === null) return located ?? story;
  const passing = load(timelines.passing);
  const named = withLocatedCommands(story, passing, true) ?? withRacingStatements(story, failing, passing);
  if (named !== null) return named;
  const [swap] = findCommandSwaps({ name: 'A', trace: passing }, { name: 'B', trace: failing });
  return swap === undefined ? story : withSwap(story, describeFailingOrder(swap));
}

/** A swap is a difference between two runs. Unlike an order that the search has found, it is not shown to decide. */
export function withSwap(story: FailureExplanation, swap: TranslatableText): FailureExplanation {
  const isUnexplained = story.sentence.english === unknownOrder.sentence.english;
  const rest = isUnexplained ? unprovenOrder : story.sentence;
  return { ...story, sentence: translatableText('{0} {1}', swap, rest) };
}
