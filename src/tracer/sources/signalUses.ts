// Records who has taken the signal of an aborted controller, and who has noticed the abort. Nothing is recorded before an abort.

import { attempt } from '../../model/attempt.ts';
import { Budget } from '../base/budget.ts';
import { apply, SafeWeakMap } from '../base/intrinsics.ts';
import { observe, observeGetter } from '../base/patch.ts';
import type { Tracer } from './feature.ts';

/** Of one controller. Later reads replace each other in the second half. */
const maxReads = 16;
const keptReads = maxReads / 2;

interface Reads {
  count: number;
  readonly timesNs: number[];
  /** For each time: the id that the next promise gets. */
  readonly promises: number[];
}

export class SignalUses {
  readonly #tracer: Tracer;
  readonly #isAborted: (this: unknown) => boolean;
  readonly #reads = new SafeWeakMap<object, Reads>();
  /** A loop can check a signal without end. */
  readonly #checks = new Budget(2000, 1e6);
  #watchesChecks = false;

  constructor(tracer: Tracer, isAborted: (this: unknown) => boolean) {
    this.#tracer = tracer;
    this.#isAborted = isAborted;
    observeGetter('aborts', AbortController.prototype, 'signal', { after: (controller) => this.#noteRead(controller) });
  }

  #noteRead(controller: object): void {
    const { recorder } = this.#tracer;
    if (!recorder.hasFullDetail || recorder.isSuppressed) return;
    const reads = this.#reads.get(controller) ?? { count: 0, timesNs: [], promises: [] };
    if (reads.count === 0) this.#reads.set(controller, reads);
    const at = reads.count < maxReads ? reads.count : keptReads + (reads.count % keptReads);
    reads.timesNs[at] = recorder.now();
    reads.promises[at] = recorder.promises + 1;
    reads.count++;
  }

  /** To be called before the listeners of the signal run. */
  recordAbort(controller: object): void {
    const { recorder, stacks } = this.#tracer;
    const { timesNs, promises } = this.#reads.get(controller) ?? { timesNs: [0], promises: [0] };
    const site = stacks.currentSite('aborts');
    for (let at = 0; at < timesNs.length; at++) {
      const promise = promises[at]! <= recorder.promises ? promises[at]! : 0;
      recorder.observe('signalAborted', site, { readNs: timesNs[at]!, promise, isForCall: false });
    }
    this.watchChecks();
  }

  /** Checks are frequent, so they are observed only once a signal is aborted or has a timeout. */
  watchChecks(): void {
    if (this.#watchesChecks) return;
    this.#watchesChecks = true;
    observeGetter('aborts', AbortSignal.prototype, 'aborted', { after: (_signal, _args, isAborted) => isAborted && this.#recordCheck() });
    observe('aborts', AbortSignal.prototype, 'throwIfAborted', {
      before: (signal) => attempt(() => apply(this.#isAborted, signal, [])) && this.#recordCheck(),
    });
  }

  #recordCheck(): void {
    const { recorder } = this.#tracer;
    if (recorder.hasFullDetail && !recorder.isSuppressed && this.#checks.take(recorder.clock.time)) recorder.observe('abortNoticed', 0, {});
  }
}
