// The visible range in logical time. It is a range of real time, as always, but is chosen by the room that the steps need.

import type { Extent } from '../../src/layout/diagram/diagram.ts';
import { foldTime, unfoldTime } from '../../src/layout/folds.ts';
import { isStopSubject } from '../../src/layout/rows/rowLayout.ts';
import { foldedNsPerX, type StepPicture } from '../../src/layout/steps/stepPicture.ts';
import type { TimeWindow } from '../../src/layout/timeWindow.ts';
import type { CssPixels, Nanoseconds } from '../../src/model/units.ts';
import { pictureOf, type Store, type ViewState } from './viewState.ts';

/** A picture that does not fit at this scale is shown in parts. Most fonts are narrower than its estimate. */
const legibleScale = 0.9;
/** Down to this scale, it matters more to see all of a target than all of its words. */
const minScale = 0.7;
/** A view that is still hidden has no width. */
const minLaneWidth = 300;
/** Of a range that has to move to a stop. The rest is room for the next steps. */
const shareBeforeStop = 0.7;

export function extentOf({ folds }: StepPicture, { fromNs, toNs }: TimeWindow): Extent {
  const xOf = (timeNs: Nanoseconds): number => (foldTime(folds, timeNs) - foldTime(folds, 0)) / foldedNsPerX;
  return { fromX: xOf(fromNs), toX: xOf(toNs) };
}

/** A range in which the steps can be read, around `target`. */
export function legibleWindow(picture: StepPicture, laneWidth: CssPixels, target: Extent): TimeWindow {
  const room = Math.max(minLaneWidth, laneWidth);
  const wanted = (target.toX - target.fromX) * 1.05;
  const span = Math.max(room / legibleScale, wanted * minScale <= room ? wanted : 0);
  return windowAround(picture, target, Math.min(picture.width, span));
}

/** Moves `window` without a zoom, so that `interval` is in view. Returns the same object if it already is. */
export function panToSteps(picture: StepPicture, window: TimeWindow, interval: TimeWindow): TimeWindow {
  const shown = extentOf(picture, window);
  const target = extentOf(picture, interval);
  const span = shown.toX - shown.fromX;
  const overlap = Math.min(shown.toX, target.toX) - Math.max(shown.fromX, target.fromX);
  const isInView = overlap >= Math.min(target.toX - target.fromX, span / 2);
  return isInView ? window : windowAround(picture, target, span);
}

/** A legible range with the stop at `atNs`. It keeps the left edge of `shown` if it can, so that the columns stay in place. */
export function windowWithStop(picture: StepPicture, laneWidth: CssPixels, shown: TimeWindow, atNs: Nanoseconds): TimeWindow {
  const span = Math.min(picture.width, Math.max(minLaneWidth, laneWidth) / legibleScale);
  const stopX = extentOf(picture, { fromNs: atNs, toNs: atNs }).fromX;
  const shownLeft = Math.max(0, extentOf(picture, shown).fromX);
  const isInView = stopX > shownLeft && stopX <= shownLeft + span;
  const left = isInView ? shownLeft : stopX - span * shareBeforeStop;
  return windowAround(picture, { fromX: left, toX: left + span }, span);
}

/** The range of `picture` that has the positions which `window` had in the `earlier` picture. */
export function sameColumns(picture: StepPicture, earlier: StepPicture, window: TimeWindow): TimeWindow {
  const shown = extentOf(earlier, window);
  return windowAround(picture, shown, Math.min(picture.width, shown.toX - shown.fromX));
}

/** All of a finding, or else the marked steps, the selection or the start. A debugger then moves on to its stop. */
export function firstSightOf(picture: StepPicture, { position, rowOptions }: ViewState): Extent {
  if (rowOptions.subject?.finding !== undefined) return { fromX: 0, toX: picture.width };
  if (isStopSubject(rowOptions.subject)) return { fromX: 0, toX: 0 };
  const hasSubject = rowOptions.subject !== undefined;
  if (position !== null && !hasSubject) return extentOf(picture, position);
  const x = hasSubject ? picture.width : 0;
  return markedExtentOf(picture) ?? { fromX: x, toX: x };
}

export function markedExtentOf({ steps }: StepPicture): Extent | null {
  const marked = steps.filter(({ isMarked }) => isMarked);
  return marked.length === 0 ? null : { fromX: marked[0].fromX, toX: marked.at(-1)!.toX };
}

/** Calls `listener` when an open view changes to logical time, or to the steps of other calls. */
export function onNewPicture(store: Store<ViewState>, listener: () => void): void {
  let shown: ViewState['rowOptions'] | undefined;
  store.subscribe((now, before) => {
    if (now.swimLanes === before.swimLanes) return;
    const { subject, showsRepetitions } = now.rowOptions;
    const hasSameCalls = subject === shown?.subject || (isStopSubject(subject) && isStopSubject(shown?.subject));
    const isOther = pictureOf(before) === undefined || !hasSameCalls || showsRepetitions !== shown?.showsRepetitions;
    shown = now.rowOptions;
    if (isOther && pictureOf(now) !== undefined && before.rows.length > 0) listener();
  });
}

/** Of a target that does not fit, it has the start. */
function windowAround({ folds, width }: StepPicture, { fromX, toX }: Extent, span: number): TimeWindow {
  const centered = Math.min(fromX, (fromX + toX - span) / 2);
  const left = Math.max(0, Math.min(width - span, centered));
  const timeAt = (x: number): Nanoseconds => unfoldTime(folds, foldTime(folds, 0) + x * foldedNsPerX);
  return { fromNs: timeAt(left), toNs: timeAt(Math.min(width, left + span)) };
}
