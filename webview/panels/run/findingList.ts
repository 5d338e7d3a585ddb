// The numbered findings: as a list, and one of them in full.

import { isInCycle, type Severity, withoutRepeatedSuggestions } from '../../../src/analysis/findings/finding.ts';
import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { FindingList, NumberedFinding } from '../../../src/protocol/runStory.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t, translatable, translateText } from '../../../src/text/translate.ts';
import { disclosure } from '../../dom/disclosure.ts';
import { withDurations } from '../../dom/durations.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { sourceLink } from '../phrases.ts';
import { cycleDiagram, maxParties } from './cycleDiagram.ts';
import type { StoryActions } from './storyActions.ts';

const severityLabels: Readonly<Record<Severity, string>> = {
  error: translatable('Error'),
  warning: translatable('Warning'),
  information: translatable('Information'),
};

/** More would push the rest of the page out of sight. */
const maxUnfolded = 5;
const maxRelated = 10;

/** `1. Warning: lock never settled` */
export function findingText({ number, severity, message }: NumberedFinding): string {
  return `${number}. ${t(severityLabels[severity])}: ${translateText(message)}`;
}

export function findingList({ findings, findingCount }: FindingList, actions: StoryActions, key = 'findings'): Child[] {
  const items = withoutRepeatedSuggestions(findings).map((finding) => {
    const attributes = { class: 'link covering', 'data-key': finding.id, 'aria-label': findingText(finding) };
    const message = button(attributes, () => actions.showFinding(finding), messageOf(finding));
    return element('li', { class: 'finding' }, badge(finding), element('div', {}, message, advice(finding, actions)));
  });
  const list = (part: readonly HTMLElement[]): HTMLElement => element('ol', { class: 'findings' }, ...part);
  if (items.length <= maxUnfolded) return [list(items)];
  const title = t('and {0} more', formatCount(findingCount - maxUnfolded));
  return [list(items.slice(0, maxUnfolded)), disclosure(key, title, list(items.slice(maxUnfolded)), omitted(findingCount - items.length))];
}

/** The finding with all its source locations. */
export function fullFinding(finding: NumberedFinding, actions: StoryActions, ...footer: readonly Child[]): HTMLElement {
  const { cycle = [] } = finding;
  const others = finding.related.filter(({ location }) => !isInCycle(cycle.slice(0, maxParties), location));
  const related = others
    .slice(0, maxRelated)
    .map(({ message, location }) =>
      element('p', {}, `${translateText(message).replace(/\.$/, '')}: `, sourceLink(location, actions.reveal, shortLocation(location))),
    );
  const message = element('strong', {}, messageOf(finding));
  const body = element(
    'div',
    {},
    message,
    advice(finding, actions),
    cycleDiagram(cycle, actions),
    ...related,
    omitted(others.length - maxRelated),
    ...footer,
  );
  return element('div', { class: 'finding' }, badge(finding), body);
}

/** Emphasizes the function and the first duration. */
function messageOf({ message, name }: NumberedFinding): HTMLElement {
  const text = translateText(message);
  const subject = text.startsWith(`${name} `) ? name : '';
  return element('span', {}, subject && element('b', {}, subject), ...withDurations(text.slice(subject.length), 'b'));
}

export function badgeClass({ severity, isIntended }: NumberedFinding): string {
  return `finding-number ${severity}${isIntended ? ' intended' : ''}`;
}

export function badge(finding: NumberedFinding): HTMLElement {
  const attributes = { class: badgeClass(finding), title: t(severityLabels[finding.severity]), 'aria-hidden': 'true' };
  return element('span', attributes, String(finding.number));
}

function advice({ location, suggestion }: NumberedFinding, { reveal }: StoryActions): HTMLElement {
  return element('p', {}, location && sourceLink(location, reveal, shortLocation(location)), ' ', suggestion && translateText(suggestion));
}

function omitted(count: number): Child {
  return count > 0 ? element('p', { class: 'dim' }, t('and {0} more', formatCount(count))) : null;
}
