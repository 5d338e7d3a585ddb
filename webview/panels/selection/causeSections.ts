// The sections about the causes of the selection, its effects, and its order with other events.

import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { CauseStep, Causes, PairOrder, ThreadOrder } from '../../../src/protocol/causes.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { disclosure } from '../../dom/disclosure.ts';
import { type Child, element } from '../../dom/element.ts';
import { keyHint, pageHeading, section } from '../../dom/sections.ts';
import type { CommandId } from '../../input/commands.ts';
import { type Move, movesBack, movesOn, noTrail, type Trail } from '../../state/causeTrail.ts';
import { cssHue } from '../../theme/theme.ts';
import type { LinkActions } from '../phrases.ts';
import { sourceLink } from '../phrases.ts';

export interface SelectionActions extends LinkActions {
  move(move: Move): void;
  run(command: CommandId): void;
  /** The label of a command's key. */
  keyOf(command: CommandId): string;
}

const note = (text: string): Child => (text === '' ? null : element('p', { class: 'dim' }, text));

export function causeSections(causes: Causes, trail: Trail, actions: SelectionActions): Child[] {
  const itemOf = (move: Move): StepItem => ({ step: move.step, go: () => actions.move(move) });
  const chain = [...movesBack(trail, 'cause').map(itemOf), { step: causes.own, go: null }, ...movesOn(causes, trail, 'cause').map(itemOf)];
  const listed = chain.filter(({ step, go }) => go === null || !step.isRuntime);
  const whole =
    listed.length < chain.length
      ? disclosure('runtime', t('With the callbacks of Node.js and packages'), chainList(chain, causes, actions))
      : null;
  const effects = stepList(movesOn(causes, trail, 'effect').map(itemOf), false, actions);
  const largest = causes.largest && stepList([itemOf({ step: causes.largest, trail: noTrail })], false, actions);
  return [
    largest ? section(t('Largest cause'), null, largest) : null,
    section(causes.title, keyHint(actions.keyOf('cause'), t('earlier')), chainList(listed, causes, actions), whole, note(causes.cause.end)),
    section(t('What it led to'), keyHint(actions.keyOf('effect'), t('later')), effects, note(causes.effect.end)),
    causes.order.length < 2
      ? null
      : disclosure('order', t('Order relative to the selection'), orderTable(causes.order), note(causes.orderSummary)),
  ];
}

function chainList(chain: readonly StepItem[], { waitStartNs = -1 }: Causes, links: LinkActions): HTMLElement | null {
  const list = stepList(chain, true, links);
  const own = chain.findIndex(({ go }) => go === null);
  const earlier = chain.findIndex(({ step }, at) => at > own && step.to.atNs <= waitStartNs);
  list?.children[earlier]?.before(element('li', { class: 'dim' }, element('span'), t('Before the wait:')));
  return list;
}

function orderTable(order: readonly ThreadOrder[]): HTMLElement {
  const titles = [t('thread'), t('before'), t('no order'), t('after')].map((title) => element('th', { scope: 'col' }, title));
  const rows = order.map((row) => {
    const concurrent = element('span', { class: row.concurrent > 0 ? 'concurrent' : null }, row.isOwn ? '–' : formatCount(row.concurrent));
    const cells = [formatCount(row.before), concurrent, formatCount(row.after)].map((content) => element('td', {}, content));
    return element('tr', {}, element('th', { scope: 'row' }, threadDot(row), row.thread), ...cells);
  });
  const table = element('table', {}, element('thead', {}, element('tr', {}, ...titles)), element('tbody', {}, ...rows));
  return element('div', { class: 'order' }, table);
}

export function pairSections({ verdict, explanation, items, steps, omitted }: PairOrder, actions: SelectionActions): Child[] {
  const all = [items[0], ...(steps ?? []).map((step) => ({ step })), items[1]];
  const listed = all.map((item): StepItem => ({ ...item, go: () => actions.move({ step: item.step, trail: noTrail }) }));
  const list = stepList(listed, steps !== null, actions);
  if (omitted > 0) list?.lastChild?.before(element('li', { class: 'dim' }, element('span'), t('… {0} more', formatCount(omitted))));
  const title = steps === null ? t('The two events') : t('From {0} to {1}', items[0].name, items[1].name);
  return [pageHeading(verdict, explanation), section(title, null, list)];
}

interface StepItem {
  readonly step: CauseStep;
  /** Null for the selected step. */
  readonly go: (() => void) | null;
  /** A letter in place of the dot. */
  readonly name?: string;
}

/**
 * A list of steps, each with the color of its thread, its source location and its time.
 * @param isChain - whether each step leads to its neighbor
 */
function stepList(items: readonly StepItem[], isChain: boolean, links: LinkActions): HTMLElement | null {
  return items.length === 0
    ? null
    : element('ol', { class: isChain ? 'steps chain' : 'steps' }, ...items.map((item) => stepItem(item, links)));
}

function threadDot({ hue, thread }: Pick<CauseStep, 'hue' | 'thread'>): HTMLElement {
  const dot = element('span', { class: 'thread-dot', title: thread, 'aria-hidden': 'true' });
  dot.style.background = cssHue(hue);
  return dot;
}

function stepItem({ step, go, name }: StepItem, links: LinkActions): HTMLElement {
  const source = step.source && sourceLink(step.source, links.reveal, shortLocation(step.source));
  const thread = name === undefined ? null : element('span', { class: 'dim' }, `(${step.thread}) `);
  return element(
    'li',
    { 'aria-current': go === null ? 'step' : null },
    name === undefined ? threadDot(step) : element('span', { class: 'letter' }, name),
    element('span', {}, go === null ? element('b', {}, step.text) : stepLink(step.text, go), ' ', thread, source),
    element('span', { class: 'time' }, step.time),
  );
}

/** Not a button, because the source location could not continue its last line. */
function stepLink(text: string, go: () => void): HTMLElement {
  const link = element('a', { class: 'step', role: 'link', tabindex: 0 }, text);
  link.addEventListener('click', go);
  link.addEventListener('keydown', ({ key }) => key === 'Enter' && go());
  return link;
}
