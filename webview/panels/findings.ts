// The findings of the trace, shown while nothing is selected: a list of problems with links to their evidence and source.

import { type Finding, type Severity, withoutRepeatedSuggestions } from '../../src/analysis/finding.ts';
import { shortLocation } from '../../src/model/sourceLocation.ts';
import { formatCount } from '../../src/text/format.ts';
import { t, translatable, translateCount, translateText } from '../../src/text/translate.ts';
import { button, element, replaceChildren } from '../dom/element.ts';
import { type IconName, icon } from '../dom/icons.ts';
import { translateNodes } from '../dom/translateNodes.ts';
import { type LinkActions, sourceLink } from './phrases.ts';

const severities: Readonly<Record<Severity, { readonly label: string; readonly icon: IconName }>> = {
  error: { label: translatable('Error'), icon: 'error' },
  warning: { label: translatable('Warning'), icon: 'alarm' },
  information: { label: translatable('Information'), icon: 'information' },
};

const maxShown = 100;
/** Maximum number of related source locations for each finding. */
const maxRelated = 10;

/** `3 findings`. `findings`: null while the trace is being analyzed. */
export function findingsTitle(findings: readonly Finding[] | null): string {
  if (findings === null) return t('Analyzing the trace');
  return findings.length === 0 ? t('No findings') : translateCount(findings.length, 'finding', 'findings');
}

export interface FindingActions {
  /** Selects the evidence of the finding with this id. */
  show(id: string): void;
  reveal: LinkActions['reveal'];
}

/** @param visited - id of the finding whose evidence was selected last. It gets the focus if the panel has it */
export function showFindings(panel: HTMLElement, findings: readonly Finding[] | null, actions: FindingActions, visited: string): void {
  const focused = panel.contains(document.activeElement) ? (document.activeElement?.getAttribute('data-finding') ?? visited) : null;
  const shown = withoutRepeatedSuggestions(findings ?? []).slice(0, maxShown);
  const list = element('ol', {}, ...shown.map((finding) => itemOf(finding, actions)));
  const rest = (findings?.length ?? 0) - maxShown;
  const heading = element('h2', { id: 'findings-title' }, findingsTitle(findings));
  const more = rest > 0 ? element('p', { class: 'dim' }, t('and {0} more', formatCount(rest))) : null;
  replaceChildren(
    panel,
    element('div', { class: 'findings' }, element('section', { 'aria-labelledby': heading.id }, heading, list, more), selectionHint()),
  );
  for (const item of list.querySelectorAll<HTMLElement>('[data-finding]')) if (item.dataset['finding'] === focused) item.focus();
}

function itemOf(finding: Finding, { show, reveal }: FindingActions): HTMLElement {
  const { severity, message, location, suggestion, related } = finding;
  const { label, icon: name } = severities[severity];
  return element(
    'li',
    { class: severity },
    icon(name),
    element(
      'div',
      {},
      button(
        { class: 'link', 'data-finding': finding.id, title: t('Show in Timeline') },
        () => show(finding.id),
        element('span', { class: 'visually-hidden' }, `${t(label)}: `),
        translateText(message),
      ),
      element(
        'p',
        { class: 'dim' },
        location === null ? null : sourceLink(location, reveal, shortLocation(location)),
        location === null || suggestion === null ? null : ' · ',
        suggestion === null ? null : translateText(suggestion),
      ),
      ...related
        .slice(0, maxRelated)
        .map((each) =>
          element(
            'p',
            { class: 'dim' },
            `${translateText(each.message)}: `,
            sourceLink(each.location, reveal, shortLocation(each.location)),
          ),
        ),
      related.length > maxRelated ? element('p', { class: 'dim' }, t('and {0} more', formatCount(related.length - maxRelated))) : null,
    ),
  );
}

function selectionHint(): HTMLElement {
  return element(
    'p',
    { class: 'invite' },
    ...translateNodes(
      'Click a slice, wait, message or mark to see its details. Press {0} to search by name, {1} to move through the timeline, {2} for keyboard shortcuts.',
      element('kbd', {}, '/'),
      element('kbd', {}, '↓'),
      element('kbd', {}, '?'),
    ),
  );
}
