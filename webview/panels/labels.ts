// The label column: one tree item per visible row, reused while scrolling.

import type { Row } from '../../src/layout/geometry.ts';
import type { Selection } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { button, element, replaceChildren } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import type { Theme } from '../theme/theme.ts';

export interface LabelActions {
  toggleCollapsed(lane: number): void;
  toggleOneTaskPerRow(lane: number): void;
  select(selection: Selection): void;
}

interface VisibleRows {
  readonly rows: readonly Row[];
  readonly first: number;
  readonly end: number;
  readonly scrollTop: number;
  readonly selectedLane: number;
  /** −1 if the selection is on no row. */
  readonly selectedRow: number;
}

export interface Labels {
  readonly element: HTMLElement;
  show(viewport: VisibleRows, theme: Theme): void;
}

export function createLabels(actions: LabelActions): Labels {
  const column = element('div', { class: 'labels', role: 'tree', 'aria-label': t('Lanes') });
  /** The current items by row index. While their row is unchanged, scrolling only moves them. */
  const shown = new Map<number, { readonly row: Row; readonly theme: Theme; readonly repeatsName: boolean; readonly item: HTMLElement }>();
  column.addEventListener('keydown', (event) => moveAmongItems(column, event));

  return {
    element: column,
    show({ rows, first, end, scrollTop, selectedLane, selectedRow }, theme) {
      const last = Math.min(end, rows.length);
      const focused = column.contains(document.activeElement)
        ? document.activeElement?.closest<HTMLElement>('.row')?.dataset.key
        : undefined;
      // If the first row of a group is scrolled out of view, the top visible row repeats the name.
      const top = first;
      let changed = false;
      for (const [index, { row, item, theme: painted, repeatsName }] of shown) {
        if (
          index >= first &&
          index < last &&
          rows[index] === row &&
          painted === theme &&
          repeatsName === (index === top && row.rowInGroup > 0)
        )
          continue;
        item.remove();
        shown.delete(index);
        changed = true;
      }
      for (let index = first; index < last; index++) {
        const row = rows[index];
        let entry = shown.get(index);
        if (entry === undefined) {
          const repeatsName = index === top && row.rowInGroup > 0;
          entry = { row, theme, repeatsName, item: makeItem(row, index, theme, actions) };
          if (repeatsName) entry.item.append(element('span', { class: 'repeated-name' }, rows[index - row.rowInGroup].label));
          // In row order, which is also the reading order of screen readers.
          column.insertBefore(entry.item, shown.get(index + 1)?.item ?? null);
          shown.set(index, entry);
          changed = true;
        }
        entry.item.style.transform = `translateY(${row.y - scrollTop}px)`;
        const selected = row.lane === selectedLane && (row.task < 0 || index === selectedRow);
        if (entry.item.role === 'treeitem') entry.item.setAttribute('aria-selected', String(selected));
        else entry.item.classList.toggle('selected', selected);
      }
      if (changed) updateTabStop(column, focused);
    },
  };
}

/** Makes one item of the tree reachable by Tab: the focused one, else the first. Restores the focus if the item was recreated. */
function updateTabStop(column: HTMLElement, focusedKey: string | undefined): void {
  const focusedItem = focusedKey === undefined ? null : column.querySelector<HTMLElement>(`[role="treeitem"][data-key="${focusedKey}"]`);
  if (focusedItem !== null && !focusedItem.contains(document.activeElement)) focusedItem.focus({ preventScroll: true });
  const stop = focusedItem ?? treeItems(column)[0];
  for (const item of column.querySelectorAll<HTMLElement>('[role="treeitem"][tabindex="0"]')) if (item !== stop) item.tabIndex = -1;
  if (stop !== undefined) stop.tabIndex = 0;
}

function treeItems(column: HTMLElement): HTMLElement[] {
  return [...column.querySelectorAll<HTMLElement>('[role="treeitem"]')].sort((a, b) => Number(a.dataset.row) - Number(b.dataset.row));
}

function makeItem(row: Row, index: number, theme: Theme, actions: LabelActions): HTMLElement {
  const band = row.kind === 'heading';
  const named = (row.rowInGroup === 0 && !band) || row.task >= 0;
  const item = element('div', {
    class: band ? 'row band' : 'row',
    role: named ? 'treeitem' : 'presentation',
    'data-key': `${row.key}:${row.rowInGroup}`,
    'data-row': index,
    title: [row.label, row.facts].filter((part) => part !== '').join(' · '),
  });
  item.style.height = `${named ? Math.max(28, row.height) : row.height}px`;
  if (!named && !band) item.style.display = 'none';
  item.style.setProperty('--level', String(row.level));
  if (row.rowInGroup > 0) replaceChildren(item, ...continuationRow(row));
  else replaceChildren(item, twist(row, actions), swatch(row, theme), element('span', { class: 'name' }, row.label), facts(row));
  if (named) listenToItem(item, row, actions);
  return item;
}

/** Content of a group's rows after the first: the number of the task if the row has only one, and the row's facts. */
function continuationRow(row: Row): (Node | null)[] {
  const number = row.task < 0 ? null : element('span', { class: 'number' }, `#${row.rowInGroup + 1}`);
  return [number, row.facts === '' ? null : facts(row)];
}

function facts(row: Row): HTMLElement {
  return element('span', { class: 'facts' }, row.facts);
}

function listenToItem(item: HTMLElement, row: Row, actions: LabelActions): void {
  const first = row.rowInGroup === 0;
  const selection: Selection = first ? { kind: 'lane', index: row.lane } : { kind: 'task', index: row.task };
  item.setAttribute('aria-level', String(first ? row.level + 1 : row.level + 2));
  const isCollapsible = first && row.collapsible;
  if (isCollapsible) item.setAttribute('aria-expanded', String(!row.collapsed));
  item.tabIndex = -1;
  item.addEventListener('click', (event) => {
    if ((event.target as HTMLElement).closest('button') === null) actions.select(selection);
  });
  item.addEventListener('dblclick', () => {
    if (row.kind === 'tasks') actions.toggleOneTaskPerRow(row.lane);
    else if (isCollapsible) actions.toggleCollapsed(row.key);
  });
  item.addEventListener('keydown', (event) => {
    const togglesCollapsed =
      (event.key === 'ArrowRight' && row.collapsed) || (event.key === 'ArrowLeft' && !row.collapsed) || event.key === ' ';
    if (togglesCollapsed && isCollapsible) actions.toggleCollapsed(row.key);
    else if (event.key === 'Enter') actions.select(selection);
    else return;
    event.preventDefault();
    event.stopPropagation();
  });
}

function twist(row: Row, actions: LabelActions): HTMLElement {
  if (!row.collapsible) return element('span', { class: 'no-twist' });
  const name = row.collapsed ? t('Expand {0}', row.label) : t('Collapse {0}', row.label);
  return button(
    { class: 'twist', 'aria-label': name, tabindex: -1 },
    () => actions.toggleCollapsed(row.key),
    icon(row.collapsed ? 'expand' : 'collapse'),
  );
}

function swatch(row: Row, theme: Theme): HTMLElement | null {
  if (row.kind !== 'tasks') return null;
  const color = element('span', { class: 'swatch', 'aria-hidden': 'true' });
  color.style.background = theme.hues[row.hue].fill;
  return color;
}

/** Arrow up and arrow down move the focus between labels. */
function moveAmongItems(column: HTMLElement, event: KeyboardEvent): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  const items = treeItems(column);
  const here = items.indexOf(document.activeElement as HTMLElement);
  const next = items[here + (event.key === 'ArrowDown' ? 1 : -1)];
  if (here < 0 || next === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  next.focus({ preventScroll: true });
  next.scrollIntoView({ block: 'nearest' });
}
