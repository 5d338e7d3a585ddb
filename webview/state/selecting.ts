// Selects timeline items: fetches their details and position, expands lanes that hide them, and scrolls to them.

import type { Row } from '../../src/layout/geometry.ts';
import { revealInterval, type TimeWindow, zoomToInterval } from '../../src/layout/timeWindow.ts';
import type { Selection, TimelinePosition, TimelineSource } from '../../src/protocol/timelineSource.ts';
import { type Direction, type Move, nextMove, noTrail, stripOf } from './causeTrail.ts';
import { adjacentStepOf } from './currentStep.ts';
import type { Navigation } from './navigation.ts';
import type { RowControl } from './rowControl.ts';
import { createSerialQueue } from './serialQueue.ts';
import { panToSteps } from './stepWindows.ts';
import { isSameItem } from './undoSteps.ts';
import { nothingSelected, pictureOf, type Store, type ViewState } from './viewState.ts';

interface SelectOptions {
  /** `pan` scrolls to the item; `zoom` also zooms until it is easy to see, for jumps from a list or a link. */
  readonly reveal: 'no' | 'pan' | 'zoom';
  /** The row that was clicked, for items on several rows: a slice is on the row of its task and on that of its thread. */
  readonly row?: number;
  /** The part of the item that is meant, as one step is of a slice. */
  readonly part?: TimeWindow | undefined;
  /** A step along causes. It is revealed on the strips of the threads, and not in the row of its task. */
  readonly move?: Move;
  /** Whether the lanes stay even if only the overview has a row for the item. */
  readonly keepsView?: boolean;
  /** Replaces {@link ViewState.reference}. */
  readonly reference?: Selection | null;
}

export interface SelectControl {
  select(selection: Selection, options: SelectOptions): Promise<void>;
  clear(): void;
  /** Selects a neighbor of the selection, which in logical time is the adjacent step. Resolves to false if there is none. */
  step(direction: 'next' | 'previous' | Direction): Promise<boolean>;
}

export function createSelectControl(
  store: Store<ViewState>,
  source: TimelineSource,
  navigation: Navigation,
  rowControl: RowControl,
): SelectControl {
  const revealPosition = (position: TimelinePosition, mayZoom: boolean, goTo: Navigation['goTo']): void => {
    const { window } = store.get();
    const picture = pictureOf(store.get());
    const revealInRealTime = mayZoom ? zoomToInterval : revealInterval;
    const next = picture ? panToSteps(picture, window, position) : revealInRealTime(window, position, navigation.bounds);
    if (next !== window) goTo(next);
    if (position.row >= 0) navigation.scrollToRow(position.row);
  };
  /** For an item that the lanes don't draw: unfolds its request or test, and resolves to the row of that, or to −1. */
  const unfoldOwner = async (selection: Selection): Promise<number> => {
    const activity = store.get().swimLanes?.activities ? await source.activityOf(selection) : null;
    if (activity === null) return -1;
    const owner = { kind: 'span', index: activity.span } as const;
    const { row, lanes } = await source.locate(owner);
    const shown: Row | undefined = store.get().rows[row];
    const folded = shown?.collapsible && shown.collapsed ? [shown.key] : lanes;
    if (folded.length > 0 && store.get().selection === selection) await rowControl.expand(folded);
    return (await source.locate(owner)).row;
  };
  const expandAndLocate = async (selection: Selection, keepsView = false): Promise<TimelinePosition> => {
    const position = await source.locate(selection);
    // A later selection may be about to expand the same lanes, and toggling them twice would collapse them.
    if (position.row >= 0 || store.get().selection !== selection) return position;
    if (store.get().rowOptions.subject) return rowControl.setSubject(null).then(() => expandAndLocate(selection, keepsView));
    if (store.get().swimLanes?.activities && position.lanes.length > 0)
      return rowControl.expand(position.lanes).then(() => source.locate(selection));
    if (store.get().swimLanes && keepsView) return { ...position, row: await unfoldOwner(selection) };
    if (store.get().swimLanes)
      return rowControl.setSwimLanes({ swimLanes: undefined, swimLaneArea: undefined }).then(() => expandAndLocate(selection));
    if (store.get().rowOptions.hideIdle) return rowControl.toggleIdle().then(() => expandAndLocate(selection));
    if (position.lanes.length > 0) await rowControl.expand(position.lanes);
    if (store.get().rowOptions.hideUnmatched && (await source.locate(selection)).row < 0)
      await rowControl.setFilter({ hideUnmatched: false });
    return source.locate(selection);
  };
  const select = async (
    selection: Selection,
    { reveal, row, part, move, keepsView, reference = store.get().reference }: SelectOptions,
  ): Promise<void> => {
    const goTo = isSameItem(selection, store.get().selection) ? navigation.goTo : navigation.goToSelection;
    store.update({ selection, position: null });
    const [detail, causes, pair, found] = await Promise.all([
      source.detail(selection),
      source.causes(selection),
      reference && source.order(reference, selection),
      reveal !== 'no' && row === undefined && move === undefined ? expandAndLocate(selection, keepsView) : source.locate(selection),
    ]);
    // Something else was selected in the meantime.
    if (store.get().selection !== selection) return;
    const position = { ...found, row: row ?? found.row, ...(part && { fromNs: part.fromNs, toNs: part.toNs }) };
    store.update({ detail, causes, pair, reference, position, trail: move?.trail ?? noTrail });
    if (reveal === 'no') return;
    // Going down the rows must not move the view to the start of a long item.
    if (reveal === 'pan' && row !== undefined && part === undefined && isInView(store.get(), position)) navigation.scrollToRow(row);
    else
      revealPosition(
        move === undefined ? position : positionOfStep(store.get(), move),
        reveal === 'zoom' && !hasOwnLane(store.get()),
        goTo,
      );
  };
  // A key can be pressed again before the causes of the last step have arrived.
  const steps = createSerialQueue();

  return {
    select,
    clear: () => store.update({ ...nothingSelected, range: null }),
    step: (direction) => steps.enqueue(() => step(store.get(), source, select, direction)),
  };
}

async function step(
  state: ViewState,
  source: TimelineSource,
  select: SelectControl['select'],
  direction: 'next' | 'previous' | Direction,
): Promise<boolean> {
  const { selection, causes, trail } = state;
  if (direction === 'cause' || direction === 'effect') {
    const move = causes === null ? undefined : nextMove(causes, trail, direction);
    if (move !== undefined) await select(move.step.select, { reveal: 'pan', move });
    return move !== undefined;
  }
  const picture = pictureOf(state);
  if (picture !== undefined) {
    const next = picture.steps[adjacentStepOf(state, direction === 'next' ? 1 : -1)];
    if (next !== undefined) await select({ kind: 'slice', index: next.slices[0] }, { reveal: 'pan', row: next.row, part: next });
    return next !== undefined;
  }
  const neighbor = selection && (await source.neighbor(selection, direction));
  if (neighbor !== null) await select(neighbor, { reveal: 'pan' });
  return neighbor !== null;
}

function positionOfStep({ rows }: ViewState, { step: { from, to } }: Move): TimelinePosition {
  return { fromNs: Math.min(from.atNs, to.atNs), toNs: to.atNs, row: stripOf(rows, to), lanes: [] };
}

function isInView({ window }: ViewState, { fromNs, toNs }: TimelinePosition): boolean {
  return fromNs < window.toNs && toNs > window.fromNs;
}

/** The label of a request or test says enough, and a zoom would hide the others. */
function hasOwnLane({ rows, position }: ViewState): boolean {
  return rows[position?.row ?? -1]?.result !== undefined;
}
