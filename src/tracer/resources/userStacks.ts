// Finds the user code that is on the stack, at a limited cost.

import { Budget } from '../base/budget.ts';
import type { ErrorPlaces } from '../loading/errorPlaces.ts';
import type { Frame } from '../loading/stackCorrector.ts';
import { ErrorSites } from '../features/marks/failureMarks.ts';
import type { Recorder } from '../recording/recorder.ts';

/** Returns the `count` innermost frames in user code, two by default; undefined if the budget is used up. */
export type CaptureStack = (count?: number) => readonly Frame[] | undefined;

export class UserStacks {
  readonly #recorder: Recorder;
  readonly places: ErrorPlaces;
  readonly sites: ErrorSites;

  constructor(recorder: Recorder, places: ErrorPlaces) {
    this.#recorder = recorder;
    this.places = places;
    this.sites = new ErrorSites(recorder);
  }

  /** Each result has its own budget, so that frequent calls don't take the stacks of rare ones: a burst, and then one per interval. */
  createCapture(burst = 50, intervalNs = 50e6): CaptureStack {
    const { clock } = this.#recorder;
    const budget = new Budget(burst, intervalNs);
    return (count = 2) => (budget.take(clock.time) ? this.places.callers(count) : undefined);
  }

  /** 0 if unknown. May read a source map. */
  siteOf(frame: Frame | undefined): number {
    const place = frame && this.#recorder.withoutRecording(() => this.places.placeOfFrame(frame, false));
    return place === undefined ? 0 : this.sites.siteOf(place);
  }
}
