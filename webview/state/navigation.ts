// Navigation on the timeline: zoom, pan, fit and scroll, with undo.

import type { Nanoseconds } from '../../src/model/units.ts';
import type { Selection } from '../../src/protocol/timelineSource.ts';
import type { FrameScheduler } from './frameScheduler.ts';
import { createHistory } from './history.ts';
import { clampWindow, fitInterval, panBy, spanOf, type TimeWindow, wholeRun, zoomAround } from './timeWindow.ts';
import type { Store, ViewState } from './viewState.ts';
import { createWindowAnimation } from './windowAnimation.ts';

interface Step {
  readonly window: TimeWindow;
  readonly scrollTop: number;
  readonly selection: Selection | null;
}

export interface Navigation {
  /** The time range that can be shown. */
  readonly bounds: TimeWindow;
  /** Updates the bounds when the run has become longer. Also shows `window` if it is given, without an undo step. */
  setDuration(durationNs: Nanoseconds, window: TimeWindow | null): void;
  zoom(factor: number, atNs?: Nanoseconds): void;
  /** Moves by a fraction of the visible range: 0.1 is a tenth to the right. */
  pan(fraction: number): void;
  panByTime(byNs: Nanoseconds): void;
  /** Shows a time range without animation. */
  show(window: TimeWindow): void;
  /** Shows a time range with a short animation, unless the user prefers reduced motion. */
  goTo(window: TimeWindow): void;
  fit(interval: TimeWindow): void;
  fitAll(): void;
  scrollToRow(row: number): void;
  /** Adds an undo step before a change that is made outside of this module. */
  recordStep(): void;
  /** Returns the selection to restore, null for none, or undefined if there is nothing to undo. */
  undo(): Selection | null | undefined;
  redo(): Selection | null | undefined;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
}

export function createNavigation(
  store: Store<ViewState>,
  frames: FrameScheduler,
  getLaneHeight: () => number,
  onUserMove: () => void,
): Navigation {
  const history = createHistory<Step>(600);
  let bounds = wholeRun(0);
  const { target, jumpTo, animateTo } = createWindowAnimation(store, frames);

  const currentStep = (): Step => ({ window: target(), scrollTop: store.get().scrollTop, selection: store.get().selection });
  const recordStep = (): void => history.record(currentStep(), performance.now());
  const move = (window: TimeWindow, moveTo: (window: TimeWindow) => void): void => {
    recordStep();
    onUserMove();
    moveTo(clampWindow(window, bounds));
  };
  const show = (window: TimeWindow): void => move(window, jumpTo);
  const goTo = (window: TimeWindow): void => move(window, animateTo);
  const restore = (step: Step | null): Selection | null | undefined => {
    if (step === null) return undefined;
    onUserMove();
    animateTo(clampWindow(step.window, bounds));
    store.update({ scrollTop: step.scrollTop });
    return step.selection;
  };

  return {
    get bounds() {
      return bounds;
    },
    setDuration(newDurationNs, window) {
      bounds = wholeRun(newDurationNs);
      if (window !== null) jumpTo(clampWindow(window, bounds));
    },
    zoom: (factor, atNs) => show(zoomAround(target(), atNs ?? (target().fromNs + target().toNs) / 2, factor, bounds)),
    pan: (fraction) => show(panBy(target(), spanOf(target()) * fraction, bounds)),
    panByTime: (byNs) => show(panBy(target(), byNs, bounds)),
    show,
    goTo,
    fit: (interval) => goTo(fitInterval(interval, bounds)),
    fitAll: () => goTo(bounds),
    scrollToRow: (row) => scrollToRow(store, row, getLaneHeight()),
    recordStep,
    undo: () => restore(history.undo(currentStep())),
    redo: () => restore(history.redo(currentStep())),
    get canUndo() {
      return history.canUndo;
    },
    get canRedo() {
      return history.canRedo;
    },
  };
}

function scrollToRow(store: Store<ViewState>, row: number, height: number): void {
  const { scrollTop, rows } = store.get();
  if (row >= rows.length) return;
  const { y: top, height: rowHeight } = rows[row];
  if (top >= scrollTop && top + rowHeight <= scrollTop + height) return;
  store.update({ scrollTop: Math.max(0, top - height / 2 + rowHeight) });
}
