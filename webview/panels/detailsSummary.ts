// The line that stands for the details of the timeline: about the selection, or else about the run.

import { type SourceLocation, shortLocation } from '../../src/model/trace/sourceLocation.ts';
import type { RunStory } from '../../src/protocol/runStory.ts';
import { t, translateText } from '../../src/text/translate.ts';
import { button, type Child, element } from '../dom/element.ts';
import { currentFinding, withoutShownFinding } from '../state/currentFinding.ts';
import { currentStepOf } from '../state/currentStep.ts';
import { currentStory } from '../state/currentStory.ts';
import { pictureOf, selectedStopOf, shownAnswer, type ViewState } from '../state/viewState.ts';
import { type LinkActions, phraseNodes, sourceLink } from './phrases.ts';
import { hasVerdictLine, isHeadlineVerdict } from './run/findingLine.ts';
import { stepText } from './selection/stepSection.ts';

export function detailsSummary(state: ViewState, links: LinkActions, showOutput: () => void): Child[] {
  const { detail } = state;
  const story = currentStory(state);
  const line = (location: SourceLocation | null, ...text: readonly Child[]): Child[] => [
    element('span', {}, ...text),
    location && sourceLink(location, links.reveal, shortLocation(location)),
  ];
  const question = story?.hasValues ? button({ class: 'link' }, showOutput, t('Wrong result?')) : null;
  const advice = adviceOf(state);
  if (advice !== null) return [element('span', {}, advice), question];
  const picture = pictureOf(state);
  const step = detail === null ? -1 : currentStepOf(state);
  if (picture !== undefined && step >= 0) return line(selectedStopOf(state) ?? picture.steps[step].location, stepText(picture, step));
  if (detail !== null) {
    const [sentence] = withoutShownFinding(detail, state).lead;
    const lead = sentence === undefined ? [] : [' · ', ...phraseNodes(sentence, links)];
    return line(selectedStopOf(state) ?? detail.source, detail.title, ...lead);
  }
  if (state.range !== null) return line(null, t('Selected area'));
  const asked = shownAnswer(state);
  if (asked !== null) return line(null, asked.answer.title);
  if (story === null) return [];
  return [element('span', {}, runSummary(story)), question];
}

/** What to do about the finding that the user has gone to. Its first evidence stands for it. */
function adviceOf(state: ViewState): string | null {
  const current = currentFinding(state);
  if (current?.position !== 0 || current.finding.id !== state.visitedFinding) return null;
  const { suggestion } = current.finding;
  return suggestion ? translateText(suggestion) : null;
}

/** The headline, unless it is above the picture, and the last output. */
export function runSummary(story: RunStory): string {
  const isHeadlineAbove = hasVerdictLine(story) && isHeadlineVerdict(story);
  const output = story.lastOutput === null ? [] : [t('Last output: “{0}”', story.lastOutput.text)];
  return [...(isHeadlineAbove ? [] : [story.headline]), ...output].join(' · ');
}
