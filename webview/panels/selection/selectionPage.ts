// The page of the selection: what it is, its causes and effects, its facts, the history of its task, and its vector clock.

import { type SourceLocation, shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { Detail, TimelinePosition, TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { formatCount, formatDuration, formatInstant } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { disclosure, lazyDisclosure } from '../../dom/disclosure.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { pageHeading, section } from '../../dom/sections.ts';
import type { Selected } from '../../state/viewState.ts';
import { phraseNodes, sourceLink } from '../phrases.ts';
import { historyDisclosure, type LeftActions, leftItems } from '../run/leftList.ts';
import { causeSections, pairSections, type SelectionActions } from './causeSections.ts';
import { ownThread } from './selectionText.ts';
import { workSection } from './workSection.ts';

export function selectionPage(
  detail: Detail,
  selected: Selected,
  actions: SelectionActions & MomentActions,
  computed: Child = null,
  values: Child = null,
): Child[] {
  const { causes, trail, pair } = selected;
  if (pair !== null) return [...pairSections(pair, actions), orderButton(selected, actions)];
  // The answer about a message is where it was sent and received.
  const isMessage = selected.selection?.kind === 'message';
  const facts = propertySection(detail, { isMessage, hasKind: causes !== null }, actions);
  return [
    heading(detail, selected, actions),
    isMessage ? facts : null,
    actions.debugButton?.() ?? null,
    detail.work === undefined ? null : workSection(detail.work, causes?.own.hue ?? 0, actions),
    values,
    computed,
    ...(causes === null ? [] : [...causeSections(causes, trail, actions), orderButton(selected, actions)]),
    isMessage ? null : facts,
    history(detail, actions),
    ...thingDisclosures(detail, selected, actions),
    vectorClock(detail),
  ];
}

function propertySection(
  detail: Detail,
  { isMessage, hasKind }: Record<'isMessage' | 'hasKind', boolean>,
  actions: SelectionActions,
): Child {
  const factOf = (name: string, text: string): Detail['facts'] => (text === '' ? [] : [{ name, value: [{ text }] }]);
  const kind = factOf(t('kind'), hasKind ? detail.kind : '');
  const counts = detail.vectorClock.map(({ thread, value }) => `${thread}: ${formatCount(value)}`);
  const owner = detail.vectorClock.find(({ own }) => own)?.thread;
  const clock = factOf(owner === undefined ? t('clock') : t('clock of {0}', owner), counts.join(' · '));
  const afterEnds = detail.facts.findIndex(({ name }) => name === t('received')) + 1;
  const facts = isMessage ? [...detail.facts.toSpliced(afterEnds, 0, ...clock), ...kind] : [...kind, ...detail.facts];
  if (facts.length === 0) return null;

  const copy = button({ class: 'link', 'aria-label': t('Copy details') }, () => actions.run('copy'), t('Copy'));
  const entries = facts.flatMap(({ name, value }) => [element('dt', {}, name), element('dd', {}, ...phraseNodes(value, actions))]);
  return section(t('Properties'), copy, element('dl', { class: 'properties' }, ...entries));
}

function heading(
  { title, kind, source, noLine, lead, canAskWhy }: Detail,
  { causes, position, selection }: Selected,
  actions: SelectionActions,
): HTMLElement {
  const place = causes === null || position === null ? [kind] : [ownThread(causes), timeText(position, title)];
  const link = source === null ? [] : [' · ', sourceLink(source, actions.reveal, shortLocation(source))];
  const head = pageHeading(title, place.join(' · '), ...link);
  for (const sentence of lead) head.append(element('p', { class: 'lead' }, ...phraseNodes(sentence, actions)));
  // The ends of a message say who has sent it, and must stay in sight in a low panel.
  if (noLine !== undefined && selection?.kind !== 'message') head.append(element('p', { class: 'dim' }, noLine));
  if (canAskWhy) {
    const key = element('kbd', { 'aria-hidden': 'true' }, actions.keyOf('why'));
    head.append(button({ class: 'outlined ask-why' }, () => actions.run('why'), t('Where did this value come from?'), key));
  }
  return head;
}

function timeText({ fromNs, toNs }: TimelinePosition, title: string): string {
  const duration = formatDuration(toNs - fromNs);
  return toNs > fromNs && !title.includes(duration) ? t('{0} at {1}', duration, formatInstant(fromNs)) : t('at {0}', formatInstant(fromNs));
}

function orderButton({ reference, pair }: Selected, actions: SelectionActions): HTMLElement {
  const active = pair === null ? t('This is A. Select a second item.') : t('Stop comparing');
  const text = reference === null ? t('Which happened first? Shift+click a second item to compare.') : active;
  return button({ class: 'outlined order-button' }, () => actions.run('order'), text, element('kbd', {}, actions.keyOf('order')));
}

function history({ history: { title, lines } }: Detail, actions: SelectionActions): Child {
  const items = lines.map(({ time, text }) =>
    element('li', {}, element('span', {}, ...phraseNodes(text, actions)), element('span', { class: 'time' }, time)),
  );
  return items.length === 0 ? null : disclosure('history', title, element('ol', { class: 'history' }, ...items));
}

type MomentActions = LeftActions & Pick<TimelineSource, 'leftAt'> & { debugButton?(): Child };

/** At a stop of the debugger, the selection ends at that stop. */
function thingDisclosures({ source }: Detail, { position, selection }: Selected, actions: MomentActions): Child[] {
  if (position === null || selection?.kind === 'lane') return [source && lineHistory(source, actions)];
  const load = async (): Promise<readonly Child[]> => {
    const items = leftItems(await actions.leftAt(Math.max(position.fromNs, position.toNs - 1)), actions);
    return items.length === 0 ? [element('p', { class: 'dim' }, t('The recording shows no waiting calls or open resources.'))] : items;
  };
  return [
    source && lineHistory(source, actions),
    lazyDisclosure('moment', t('Waiting or open at {0}', formatInstant(position.toNs)), load),
  ];
}

function lineHistory(source: SourceLocation, actions: LeftActions): HTMLElement {
  return historyDisclosure('selection', t('History of the resources used at {0}', shortLocation(source)), source, actions);
}

function vectorClock(detail: Detail): Child {
  const rows = detail.vectorClock.map(({ thread, value, own }) =>
    element('tr', { class: own ? 'own' : null }, element('th', { scope: 'row' }, thread), element('td', {}, formatCount(value))),
  );
  const table = element('table', { class: 'clock' }, element('tbody', {}, ...rows));
  const basis = t(
    'The vector clock counts the events that the Messages view draws, such as sends and receives. Code between two of them has the clock of the earlier one.',
  );
  return rows.length === 0 ? null : disclosure('clock', t('Vector clock'), table, element('p', { class: 'dim' }, basis));
}
