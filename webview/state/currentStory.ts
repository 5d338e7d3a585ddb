// Keeps a story that is older than the lanes from passing as current.
//
//     the story has   414 requests so far   No problems found so far
//     the lanes have  3,000 requests
//     shown           3,000 requests so far   Problems were looked for in only 414 requests

import type { RunStory, Tally } from '../../src/protocol/runStory.ts';
import { countOfKind, countOfKinds } from '../../src/text/countOfKind.ts';
import { describeProgress } from '../../src/text/describeProgress.ts';
import { t } from '../../src/text/translate.ts';
import type { Store, ViewState } from './viewState.ts';

/** An equal tally repaints nothing. */
export function showTally(store: Store<ViewState>, tally: Tally | undefined): void {
  if (JSON.stringify(tally) !== JSON.stringify(store.get().tally)) store.update({ tally });
}

/** Its findings stay, but an old story gives no count and no all-clear. */
export function currentStory({ story, isStoryOutdated, tally }: Pick<ViewState, 'story' | 'isStoryOutdated' | 'tally'>): RunStory | null {
  if (story === null) return null;
  const { isAboutDuration: _, workload: _sums, ...rest } = story;
  if (isStoryOutdated) return { ...rest, tally, headline: t('Analyzing the trace'), noFindings: '', isAllClear: false };
  if (story.isFinal || tally === undefined) return story;
  const isOld = tally.isBehind === true || totalOf(tally) > totalOf(story.tally);
  const isComplete = tally.isExact && !tally.isBehind;
  // The headline of a finding, such as a hang, is no count.
  const hasError = story.findings.some(({ severity }) => severity === 'error');
  const headline = hasError ? story.headline : (describeProgress(tally, isComplete) ?? story.headline);
  if (!isOld) return openOf(tally) === openOf(story.tally) ? story : { ...story, headline };
  const checked =
    totalOf(story.tally) === 0 ? t('Analyzing the trace') : t('The search for problems covered only {0}', countOf(story.tally!));
  return { ...rest, tally, headline, noFindings: checked, isAllClear: false };
}

export function hasOtherStory(now: ViewState, before: ViewState): boolean {
  return now.story !== before.story || now.isStoryOutdated !== before.isStoryOutdated || now.tally !== before.tally;
}

function totalOf(tally: Tally | undefined): number {
  return tally === undefined ? 0 : tally.served.reduce((sum, { count }) => sum + count, tally.tests);
}

function openOf(tally: Tally | undefined): number {
  return (tally?.open ?? []).reduce((sum, { count }) => sum + count, 0);
}

function countOf({ tests, served }: Tally): string {
  return tests > 0 ? countOfKind('test', tests) : countOfKinds(served);
}
