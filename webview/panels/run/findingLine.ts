// The line above the picture: one finding or the verdict, the next step, and arrows to the other findings.

import type { ServedKind } from '../../../src/model/codes.ts';
import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import { areAboutTime } from '../../../src/protocol/firstView.ts';
import type { NumberedFinding, RunStory, Tally } from '../../../src/protocol/runStory.ts';
import { countOfKind } from '../../../src/text/countOfKind.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t, translateCount, translateText } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { iconButton } from '../../dom/icons.ts';
import { keepNumbersWhole } from '../../dom/wholeNumbers.ts';
import { sourceLink } from '../phrases.ts';
import { badge, findingText } from './findingList.ts';
import { nextStepButton } from './nextStepSection.ts';
import type { StoryActions } from './storyActions.ts';

export interface LineActions extends StoryActions {
  openDetails(): void;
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

export function hasVerdictLine(story: RunStory): boolean {
  return leadingFinding(story) === undefined;
}

/** The finding that takes the place of the verdict: one that needs action, one about the line where the time went, or any if there is no verdict. */
function leadingFinding(story: RunStory): NumberedFinding | undefined {
  const { findings, headline, isAboutDuration } = story;
  const needsAction = findings.length > 0 && findings[0].severity !== 'information';
  if (needsAction) return findings[0];
  if (!isAboutDuration) return undefined;
  const ofMainPart = findings.find(({ location }) => location !== null && headline.includes(`(${shortLocation(location)})`));
  return ofMainPart ?? (isHeadlineVerdict(story) ? undefined : findings[0]);
}

/**
 * @param story - null while the trace is being analyzed
 * @param selectedId - of the finding whose evidence is selected
 * @param visitedId - of the finding that the user went to last
 */
export function findingLine(
  story: RunStory | null,
  selectedId: string | undefined,
  visitedId: string | null,
  actions: LineActions,
): Child[] {
  if (story === null) return [element('p', { class: 'verdict-line dim' }, t('Analyzing the trace'))];
  const shown = story.findings.find(({ id }) => id === (selectedId ?? visitedId)) ?? leadingFinding(story);
  const failed = failedRequestsLink(story, actions);
  const next = nextStepButton(story.next, actions);
  if (shown === undefined) return [keepNumbersWhole(verdictLine(story, failed)), next, arrows(story, -1, actions)];
  return [
    oneFinding(shown, shown.id === selectedId, actions),
    failed,
    next ?? explainButton(shown, actions),
    arrows(story, story.findings.indexOf(shown), actions),
  ];
}

function explainButton(finding: NumberedFinding, actions: LineActions): HTMLElement {
  const explain = (): void => {
    actions.openDetails();
    actions.showFinding(finding);
  };
  return button({ class: 'outlined', 'data-key': 'explain', title: t('Show the evidence and what to do about it') }, explain, t('Explain'));
}

/** `at`: the position of the shown finding; −1 if the line has the verdict. */
function arrows({ findings, findingCount }: RunStory, at: number, actions: StoryActions): Child {
  if (findings.length === 0 || (at === 0 && findingCount === 1)) return null;
  const goTo = (position: number) => (): void => actions.showFinding(findings.at(position % findings.length)!);
  const count =
    at < 0 ? translateCount(findingCount, 'finding', 'findings') : t('{0} of {1}', formatCount(at + 1), formatCount(findingCount));
  return element(
    'div',
    { class: 'finding-arrows' },
    at < 0 ? null : iconButton('previous', t('Previous finding'), goTo(at - 1), { 'data-key': 'previous' }),
    count,
    iconButton('expand', t('Next finding'), goTo(at + 1), { 'data-key': 'next' }),
  );
}

function failedRequestsLink({ tally }: RunStory, actions: LineActions): HTMLElement | null {
  const served = tally?.served.find(({ failed }) => failed > 0);
  if (served === undefined) return null;
  const text = t('{0} of {1} failed', formatCount(served.failed), countOfKind(served.kind, served.count));
  return button(
    { class: 'link failed-requests', 'data-key': 'failed', title: lastFailureOf(tally) },
    () => actions.showFailed(served.kind),
    text,
  );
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

/** The suggestion of the selected finding is below the lanes, where it has more room. */
function oneFinding(finding: NumberedFinding, isSelected: boolean, actions: StoryActions): HTMLElement {
  const { id, location } = finding;
  const message = translateText(finding.message);
  const suggestion = finding.suggestion ? translateText(finding.suggestion) : '';
  const attributes = { class: 'link text', 'data-key': id, 'aria-label': findingText(finding), title: `${message}\n${suggestion}`.trim() };
  return element(
    'div',
    { class: 'shown-finding', 'aria-current': isSelected && 'true' },
    badge(finding),
    button(attributes, () => actions.showFinding(finding), keepNumbersWhole(element('span', {}, message))),
    location && sourceLink(location, actions.reveal, shortLocation(location)),
  );
}
