// Records the calls of `setTimeout` and similar functions that start no timer of Node.js, as those of fake timers do.

import type { Site } from '../../../model/facts/sites.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { RecordedResources } from '../../tasks/asyncResources.ts';

/** Methods with these names, such as that of a socket, are no timers. */
const globalTimer = /^(?:(?:globalThis|global|window)\.)?set(?:Timeout|Interval|Immediate)$/;
const maxRecordsPerSecond = 20;

export class ForeignTimers {
  readonly #recorder: Recorder;
  readonly #budgets: SiteBudgets;
  /** By site. */
  #isTimer = new Uint8Array(1024);
  /** The site whose call has not started a timer so far; 0 if there is none. */
  #expected = 0;
  #calledNs = -0;

  constructor(recorder: Recorder, resources: RecordedResources) {
    this.#recorder = recorder;
    this.#budgets = new SiteBudgets(recorder.clock, maxRecordsPerSecond);
    resources.onInit('timers', ['Timeout', 'Immediate'], () => {
      // With `node:timers/promises`, the promise of the timer has taken the site.
      if (recorder.lastCreationSite === this.#expected) this.#expected = 0;
    });
  }

  /** `first`: id of the file's first site. */
  addSites(first: number, sites: readonly Site[]): void {
    if (first + sites.length > this.#isTimer.length) {
      const larger = new Uint8Array(2 * (first + sites.length));
      larger.set(this.#isTimer);
      this.#isTimer = larger;
    }
    sites.forEach(({ builtin, name }, at) => {
      this.#isTimer[first + at] = Number(builtin !== undefined && globalTimer.test(name));
    });
  }

  /** To be called right before the call at any site that may create a promise or a resource. */
  calling(site: number): void {
    if (this.#expected !== 0) this.record();
    if (this.#isTimer[site] !== 1) return;
    this.#expected = site;
    this.#recorder.lastCreationSite = 0;
    this.#calledNs = this.#recorder.now();
  }

  /** To be called when the last call has certainly returned. */
  record(): void {
    const site = this.#expected;
    this.#expected = 0;
    if (site !== 0 && this.#budgets.take(site)) this.#recorder.observe('foreignTimer', site, { calledNs: this.#calledNs }, true);
  }
}
