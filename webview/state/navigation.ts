// Navigation on the timeline: zoom, pan, fit and scroll, with undo.

import { type Fold, foldTime, foldWindow, unfoldWindow } from '../../src/layout/folds.ts';
import {
  blendWindows,
  clampWindow,
  fitInterval,
  panBy,
  spanOf,
  type TimeWindow,
  wholeRun,
  zoomAround,
} from '../../src/layout/timeWindow.ts';
import type { Nanoseconds } from '../../src/model/units.ts';
import { rowAt, type Scale } from '../draw/scale.ts';
import { stickRows } from '../draw/stickyRows.ts';
import type { FrameScheduler } from './frameScheduler.ts';
import { extentOf, firstSightOf, legibleWindow, onNewPicture, windowWithStop } from './stepWindows.ts';
import { createUndoSteps, type UndoStep } from './undoSteps.ts';
import { foldsOf, pictureOf, type Store, type ViewState } from './viewState.ts';

export interface Navigation {
  /** The time range that can be shown. */
  readonly bounds: TimeWindow;
  /** Whether the user has zoomed or panned to the visible range. False after a jump to an item, whose time differs in each run. */
  readonly isChosen: boolean;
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
  /** Like {@link goTo}, as part of the undo step of the selection that has just changed. */
  goToSelection(window: TimeWindow): void;
  /** Like {@link goTo}, before the rows are replaced. That is an undo step even if the time range stays. */
  goToRows(window: TimeWindow): void;
  fit(interval: TimeWindow): void;
  fitAll(): void;
  /** In logical time: shows the steps that matter most, at a scale at which they can be read. It is no undo step. */
  frameSteps(): void;
  /** In logical time: moves as little as possible to show the stop of a debugger at a legible scale. It is no undo step. */
  showStop(atNs: Nanoseconds): void;
  scrollToRow(row: number): void;
  /** Earlier steps no longer restore their selection, because the items have new indexes. */
  forgetSelections(): void;
  /** Returns null if there is nothing to undo. The caller loads the details of the restored selection. */
  undo(): UndoStep | null;
  redo(): UndoStep | null;
  canRestore(direction: 'undo' | 'redo'): boolean;
}

export function createNavigation(
  store: Store<ViewState>,
  frames: FrameScheduler,
  getLaneSize: () => Pick<Scale, 'width' | 'height'>,
  onUserMove: () => void,
): Navigation {
  let bounds = wholeRun(0);
  let isChosen = false;
  const { target, jumpTo, animateTo } = createWindowAnimation(store, frames);

  const steps = createUndoSteps(store, target);
  const move = (window: TimeWindow, moveTo: (window: TimeWindow) => void): void => {
    const clamped = clampWindow(window, bounds);
    if (!isSameWindow(clamped, target())) steps.record();
    isChosen = moveTo === jumpTo;
    onUserMove();
    moveTo(clamped);
  };
  const show = (window: TimeWindow): void => move(window, jumpTo);
  /** In logical time, a short range can lie within one step. */
  const widened = (window: TimeWindow): TimeWindow => {
    const picture = pictureOf(store.get());
    if (picture === undefined) return window;
    const legible = legibleWindow(picture, getLaneSize().width, extentOf(picture, window));
    return { fromNs: Math.min(window.fromNs, legible.fromNs), toNs: Math.max(window.toNs, legible.toNs) };
  };
  const frameSteps = (): void => {
    const picture = pictureOf(store.get());
    if (picture !== undefined) jumpTo(legibleWindow(picture, getLaneSize().width, firstSightOf(picture, store.get())));
  };
  onNewPicture(store, frameSteps);
  const goTo = (window: TimeWindow): void => move(widened(window), animateTo);
  const goWithoutStep = (window: TimeWindow): void => {
    isChosen = false;
    onUserMove();
    animateTo(clampWindow(window, bounds));
  };
  const folds = (): readonly Fold[] => foldsOf(store.get()) ?? [];
  /** Gestures move the picture, so they work in folded time. */
  const showFolded = (change: (window: TimeWindow, bounds: TimeWindow) => TimeWindow): void =>
    show(unfoldWindow(folds(), change(foldWindow(folds(), target()), foldWindow(folds(), bounds))));
  const restore = (step: UndoStep | null): UndoStep | null => {
    if (step !== null) goWithoutStep(step.window);
    return step;
  };

  return {
    get bounds() {
      return bounds;
    },
    get isChosen() {
      return isChosen;
    },
    setDuration(newDurationNs, window) {
      bounds = wholeRun(newDurationNs);
      if (window !== null) jumpTo(clampWindow(window, bounds));
    },
    zoom: (factor, atNs) =>
      showFolded((window, all) =>
        zoomAround(window, atNs === undefined ? (window.fromNs + window.toNs) / 2 : foldTime(folds(), atNs), factor, all),
      ),
    pan: (fraction) => showFolded((window, all) => panBy(window, spanOf(window) * fraction, all)),
    panByTime: (byNs) => showFolded((window, all) => panBy(window, byNs, all)),
    show,
    goTo,
    goToSelection: goWithoutStep,
    goToRows(window) {
      steps.record();
      goWithoutStep(window);
    },
    fit: (interval) => goTo(fitInterval(interval, bounds)),
    frameSteps,
    showStop(atNs) {
      const picture = pictureOf(store.get());
      if (picture === undefined) return;
      isChosen = false;
      onUserMove();
      jumpTo(windowWithStop(picture, getLaneSize().width, target(), atNs));
    },
    fitAll: () => goTo(bounds),
    scrollToRow: (row) => scrollToRow(store, row, getLaneSize().height),
    forgetSelections: steps.forgetSelections,
    undo: () => restore(steps.restore('undo')),
    redo: () => restore(steps.restore('redo')),
    canRestore: steps.canRestore,
  };
}

/** Folding and unfolding a window can round its ends. */
function isSameWindow(one: TimeWindow, other: TimeWindow): boolean {
  return Math.abs(one.fromNs - other.fromNs) + Math.abs(one.toNs - other.toNs) <= spanOf(one) * 1e-9;
}

function scrollToRow(store: Store<ViewState>, row: number, height: number): void {
  const { scrollTop, rows, rowOptions } = store.get();
  if (row >= rows.length) return;
  const { y: top, height: rowHeight } = rows[row];
  const stuck = stickRows(rows, rowOptions.pinned, scrollTop, height);
  const isCovered = rowAt({ rows, scrollTop, stuck }, top - scrollTop + rowHeight / 2) !== row;
  if (stuck?.has(row) || (top >= scrollTop && top + rowHeight <= scrollTop + height && !isCovered)) return;
  store.update({ scrollTop: Math.max(0, top - height / 2 + rowHeight) });
}

interface WindowAnimation {
  /** The time range that is visible once the current animation, if any, has ended. */
  target(): TimeWindow;
  jumpTo(window: TimeWindow): void;
  /** Jumps if the user prefers reduced motion. */
  animateTo(window: TimeWindow): void;
}

const animationMs = 150;

/** Changes the visible time range, immediately or with a short animation. */
function createWindowAnimation(store: Store<ViewState>, frames: FrameScheduler): WindowAnimation {
  let animation: { readonly from: TimeWindow; readonly to: TimeWindow; readonly startMs: number } | null = null;
  const advanceAnimation = (nowMs: number): void => {
    if (animation === null) return;
    const progress = Math.min(1, Math.max(0, (nowMs - animation.startMs) / animationMs));
    store.update({ window: progress === 1 ? animation.to : blendWindows(animation.from, animation.to, 1 - (1 - progress) ** 3) });
    if (progress === 1) animation = null;
    else frames.request(advanceAnimation);
  };
  const jumpTo = (window: TimeWindow): void => {
    animation = null;
    store.update({ window });
  };
  return {
    target: () => animation?.to ?? store.get().window,
    jumpTo,
    animateTo(to) {
      if (matchMedia('(prefers-reduced-motion: reduce)').matches) return jumpTo(to);
      animation = { from: store.get().window, to, startMs: performance.now() };
      frames.request(advanceAnimation);
    },
  };
}
