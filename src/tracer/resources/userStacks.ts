// Finds the user code that is on the stack, at a limited cost.

import { packageNameOf } from '../../model/packageName.ts';
import { isInPackage } from '../../model/userCode.ts';
import { refuse } from '../base/refusals.ts';
import { currentEvent } from '../base/topic.ts';
import type { ErrorPlaces } from '../loading/errorPlaces.ts';
import { skipFiles } from '../loading/skipFiles.ts';
import type { Frame } from '../loading/stackCorrector.ts';
import type { Recorder } from '../recording/recorder.ts';
import { ErrorSites } from './errorSites.ts';
import { type Share, Shares, StackBudget } from './stackBudget.ts';

/** The innermost frames in user code. They are undefined if the budget has refused the stack, and empty if it has no user code. */
export type UserFrames = readonly Frame[] | undefined;

/** Most stacks without user code come from the routine of a server, so they use up their share sooner. */
const costWithoutUserCode = 4;
/** The same for a stack of {@link UserStacks.packageCallers} that adds little: it has a line of the user, or only a client. */
const costWithoutSender = 8;
const maxSkippedFrames = 32;

export class UserStacks {
  readonly #recorder: Recorder;
  readonly #isDeep: boolean;
  readonly #budget = new StackBudget();
  readonly #byKey = new Shares('small', 200);
  /** Undefined if stacks can't be read. */
  readonly places: ErrorPlaces | undefined;
  readonly sites: ErrorSites;

  constructor(recorder: Recorder, places: ErrorPlaces | undefined, isDeep = false) {
    this.#recorder = recorder;
    this.#isDeep = isDeep;
    this.places = places;
    this.sites = new ErrorSites(recorder);
  }

  /** It costs nothing if another listener of the same event has read the stack. */
  capture(share: Share, count = 1): UserFrames {
    if (currentEvent.stack) return this.places?.callers(count);
    if (!this.#budget.hasRoom(share, this.#recorder.clock.time)) return refuse('stacks');
    const frames = this.places?.callers(count);
    this.#budget.use(share, frames?.length === 0 ? costWithoutUserCode : 1);
    return frames;
  }

  /** The innermost function of each package on the stack; empty if the budget is spent. No finding depends on them. */
  packageCallers(share: Share, count: number): readonly Frame[] {
    if (this.places === undefined || !this.#budget.hasRoom(share, this.#recorder.clock.time)) return [];
    const { frames, hasUserCode } = this.places.packageCallers(count);
    this.#budget.use(share, hasUserCode || frames.length < 2 ? costWithoutSender : 1);
    return frames;
  }

  /** For a caller that reads the stack itself. @returns whether it may */
  take(share: Share): boolean {
    if (!this.#budget.hasRoom(share, this.#recorder.clock.time)) return refuse('stacks') ?? false;
    this.#budget.use(share, 1);
    return true;
  }

  /** The line of the user's code that is running, or that is `depth` calls further out; 0 if unknown. Each key has a small share. */
  readonly currentSite = (share: Share | string, depth = 0): number => {
    const frames = this.capture(this.#shareOf(share), depth + 1);
    return this.siteOf(frames?.[frames.length - 1]);
  };

  /** Like {@link currentSite}, but goes on to the first caller outside the files of `skipFiles`, if there is one. */
  senderSite(share: Share | string, depth = 0): number {
    if (!skipFiles.isInUse) return this.currentSite(share, depth);
    const frames = this.capture(this.#shareOf(share), depth + maxSkippedFrames) ?? [];
    for (let at = depth; at < frames.length; at++) if (!this.#isSkipped(frames[at]!)) return this.siteOf(frames[at]);
    return this.siteOf(frames[depth] ?? frames[frames.length - 1]);
  }

  /** Whether the running function of the user was called from a file of `skipFiles`. It has no budget, so ask once for a function. */
  isCalledBySkippedFile(): boolean {
    const caller = this.places?.callers(2)[1];
    return caller !== undefined && this.#isSkipped(caller);
  }

  #isSkipped(frame: Frame): boolean {
    return this.#recorder.withoutRecording(() => skipFiles.has(this.places?.placeOfFrame(frame, false)?.file ?? ''));
  }

  #shareOf(share: Share | string): Share {
    return typeof share === 'string' ? this.#byKey.of(share) : share;
  }

  /** With `--deep`: the line of a package that has caused the current event, if its stack was read; otherwise 0. */
  packageSite(): number {
    if (!this.#isDeep || !currentEvent.stack) return 0;
    const frame = this.places?.callerAndCallees().through.find(({ script }) => isInPackage(script));
    return this.#recorder.clock.keepingReading(() => this.siteOf(frame));
  }

  /** The package that has caused the current event, if its stack was read; otherwise empty. */
  runningPackage(): string {
    return currentEvent.stack ? (packageNameOf(this.places?.runningPackageScript() ?? '') ?? '') : '';
  }

  /** 0 if unknown. May read a source map. The site is named after `call`, or else after its function. */
  siteOf(frame: Frame | undefined, call?: string): number {
    const place = frame && this.#recorder.withoutRecording(() => this.places?.placeOfFrame(frame, false));
    return place === undefined ? 0 : this.sites.siteOf(place, call, frame?.callee);
  }
}
