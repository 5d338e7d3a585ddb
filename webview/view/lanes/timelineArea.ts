// The timeline area: the lanes with their tiles, the hover card and the pointer gestures.

import { type Fold, foldAt } from '../../../src/layout/folds.ts';
import { rowAt, timeAt } from '../../draw/scale.ts';
import { isAtArrowhead, pickAt } from '../../input/pick.ts';
import { isOnRepetition, stepAt } from '../../input/pickStep.ts';
import { listenToPointer } from '../../input/pointer.ts';
import { createFlags, type Flags } from '../../panels/run/flags.ts';
import { createStoryActions } from '../../panels/run/storyActions.ts';
import type { ViewContext } from '../../panels/viewContext.ts';
import { keysBetween } from '../../state/area.ts';
import { createTileStore, type TileStore } from '../../state/tileStore.ts';
import { hasAxisChanged, shownAnswer, type ViewState } from '../../state/viewState.ts';
import { doubleClick } from './doubleClick.ts';
import { createHoverCard, createHovering, type Hovering } from './hovering.ts';
import { createLanesView, type LanesView } from './lanesView.ts';

export interface TimelineArea {
  readonly lanes: LanesView;
  readonly tiles: TileStore;
  readonly flags: Flags;
  readonly hovering: Hovering;
}

export type TimelineContext = ViewContext & Pick<TimelineArea, 'lanes' | 'tiles'>;

/** @param onChange - called when a new tile has arrived or the lanes have to be repainted for another reason */
export function createTimelineArea(context: ViewContext, onChange: () => void): TimelineArea {
  const { source, store, navigation, rowControl, selecting, onError } = context;
  const lanes = createLanesView(store, {
    toggleCollapsed: (key) => void rowControl.toggleCollapsed(key).catch(onError),
    togglePinned: (key) => void rowControl.togglePinned(key).catch(onError),
    expandCalls: (row) => void rowControl.expandCalls(row).catch(onError),
    select: (selection, row) => void selecting.select(selection, { reveal: 'no', row }).catch(onError),
    scrollToRow: (row) => navigation.scrollToRow(row),
  });
  const tiles = createTileStore((request) => source.tile(request), onChange, onError);
  const card = createHoverCard();
  const hovering = createHovering(source, card);
  const flags = createFlags(createStoryActions(context).showFinding);
  lanes.timeline.append(flags.element, card.element);
  // The steps of an answer have numbers too, and the lanes of a finding need no flag.
  store.subscribe((now) =>
    flags.element.toggleAttribute('hidden', shownAnswer(now) !== null || now.rowOptions.subject?.calls !== undefined),
  );
  context.asking.prepareRowsWith((list) => tiles.prepare(lanes.viewport(list)));
  connectPointer(context, { lanes, tiles, hovering });
  return { lanes, flags, tiles, hovering };
}

/** Connects pointer gestures on the timeline to their actions: hover, select, select a range, pan and zoom. */
export function connectPointer(context: ViewContext, { lanes, tiles, hovering }: Omit<TimelineArea, 'flags'>): void {
  const { store, navigation, selecting, onError } = context;
  /** Resolves when the clicked item is selected. Null if the last click hit no item. */
  let selected: Promise<void> | null = null;
  let wasAtArrowhead = false;

  const pickNow = (x: number, y: number) => {
    const tile = tiles.tileFor(store.get().generation);
    return tile === null ? null : pickAt(tile, lanes.scale(), x, y);
  };

  const foldUnder = (x: number): Fold | undefined => foldAt(lanes.scale().folds ?? [], timeAt(lanes.scale(), x));
  const unfold = (fold: Fold | undefined): void => fold && store.update({ unfolded: [...store.get().unfolded, fold.fromNs] });
  lanes.axis.addEventListener('click', ({ offsetX }) => unfold(foldUnder(offsetX)));
  lanes.axis.addEventListener('pointermove', ({ offsetX }) => lanes.axis.classList.toggle('on-fold', foldUnder(offsetX) !== undefined));

  let pointerX = 0;
  const followPointer = (): void => {
    if (store.get().cursorNs !== null) store.update({ cursorNs: timeAt(lanes.scale(), pointerX) });
  };

  // Another item and another time are under the pointer when the view has moved.
  store.subscribe((now, before) => {
    if (now.window !== before.window || now.scrollTop !== before.scrollTop || now.rows !== before.rows) hovering.leave();
    if (hasAxisChanged(now, before)) queueMicrotask(followPointer);
  });
  listenToPointer(lanes.timeline, {
    hover(x, y) {
      pointerX = x;
      const pick = pickNow(x, y);
      lanes.timeline.classList.toggle('over', pick !== null);
      store.update({ cursorNs: timeAt(lanes.scale(), x) });
      hovering.over(pick, x, y);
    },
    leave() {
      hovering.leave();
      store.update({ cursorNs: null });
    },
    click(x, y, withShift) {
      hovering.leave();
      const pick = pickNow(x, y);
      const tile = tiles.tileFor(store.get().generation);
      wasAtArrowhead = tile !== null && pick?.kind === 'message' && isAtArrowhead(tile, lanes.scale(), pick.index, x, y);
      selected = null;
      if (isOnRepetition(lanes.scale(), x)) context.rowControl.setAxis({ showsRepetitions: true }).catch(onError);
      else if (foldUnder(x) !== undefined && pick?.kind !== 'message') unfold(foldUnder(x));
      else if (pick === null && !withShift) selecting.clear();
      else if (pick !== null) {
        // An arrow spans several rows; everything else belongs to the row that was clicked.
        const part = stepAt(lanes.scale(), x, y);
        const clicked = part?.row ?? rowAt(lanes.scale(), y);
        const isArrow = pick.kind === 'message' && store.get().rows[clicked]?.message !== pick.index;
        const row = isArrow ? {} : { row: clicked, part };
        selected = selecting.select(pick, { reveal: 'no', ...row, reference: referenceOfClick(store.get(), withShift) });
        selected.catch(onError);
      }
    },
    // Doesn't look for the item again: since the click, a new tile may show another one at this point.
    doubleClick: () =>
      void selected?.then(
        () => doubleClick(context, wasAtArrowhead),
        () => undefined,
      ),
    selectRange(from, to, done) {
      pointerX = to.x;
      const scale = lanes.scale();
      const [fromNs, toNs] = [Math.min(from.x, to.x), Math.max(from.x, to.x)].map((x) => Math.max(0, timeAt(scale, x)));
      const rows = keysBetween(store.get().rows, rowAt(scale, from.y), rowAt(scale, to.y));
      if (store.get().selection !== null) selecting.clear();
      store.update({ range: { fromNs, toNs, rows }, cursorNs: done ? timeAt(scale, to.x) : null });
    },
    pan(byX, byY) {
      if (byX !== 0) navigation.panByTime(byX * lanes.scale().nsPerPixel);
      if (byY !== 0) lanes.scrollBy(byY);
    },
    zoom: (x, factor) => navigation.zoom(factor, timeAt(lanes.scale(), x)),
    scroll: (byY) => lanes.scrollBy(byY),
  });
}

/** A click without Shift ends a comparison, unless that still lacks its second item. */
function referenceOfClick({ reference, selection, causes, pair }: ViewState, withShift: boolean): ViewState['reference'] {
  if (withShift) return reference ?? (causes === null ? null : selection);
  return pair === null ? reference : null;
}
