// The commands that move the selection or act on it.

import { t, translatable } from '../../../src/text/translate.ts';
import { visibleRowRange } from '../../draw/scale.ts';
import { nearestInRow } from '../../input/pick.ts';
import { createStoryActions } from '../../panels/run/storyActions.ts';
import { clipboardText } from '../../panels/selection/selectionText.ts';
import type { ViewContext } from '../../panels/viewContext.ts';
import { adjacentFinding } from '../../state/currentFinding.ts';
import { pictureOf, shownAnswer } from '../../state/viewState.ts';
import type { TimelineContext } from '../lanes/timelineArea.ts';

export function stepToFinding(context: ViewContext, by: 1 | -1): void {
  const state = context.store.get();
  const finding = adjacentFinding(state, by);
  if (finding === null) context.announcer.showToast(state.story?.noFindings ?? t('Analyzing the trace'));
  else createStoryActions(context).showFinding(finding);
}

export function copyDetails({ store, announcer, copy }: TimelineContext): void {
  const { detail, causes, pair } = store.get();
  if (detail === null) announcer.showToast(t('Select an item to copy its details'));
  else copy(clipboardText(detail, causes, pair));
}

export function showOwnLanes({ store, source, ownLanes, announcer, onError }: ViewContext): void {
  const show = async (): Promise<void> => {
    const { selection } = store.get();
    const activity = selection && (await source.activityOf(selection));
    if (activity === null) announcer.showToast(t('Select a request, a test or one of their calls first'));
    else await ownLanes.show(activity.span);
  };
  show().catch(onError);
}

export function toggleReference({ store, announcer }: TimelineContext): void {
  const { reference, selection, causes } = store.get();
  store.update({ reference: reference === null && causes !== null ? selection : null, pair: null });
  if (reference === null) announcer.showToast(causes === null ? t('Select an event first') : t('This is A. Select a second item.'));
}

/** Asks about the selected item, or about the current step of an answer. */
export function askWhy({ store, asking, announcer }: ViewContext): void {
  const [{ selection, detail }, shown] = [store.get(), shownAnswer(store.get())];
  const step = shown?.answer.steps[shown.step];
  if (shown && step) asking.ask({ kind: 'row', row: step.from.row, numbering: shown.answer.numbering });
  else if (selection !== null && detail?.canAskWhy) asking.ask({ kind: 'item', item: selection });
  else announcer.showToast(t('Select a line of output or a failure, in a run with variables'));
}

type Move = 'next' | 'previous' | 'cause' | 'effect';

const noNeighborTexts: Readonly<Record<Move, string>> = {
  next: translatable('No next item in this task'),
  previous: translatable('No previous item in this task'),
  cause: translatable('No known cause'),
  effect: translatable('No known effect'),
};

export function stepSelection(context: TimelineContext, direction: Move): void {
  const shown = shownAnswer(context.store.get());
  if (shown !== null && (direction === 'cause' || direction === 'effect')) {
    context.asking.showStep(shown.step + (direction === 'cause' ? 1 : -1), 'zoom');
    return;
  }
  const takesStep = pictureOf(context.store.get()) !== undefined && (direction === 'next' || direction === 'previous');
  if (context.store.get().selection === null && !takesStep) {
    selectInAdjacentRow(context, 1);
    return;
  }
  void context.selecting.step(direction).then((moved) => {
    const end = direction === 'cause' || direction === 'effect' ? context.store.get().causes?.[direction].end : undefined;
    if (!moved) context.announcer.showToast(takesStep ? t('No further step') : (end ?? t(noNeighborTexts[direction])));
  }, context.onError);
}

/** Selects the nearest slice in the next row that has a visible one, starting at the selection or the first visible row. */
export function selectInAdjacentRow({ store, lanes, tiles, selecting, onError, announcer }: TimelineContext, by: 1 | -1): void {
  const { position, window, rows, generation } = store.get();
  const tile = tiles.tileFor(generation);
  if (tile === null) return;
  const start = position !== null && position.row >= 0 ? position.row + by : visibleRowRange(lanes.scale()).first;
  const timeNs = position === null ? window.fromNs : (Math.max(position.fromNs, window.fromNs) + Math.min(position.toNs, window.toNs)) / 2;
  for (let row = start; row >= tile.request.firstRow && row < Math.min(tile.request.endRow, rows.length); row += by) {
    const found = nearestInRow(tile, row, timeNs) ?? rows[row].item ?? null;
    if (found === null) continue;
    void selecting.select(found, { reveal: 'pan', row }).catch(onError);
    return;
  }
  announcer.announce(by === 1 ? t('No row below') : t('No row above'));
}
