// The tabs Findings and Time of the panel, which tell the story of the whole run.

import type { RunStory } from '../../../src/protocol/runStory.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t, translateCount } from '../../../src/text/translate.ts';
import { disclosure } from '../../dom/disclosure.ts';
import { withDurations } from '../../dom/durations.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { pageHeading, section } from '../../dom/sections.ts';
import type { ViewState } from '../../state/viewState.ts';
import { isHeadlineVerdict, verdictOf } from './findingLine.ts';
import { findingList } from './findingList.ts';
import { leftSection } from './leftSection.ts';
import { meanwhileSection } from './meanwhileSection.ts';
import { nextStepSection } from './nextStepSection.ts';
import { routeSection } from './routeSection.ts';
import type { StoryActions } from './storyActions.ts';
import { findingSection, timeAndTraffic } from './storySections.ts';
import { workloadSections } from './workloadSections.ts';

/** `wrongResult` and `computed` load their own data. */
interface RunSections {
  readonly hint: Child;
  readonly wrongResult: Child;
  readonly computed: Child;
}

type RunState = Pick<ViewState, 'story' | 'isStoryOutdated' | 'pointed'>;

/** The story is null while the trace is being analyzed. */
export function findingsPage({ story, pointed }: RunState, actions: StoryActions, { hint, wrongResult }: RunSections): Child[] {
  if (story === null) return [pageHeading(t('The run'), t('Analyzing the trace'))];
  const workload = workloadLine(story);
  // In a low panel, a pool's sentence would push the first finding out of view. That of a server is its summary.
  const isWorkloadFirst = story.findingCount === 0 || story.workload?.tables[0].kind === 'requests';
  return [
    pageHeading(
      element('span', {}, ...withDurations(verdictOf(story))),
      durationLine(story),
      isWorkloadFirst ? workload : null,
      outputLink(story, actions),
    ),
    story.findingCount > 0 ? findingSection(story, actions, hint) : null,
    meanwhileSection(story.meanwhile, actions),
    isWorkloadFirst || workload === null ? null : element('p', { class: 'dim' }, workload),
    story.hasValues ? wrongResult : null,
    earlierStartsSection(story, actions),
    isLeftUnusual(story) ? leftSection(story, pointed, actions) : null,
    story.findingCount > 0 ? null : noFindingsSection(story),
    story.hasValues ? null : (nextStepSection(story.next, actions) ?? wrongResult),
  ];
}

export function timePage(
  { story, isStoryOutdated, pointed }: RunState,
  actions: StoryActions,
  { computed }: RunSections,
  openRequest: StoryActions['select'],
): Child[] {
  if (story === null || isStoryOutdated) return [element('p', { class: 'dim' }, t('Analyzing the trace'))];
  const [timeSpent, traffic] = timeAndTraffic(story, actions);
  return [
    ...workloadSections(story, actions),
    routeSection(story.routes, { ...actions, select: openRequest }),
    timeSpent,
    computed,
    traffic,
    isLeftUnusual(story) ? null : leftSection(story, pointed, actions),
  ];
}

function durationLine(story: RunStory): Child {
  return isHeadlineVerdict(story) ? null : element('span', { class: 'duration-line' }, ...withDurations(story.headline));
}

function workloadLine({ workload }: RunStory): Child {
  return workload === undefined ? null : element('span', { class: 'duration-line' }, ...withDurations(workload.summary));
}

function isLeftUnusual({ left, waiting }: RunStory): boolean {
  return waiting.length > 0 || left.pids.length > 0 || (left.count > 0 && left.foldedBecause === undefined);
}

function noFindingsSection({ noFindings, missing, isAllClear, isAboutDuration }: RunStory): Child {
  const limits = isAllClear ? [...missing, t('The checks can’t tell whether the program’s results are correct.')] : missing;
  // The heading of the page may have that sentence.
  const result = isAboutDuration ? null : element('p', {}, noFindings);
  if (result === null && limits.length === 0) return null;
  return section(t('Findings'), null, result, ...limits.map((text) => element('p', { class: 'dim' }, text)));
}

function earlierStartsSection({ earlierStarts }: RunStory, actions: StoryActions): Child {
  if (earlierStarts === undefined) return null;
  const { findingCount, goneCount, unseenCount } = earlierStarts;
  const states = [
    translateCount(findingCount, 'finding', 'findings'),
    goneCount > 0 && t('gone: {0}', formatCount(goneCount)),
    unseenCount > 0 && t('not seen again: {0}', formatCount(unseenCount)),
  ];
  const title = t('Earlier starts: {0}', states.filter(Boolean).join(' · '));
  return disclosure('earlier starts', title, ...findingList(earlierStarts, actions, 'earlier findings'));
}

function outputLink({ lastOutput, hasValues }: RunStory, { select }: StoryActions): Child {
  // With values, the section below has the last lines.
  if (lastOutput === null || hasValues) return null;
  const text = element('span', {}, t('Last output: “{0}”', lastOutput.text));
  return button({ class: 'link last-output', 'data-key': 'output', title: lastOutput.text }, () => select(lastOutput.select), text);
}
