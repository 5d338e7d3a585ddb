// The commands that move the selection or act on it.

import { t, translatable } from '../../../src/text/translate.ts';
import { visibleRowRange } from '../../draw/scale.ts';
import { nearestInRow } from '../../input/pick.ts';
import { createStoryActions } from '../../panels/run/storyActions.ts';
import { clipboardText } from '../../panels/selection/selectionText.ts';
import { adjacentFinding } from '../../state/currentFinding.ts';
import { revealSelection } from '../lanes/doubleClick.ts';
import type { TimelineContext } from '../lanes/timelineArea.ts';
import type { ViewContext } from '../viewContext.ts';

type SelectionCommand =
  | 'previous'
  | 'next'
  | 'cause'
  | 'effect'
  | 'nextFinding'
  | 'previousFinding'
  | 'order'
  | 'above'
  | 'below'
  | 'reveal'
  | 'copy';

export function selectionCommands(context: TimelineContext): Record<SelectionCommand, () => void> {
  return {
    previous: () => step(context, 'previous'),
    next: () => step(context, 'next'),
    cause: () => step(context, 'cause'),
    effect: () => step(context, 'effect'),
    nextFinding: () => stepToFinding(context, 1),
    previousFinding: () => stepToFinding(context, -1),
    order: () => toggleReference(context),
    above: () => selectInAdjacentRow(context, -1),
    below: () => selectInAdjacentRow(context, 1),
    reveal: () => revealSelection(context),
    copy: () => copyDetails(context),
  };
}

function stepToFinding(context: ViewContext, by: 1 | -1): void {
  const state = context.store.get();
  const finding = adjacentFinding(state, by);
  if (finding === null) context.announcer.showToast(state.story?.noFindings ?? t('Analyzing the trace'));
  else createStoryActions(context).showFinding(finding);
}

function copyDetails({ store, announcer, copy }: TimelineContext): void {
  const { detail, causes, pair } = store.get();
  if (detail === null) announcer.showToast(t('Select an item to copy its details'));
  else copy(clipboardText(detail, causes, pair));
}

function toggleReference({ store, announcer }: TimelineContext): void {
  const { reference, selection, causes } = store.get();
  store.update({ reference: reference === null && causes !== null ? selection : null, pair: null });
  if (reference === null) announcer.showToast(causes === null ? t('Select an event first') : t('This is A. Select a second item.'));
}

const noNeighborTexts = {
  next: translatable('No next item in this task'),
  previous: translatable('No previous item in this task'),
  cause: translatable('No known cause'),
  effect: translatable('No known effect'),
} as const;

function step(context: TimelineContext, direction: keyof typeof noNeighborTexts): void {
  if (context.store.get().selection === null) {
    selectInAdjacentRow(context, 1);
    return;
  }
  void context.selecting.step(direction).then((moved) => {
    const end = direction === 'cause' || direction === 'effect' ? context.store.get().causes?.[direction].end : undefined;
    if (!moved) context.announcer.showToast(end ?? t(noNeighborTexts[direction]));
  }, context.onError);
}

/** Selects the nearest slice in the next row that has a visible one, starting at the selection or the first visible row. */
function selectInAdjacentRow({ store, lanes, tiles, selecting, onError, announcer }: TimelineContext, by: 1 | -1): void {
  const { position, window, rows, generation } = store.get();
  const tile = tiles.tileFor(generation);
  if (tile === null) return;
  const start = position !== null && position.row >= 0 ? position.row + by : visibleRowRange(lanes.scale()).first;
  const timeNs = position === null ? window.fromNs : (Math.max(position.fromNs, window.fromNs) + Math.min(position.toNs, window.toNs)) / 2;
  for (let row = start; row >= tile.request.firstRow && row < Math.min(tile.request.endRow, rows.length); row += by) {
    const found = nearestInRow(tile, row, timeNs);
    if (found === null) continue;
    void selecting.select(found, { reveal: 'pan', row }).catch(onError);
    return;
  }
  announcer.announce(by === 1 ? t('No row below') : t('No row above'));
}
