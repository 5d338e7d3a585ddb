// The label of one row: its name, its numbers, and the buttons that collapse, pin and expand it.

import type { Row } from '../../../src/layout/geometry.ts';
import { grayHue } from '../../../src/layout/hue.ts';
import { rowKey } from '../../../src/layout/rows/rowKey.ts';
import { titleSeparator } from '../../../src/model/testRunners.ts';
import type { Selection } from '../../../src/protocol/timelineSource.ts';
import { t } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { type IconName, iconButton } from '../../dom/icons.ts';
import { selectionOfRow } from '../../input/pick.ts';
import { cssHue } from '../../theme/theme.ts';

export interface LabelActions {
  toggleCollapsed(key: number): void;
  togglePinned(key: number): void;
  expandCalls(row: Row): void;
  select(selection: Selection, row: number): void;
  scrollToRow(row: number): void;
}

/** Below it, a name needs the room of the button `tracks`. */
const maxRoomyLevel = 3;
let createdCount = 0;

export function createItem(row: Row, isPinned: boolean, actions: LabelActions): HTMLElement {
  const isHeading = row.kind === 'heading';
  const level = row.level + Math.sign(row.rowInGroup);
  const id = `label-${createdCount++}`;
  const item = element(
    'div',
    { class: 'row', role: isHeading ? 'presentation' : 'treeitem', 'data-kind': row.kind, 'data-key': `${row.key}:${row.rowInGroup}` },
    expandButton(row, actions),
    textOf(row, id),
    ...(row.lane < 0 || row.rowInGroup > 0 ? [] : buttonsOf(row, id, isPinned, actions)),
  );
  item.classList.toggle('starts-block', row.startsBlock === true);
  item.classList.toggle('secondary', row.lane < 0 || (row.hue === grayHue && !row.startsBlock));
  item.classList.toggle('deep', level > maxRoomyLevel);
  item.style.setProperty('--level', String(level));
  item.style.setProperty('--hue', cssHue(row.hue));
  if (isHeading) return item;
  // Voice control needs the name to be the visible text, which depends on the size of the window. The title has the rest.
  item.setAttribute('aria-labelledby', row.crowded === undefined ? id : `${id} ${id}-tracks`);
  item.ariaLevel = String(level + 1);
  if (row.collapsible) item.ariaExpanded = String(!row.collapsed);
  listenToItem(item, row, actions);
  return item;
}

export function showFacts(item: HTMLElement, { kind, label, subtitle, location, facts, note, where, result, caption }: Row): void {
  // An imported thread has no share of busy time.
  const unit = facts === '' ? '' : t('running');
  const summary = kind === 'thread' ? [subtitle, `${facts} ${unit}`.trim()].filter(Boolean).join(' · ') : facts;
  const title = [label, location, where, result?.text, summary, caption?.text, note].filter(Boolean).join(' · ');
  if (item.title === title) return;
  item.title = title;
  item.querySelector('.facts')!.textContent = facts;
  item.querySelector('.where')?.replaceChildren(where ?? '');
  item.querySelector('.result')?.replaceChildren(result?.text ?? '');
  if (result !== undefined) item.classList.toggle('failed', result.isFailure);
  if (result !== undefined) item.classList.toggle('refused', result.isRefusal);
  item.querySelector('.subtitle')?.replaceChildren(subtitle ?? '');
  item.querySelector('.second-line > .unit')?.replaceChildren(unit);
}

/** The spaces take no room, but separate the words of the accessible name. */
function textOf(row: Row, id: string): HTMLElement {
  const legend = row.kind === 'cpu' ? [cpuLegend(), ' '] : [];
  const result = row.result === undefined ? [] : [element('span', { class: 'result' }), ' '];
  const where = row.where === undefined ? [] : [element('span', { class: 'where' }), ' '];
  const below = row.kind === 'thread' ? [' ', secondLine()] : [];
  return element(
    'span',
    { class: 'row-text', id },
    nameOf(row),
    ' ',
    ...legend,
    ...where,
    ...result,
    element('span', { class: 'facts' }),
    ...below,
  );
}

/** The unit is drawn at the right, but comes first, so that it is read right after its number. */
function secondLine(): HTMLElement {
  return element('span', { class: 'second-line' }, element('span', { class: 'unit' }), ' ', element('span', { class: 'subtitle' }));
}

/** A name that does not fit loses its class or its suites, and then its end. A number at the end stays, to distinguish similar names. */
function nameOf({ kind, label }: Row): HTMLElement {
  const end = / ?[ :#]\d{1,9}\)?$/.exec(label)?.index ?? /(?<=\w{16})\d{1,6}$/.exec(label)?.index ?? label.length;
  const suites =
    kind === 'activity' && label.includes(titleSeparator) ? label.slice(0, label.lastIndexOf(titleSeparator) + titleSeparator.length) : '';
  const owner = (suites || (/^[A-Z]\w{3,}\.(?![cm]?[jt]sx?\b)/.exec(label)?.[0] ?? '')).slice(0, end);
  const name = element(
    'span',
    { class: 'name' },
    owner && element('span', { class: 'owner' }, owner),
    element('span', { class: 'member' }, element('span', {}, label.slice(owner.length, end)), label.slice(end)),
  );
  name.style.setProperty('--letters', String(label.slice(owner.length).split(' → ')[0].length));
  return name;
}

function cpuLegend(): HTMLElement {
  return element('span', { class: 'cpu-legend' }, element('span', { class: 'wanted' }, t('wanted')), ' ', element('span', {}, t('got')));
}

function expandButton({ collapsible, collapsed, label, key }: Row, actions: LabelActions): HTMLElement {
  if (!collapsible) return element('span', { class: 'no-twist' });
  const name = collapsed ? t('Expand {0}', label) : t('Collapse {0}', label);
  return labelButton('twist', collapsed ? 'expand' : 'collapse', name, () => actions.toggleCollapsed(key));
}

function buttonsOf(row: Row, id: string, isPinned: boolean, actions: LabelActions): readonly Child[] {
  const pin = labelButton('pin', 'pin', t('Pin {0}', row.label), () => actions.togglePinned(row.key));
  pin.ariaPressed = String(isPinned);
  if (row.crowded === undefined) return [pin];
  const title = t('Show {0} on tracks', row.label);
  const attributes = { class: 'tracks', tabindex: -1, title, 'aria-label': title };
  const text = element('span', { id: `${id}-tracks` }, t('tracks'));
  const tracks = button(attributes, () => actions.toggleCollapsed(rowKey('tracks', row.lane)), text);
  tracks.ariaPressed = String(row.crowded === 'tracks');
  return [pin, ' ', tracks];
}

function labelButton(className: string, name: IconName, title: string, run: () => void): HTMLElement {
  return iconButton(name, title, run, { class: className, tabindex: -1 });
}

function listenToItem(item: HTMLElement, row: Row, actions: LabelActions): void {
  const selection: Selection =
    selectionOfRow(row) ?? (row.rowInGroup === 0 ? { kind: 'lane', index: row.lane } : { kind: 'task', index: row.task });
  const isFold = row.lane < 0 || row.key === rowKey('band', row.lane);
  const activate = (): void => (isFold ? actions.toggleCollapsed(row.key) : actions.select(selection, Number(item.dataset.row)));
  const isOnButton = (event: Event): boolean => (event.target as Element).closest('button') !== null;
  item.addEventListener('click', (event) => isOnButton(event) || activate());
  item.addEventListener('dblclick', (event) => {
    if (isOnButton(event)) return;
    if ((row.kind === 'tasks' && !row.startsBlock && row.item === undefined) || row.crowded) actions.expandCalls(row);
    else if (row.collapsible) actions.toggleCollapsed(row.key);
  });
  item.addEventListener('keydown', (event) => {
    const toggles = event.key === ' ' || event.key === (row.collapsed ? 'ArrowRight' : 'ArrowLeft');
    if (toggles && row.collapsible) actions.toggleCollapsed(row.key);
    else if (event.key === 'Enter') activate();
    else return;
    event.preventDefault();
    event.stopPropagation();
  });
}
