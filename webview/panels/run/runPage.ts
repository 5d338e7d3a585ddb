// The page "The run", which the panel shows while nothing is selected.

import type { LongWait } from '../../../src/analysis/hangs/longWait.ts';
import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { RunStory } from '../../../src/protocol/runStory.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t, translateText } from '../../../src/text/translate.ts';
import { disclosure } from '../../dom/disclosure.ts';
import { withDurations } from '../../dom/durations.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { pageHeading, section } from '../../dom/sections.ts';
import { sourceLink } from '../phrases.ts';
import { routeSection } from './routeSection.ts';
import type { StoryActions } from './storyActions.ts';
import { findingSection, timeAndTraffic } from './storySections.ts';

/** @param story - null while the trace is being analyzed */
export function runPage(story: RunStory | null, actions: StoryActions, hint: Child): Child[] {
  if (story === null) return [pageHeading(t('The run'), t('Analyzing the trace'))];
  return [
    pageHeading(element('span', {}, ...withDurations(story.headline)), outputLink(story, actions)),
    story.findingCount > 0 ? findingSection(story, actions, hint) : null,
    waitingSection(story.waiting, actions),
    routeSection(story.routes, actions),
    story.findingCount > 0 ? null : noFindingsSection(story),
    ...timeAndTraffic(story, actions),
  ];
}

function noFindingsSection({ noFindings, missing, isAllClear }: RunStory): Child {
  const check = isAllClear ? element('span', { 'aria-hidden': 'true' }, '✓ ') : null;
  return section(t('Findings'), null, element('p', {}, check, noFindings), ...missing.map((text) => element('p', { class: 'dim' }, text)));
}

function outputLink({ lastOutput }: RunStory, { select }: StoryActions): Child {
  if (lastOutput === null) return null;
  const text = element('span', {}, t('Last output: “{0}”', lastOutput.text));
  return button({ class: 'link last-output', 'data-key': 'output', title: lastOutput.text }, () => select(lastOutput.select), text);
}

/** The section "Waiting now": the calls and requests of a running program that have waited unusually long. */
function waitingSection(waits: readonly LongWait[], actions: StoryActions): Child {
  const [idle, unusual] = [true, false].map((isIdle) => waits.filter(({ mayBeIdle }) => mayBeIdle === isIdle));
  const items = (part: readonly LongWait[]): Child[] => part.map((wait) => waitItem(wait, actions));
  const folded = idle.length === 0 ? null : disclosure('idle', t('May be idle: {0}', formatCount(idle.length)), ...items(idle));
  return waits.length === 0 ? null : section(t('Waiting now'), null, ...items(unusual), folded);
}

function waitItem({ message, location, evidence }: LongWait, { select, reveal }: StoryActions): HTMLElement {
  const attributes = { class: 'link text', 'data-key': `waiting ${evidence.kind} ${evidence.index} ${location?.line}` };
  const [text, place] = [translateText(message), location && shortLocation(location)];
  const link = location && sourceLink(location, reveal, place!);
  const selecting = (part: string): Child => button(attributes, () => select(evidence), ...withDurations(part, 'b'));
  const at = place === null ? -1 : text.indexOf(place);
  const parts = at < 0 ? [selecting(text), ' ', link] : [selecting(text.slice(0, at).trimEnd()), ' ', link, text.slice(at + place!.length)];
  return element('p', { class: 'waiting' }, ...parts);
}
