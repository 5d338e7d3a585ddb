// At level `auto`, a thread with many records counts the calls that never really wait, instead of recording each: see fold.ts.

import { failedCalls } from '../../base/stackOverflow.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Tracer } from '../../sources/feature.ts';
import type { PromiseHooks } from '../../tasks/promiseHooks.ts';
import { CallPatterns, maxSites } from './callPatterns.ts';
import { Fold } from './fold.ts';
import type { Probes } from './probes.ts';

/** A thread with fewer records keeps every call. */
const minRecords = 100_000;
/** Fewer steps are those of the root itself. */
const minSavedSteps = 16;
/** After a fold that has saved nothing, so many calls of its root start none. */
const restingCalls = 50;

export class Folding {
  readonly #recorder: Recorder;
  readonly #tracer: Tracer;
  readonly #full: Probes;
  readonly #hooks: Required<PromiseHooks>;
  readonly #fold: Fold;
  readonly #patterns: CallPatterns;
  readonly #resting = new Uint8Array(maxSites);
  /** By site: 0, or 1 plus the calls that were folded since the last record of their number. */
  readonly #counts = new Uint32Array(maxSites);
  readonly #counted: number[] = [];

  constructor(tracer: Tracer, full: Probes) {
    this.#tracer = tracer;
    this.#recorder = tracer.recorder;
    this.#full = full;
    this.#hooks = tracer.promises.hooks as Required<PromiseHooks>;
    tracer.promises.outerHooks = () => this.#createHooks();
    this.#patterns = new CallPatterns(tracer.recorder.clock, tracer.resources);
    this.#fold = new Fold(tracer.recorder, full, this.#hooks, this.#onEnd.bind(this));
  }

  get probes(): Probes {
    const [recorder, full, fold, patterns] = [this.#recorder, this.#full, this.#fold, this.#patterns];
    const exit = (task: number): void => {
      full.x(task);
      patterns.ended(task, false);
    };
    return {
      ...full,
      e: (site) => this.#enter(full.e, site),
      b: (site) => this.#enter(full.b, site),
      x: (task) => (recorder.fold !== undefined && fold.exit(full.x, task)) || exit(task),
      c(task) {
        full.c(task);
        patterns.ended(task, true);
      },
      s: (task, site, value) =>
        recorder.fold !== undefined && fold.suspend(full.s, task, site, value) ? value : full.s(task, site, value),
      w: (task, site, value) =>
        recorder.fold !== undefined && fold.suspend(full.w, task, site, value) ? value : full.w(task, site, value),
      r: (task, value) => (recorder.fold !== undefined && fold.resume(full.r, task) ? value : full.r(task, value)),
      q: (task, value) => (recorder.fold !== undefined && fold.resume(full.q, task) ? value : full.q(task, value)),
      t: (task, value) => (recorder.fold !== undefined && fold.hold(full.t, task, value) ? value : full.t(task, value)),
    };
  }

  /** An exception that leaves a hook ends the program. `before` and `after` are called on an empty stack. */
  #createHooks(): PromiseHooks {
    const [recorder, hooks, fold] = [this.#recorder, this.#hooks, this.#fold];
    return {
      init(promise, parent) {
        try {
          if (recorder.fold === undefined || recorder.isSuppressed || !fold.init(promise, parent)) hooks.init(promise, parent);
        } catch {
          failedCalls.count++;
        }
      },
      before: (promise) => (recorder.fold !== undefined && fold.before(promise)) || hooks.before(promise),
      after: (promise) => (recorder.fold !== undefined && fold.after(promise)) || hooks.after(promise),
      settled(promise) {
        try {
          if (recorder.fold === undefined || !fold.settled(promise)) hooks.settled(promise);
        } catch {
          failedCalls.count++;
        }
      },
    };
  }

  /** Records how many calls of each function were folded since the last time. */
  recordCounts(): void {
    const counted = this.#counted;
    for (let at = 0; at < counted.length; at++) {
      const site = counted[at]!;
      this.#recorder.observe('callsFolded', site, { count: this.#counts[site]! - 1 }, true);
      this.#counts[site] = 0;
    }
    counted.length = 0;
  }

  #enter(probe: (site: number) => number, site: number): number {
    const recorder = this.#recorder;
    const neverWaits = this.#patterns.neverWaits(site);
    if (recorder.fold !== undefined) {
      const task = neverWaits ? this.#fold.enter(probe, site) : 0;
      if (task !== 0) return task;
      recorder.writeHeld();
    }
    const task = probe(site);
    if (recorder.records < minRecords) return task;
    if (neverWaits && this.#canStartFold(site)) this.#fold.open(task, site);
    else this.#patterns.started(task, site);
    return task;
  }

  /** The callback of a resource has its own records before the root could go on. A closer look, which follows an interruption, folds nothing. */
  #canStartFold(site: number): boolean {
    if (this.#recorder.reaction === undefined || this.#tracer.resources.interruptions !== 0) return false;
    if (this.#resting[site] === 0) return true;
    this.#resting[site]!--;
    return false;
  }

  #onEnd(isDropped: boolean, steps: number, sites: readonly number[], calls: number): void {
    // A root that was slow, or has waited, is then recorded, and loses its pattern if that happens again.
    if (!isDropped || steps < minSavedSteps) this.#resting[sites[0]!] = restingCalls;
    if (!isDropped) return;
    this.#recorder.foldedSteps += steps;
    // The root has its record. Its function is listed all the same, because its waits are left out.
    for (let at = 0; at <= calls; at++) this.#count(sites[at]!, at === 0 ? 0 : 1);
  }

  #count(site: number, calls: number): void {
    const known = this.#counts[site]!;
    if (known === 0) this.#counted[this.#counted.length] = site;
    this.#counts[site] = (known || 1) + calls;
  }
}
