// The label column: one tree item per visible row, reused while scrolling.

import type { Row, Tile } from '../../../src/layout/geometry.ts';
import { endOfTracks } from '../../../src/layout/rows/pinnedRows.ts';
import { t } from '../../../src/text/translate.ts';
import { element } from '../../dom/element.ts';
import { isSlim, type Scale, timeAt, visibleRowRange, yOf } from '../../draw/scale.ts';
import { runsInTime } from '../../draw/visibleRuns.ts';
import { selectedRowOf, type ViewState } from '../../state/viewState.ts';
import { createItem, type LabelActions, showFacts } from './labelItem.ts';
import { shortenName } from './shortenName.ts';

export type { LabelActions };

export interface Labels {
  readonly element: HTMLElement;
  show(state: ViewState, scale: Scale, tile: Tile | null): void;
}

export function createLabels(actions: LabelActions): Labels {
  const column = element('div', { class: 'labels', role: 'tree', 'aria-label': t('Lanes') });
  /** By {@link identityOf}. */
  let items = new Map<string, HTMLElement>();
  column.addEventListener('keydown', (event) => moveAmongItems(column, event, actions));
  /** What the items were last placed for. Panning and zooming change none of it. */
  let placedFor: readonly unknown[] = [];

  function placeItems({ rows, rowOptions }: ViewState, selected: number, scale: Scale): void {
    const focusedKey = column.querySelector<HTMLElement>('.row:focus-within')?.dataset.key;
    const before = items;
    items = new Map();
    for (const at of visibleLabels(rows, scale)) {
      const isPinned = rowOptions.pinned.includes(rows[at].key);
      const identity = identityOf(rows[at], isPinned);
      const item = before.get(identity) ?? createItem(rows[at], isPinned, actions);
      items.set(identity, item);
      place(item, rows, at, scale);
      if (item.role === 'treeitem') item.ariaSelected = String(at === selected);
    }
    arrange(column, [...items.values()]);
    updateTabStop(column, focusedKey);
  }

  return {
    element: column,
    show(state, scale, tile) {
      const selected = labeledRow(state.rows, selectedRowOf(state));
      const inputs = [state.rows, state.rowOptions, selected, scale.scrollTop, scale.height, document.activeElement];
      if (inputs.some((input, at) => input !== placedFor[at])) placeItems(state, selected, scale);
      placedFor = inputs;
      const isEmpty = scale.folds ? () => false : tile && findEmptyRows(tile, scale);
      if (isEmpty !== null)
        for (const item of items.values()) item.classList.toggle('empty', isEmpty(state.rows, Number(item.dataset.row)));
    },
  };
}

/** An item stays while only its position and its numbers change, so that live updates don't swallow clicks. */
function identityOf({ kind, key, lane, task, level, label, collapsible, collapsed, crowded, startsBlock }: Row, isPinned: boolean): string {
  return [kind, key, lane, task, level, collapsible, collapsed, crowded, startsBlock, isPinned, label].join();
}

/** The row that has the label of a track. */
function labeledRow(rows: readonly Row[], at: number): number {
  return rows[at]?.task < 0 ? at - rows[at].rowInGroup : at;
}

/** Includes two more on each side, to which the focus can move: one of them may be a heading. */
function visibleLabels(rows: readonly Row[], scale: Scale): readonly number[] {
  const { first, end } = visibleRowRange(scale);
  const labeled = new Set(Array.from(scale.stuck?.keys() ?? [], (at) => labeledRow(rows, at)));
  const last = Math.min(rows.length - 1, endOfTracks(rows, end - 1) + 1);
  for (let at = Math.max(0, labeledRow(rows, first) - 2); at <= last; at++) labeled.add(labeledRow(rows, at));
  return [...labeled].sort((a, b) => a - b);
}

function place(item: HTMLElement, rows: readonly Row[], at: number, scale: Scale): void {
  const last = rows[endOfTracks(rows, at) - 1];
  item.dataset.row = String(at);
  item.style.transform = `translateY(${yOf(scale, at)}px)`;
  item.style.height = `${last.y + last.height - rows[at].y}px`;
  item.classList.toggle('stuck', scale.stuck?.has(at) === true);
  item.classList.toggle('slim', isSlim(rows[at]));
  showFacts(item, rows[at]);
  shortenName(item, rows, at);
}

/** In row order, which is also the reading order of screen readers. Doesn't move the items that stay. */
function arrange(column: HTMLElement, items: readonly Element[]): void {
  for (const child of [...column.children]) if (!items.includes(child)) child.remove();
  for (const [at, item] of items.entries()) if (column.children[at] !== item) column.insertBefore(item, column.children[at] ?? null);
}

/** Makes one item of the tree reachable by Tab: the focused one, else the first. Restores the focus if the item was recreated. */
function updateTabStop(column: HTMLElement, focusedKey: string | undefined): void {
  const items = treeItems(column);
  const focused = items.find((item) => item.dataset.key === focusedKey);
  for (const item of items) item.tabIndex = item === (focused ?? items[0]) ? 0 : -1;
  if (focused?.contains(document.activeElement) === false) focused.focus({ preventScroll: true });
}

function treeItems(column: HTMLElement): HTMLElement[] {
  return [...column.querySelectorAll<HTMLElement>('[role="treeitem"]')];
}

/** Arrow up and arrow down move the focus between labels. */
function moveAmongItems(column: HTMLElement, event: KeyboardEvent, actions: LabelActions): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  const items = treeItems(column);
  const next = items[items.findIndex((item) => item.contains(document.activeElement)) + (event.key === 'ArrowDown' ? 1 : -1)];
  if (next === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  next.focus({ preventScroll: true });
  actions.scrollToRow(Number(next.dataset.row));
}

/**
 * Finds the functions and activities that have nothing in the visible time range, whose names are dimmed.
 * Returns a test for rows with labels; null if the tile doesn't cover the time range.
 */
function findEmptyRows(tile: Tile, scale: Scale): ((rows: readonly Row[], at: number) => boolean) | null {
  const { request, originNs } = tile;
  const toNs = timeAt(scale, scale.width);
  if (request.fromNs > scale.fromNs || request.toNs < toNs) return null;
  const [start, end] = [scale.fromNs - originNs, toNs - originNs];
  const isEmpty = new Uint8Array(scale.rows.length);
  for (const { request, slices, strips, waits, spans, charts } of [tile, ...(tile.pinned ?? [])]) {
    isEmpty.fill(1, request.firstRow, request.endRow);
    for (const bars of [slices, strips, waits]) for (const { first } of runsInTime(bars, originNs, scale)) isEmpty[bars.row[first]] = 0;
    for (let i = 0; i < spans.row.length; i++) if (spans.to[i] >= start && spans.from[i] <= end) isEmpty[spans.row[i]] = 0;
    for (const { row, from, count } of charts)
      if (count.some((value, i) => value > 0 && from[i + 1] >= start && from[i] <= end)) isEmpty[row] = 0;
  }
  return (rows, at) => {
    const { kind, collapsed, startsBlock } = rows[at];
    // These also stand for the functions below them.
    const canDim = kind === 'activity' || (kind === 'tasks' && !collapsed && !startsBlock);
    return canDim && !isEmpty.subarray(at, endOfTracks(rows, at)).includes(0);
  };
}
