// The lines above the lanes of a wide and low view: the verdict, and the first findings.

import { withoutRepeatedSuggestions } from '../../../src/analysis/findings/finding.ts';
import type { ServedKind } from '../../../src/model/codes.ts';
import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import { areAboutTime } from '../../../src/protocol/firstView.ts';
import type { NumberedFinding, RunStory, Tally } from '../../../src/protocol/runStory.ts';
import { countOfKind } from '../../../src/text/countOfKind.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t, translateCount, translateText } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { sourceLink } from '../phrases.ts';
import { badge, findingText } from './findingList.ts';
import type { StoryActions } from './storyActions.ts';

/** More would take the room of the lanes. */
const maxLines = 3;

export interface LineActions extends StoryActions {
  showAllFindings(): void;
  showFailed(kind: ServedKind): void;
}

/** A headline that only says where the time went is no verdict, unless the findings are about that too. */
export function isHeadlineVerdict({ isAboutDuration, findings }: RunStory): boolean {
  return !isAboutDuration || areAboutTime(findings);
}

export function verdictOf(story: RunStory): string {
  const { headline, findingCount, noFindings } = story;
  if (isHeadlineVerdict(story)) return headline;
  return findingCount === 0 ? noFindings : translateCount(findingCount, 'finding', 'findings');
}

/** A first finding that needs action is the verdict of the lines. Other runs have a line for theirs. */
export function hasVerdictLine({ findings }: RunStory): boolean {
  return findings.length === 0 || findings[0].severity === 'information';
}

/** @param story - null while the trace is being analyzed */
export function findingLines(story: RunStory | null, current: NumberedFinding | undefined, actions: LineActions): Child[] {
  if (story === null) return [element('p', { class: 'verdict-line dim' }, t('Analyzing the trace'))];
  const failed = failedRequestsLink(story, actions);
  const shown = withoutRepeatedSuggestions(story.findings).slice(0, hasVerdictLine(story) ? maxLines - 1 : maxLines);
  const restCount = story.findingCount - shown.length;
  const more = button({ class: 'link more-findings', 'data-key': 'more' }, actions.showAllFindings, t('{0} more', formatCount(restCount)));
  const lines = shown.map((finding) => findingLine(finding, finding.id === current?.id, actions));
  const latest = story.tally?.lastFailure === undefined ? null : element('span', { class: 'dim last-failure' }, story.tally.lastFailure);
  const links = [restCount > 0 ? more : null, ...(hasVerdictLine(story) ? [] : [failed, latest])];
  const list = element('div', { class: 'first-findings' }, element('ol', {}, ...lines), ...links);
  return [hasVerdictLine(story) ? verdictLine(story, failed) : null, lines.length > 0 ? list : null];
}

function failedRequestsLink({ tally }: RunStory, actions: LineActions): HTMLElement | null {
  const served = tally?.served.find(({ failed }) => failed > 0);
  if (served === undefined) return null;
  const text = t('{0} of {1} failed', formatCount(served.failed), countOfKind(served.kind, served.count));
  return button({ class: 'link failed-requests', 'data-key': 'failed' }, () => actions.showFailed(served.kind), text);
}

function lastFailureOf(tally: Tally | undefined): string {
  return tally?.lastFailure === undefined ? '' : t('Latest: {0}.', tally.lastFailure);
}

/** The link takes the place of the same words in the verdict or its note, and else stands between the two. */
function verdictLine(story: RunStory, failed: HTMLElement | null): HTMLElement {
  const verdict = verdictOf(story);
  const result = story.findingCount === 0 && verdict !== story.noFindings ? story.noFindings : '';
  const note = [result, story.workload?.summary].filter(Boolean).join(result.endsWith('.') ? ' ' : '. ');
  const title = [verdict, note].join('\n').trim();
  const line = (strong: readonly Child[], dim: readonly Child[]): HTMLElement =>
    element('p', { class: 'verdict-line', title }, element('strong', {}, ...strong), ' ', element('span', { class: 'dim' }, ...dim));
  if (failed === null) return line([verdict], [note]);
  const words = failed.textContent;
  const otherNote = note.startsWith(words) ? note.slice(words.length).replace(/^\. /, '') : note;
  const rest = [lastFailureOf(story.tally), otherNote].filter(Boolean).join(' ');
  return verdict.startsWith(words) ? line([failed, verdict.slice(words.length)], [rest]) : line([verdict], [failed, rest && `. ${rest}`]);
}

/** The suggestion of the current finding is below the lanes, where it has more room. */
function findingLine(finding: NumberedFinding, isCurrent: boolean, actions: StoryActions): HTMLElement {
  const { id, location } = finding;
  const message = translateText(finding.message);
  const suggestion = finding.suggestion ? translateText(finding.suggestion) : '';
  const attributes = {
    class: 'link covering',
    'data-key': id,
    'aria-label': findingText(finding),
    title: `${message}\n${suggestion}`.trim(),
  };
  return element(
    'li',
    { 'aria-current': isCurrent && 'true' },
    badge(finding),
    button(attributes, () => actions.showFinding(finding), element('span', {}, message)),
    element('span', { class: 'suggestion' }, element('span', {}, isCurrent ? '' : suggestion)),
    location && sourceLink(location, actions.reveal, shortLocation(location)),
  );
}
