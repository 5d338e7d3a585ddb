// Counts the continuations that were handed over and have not been called: see transform/duties/continuations.ts.

import type { FactProbe } from '../../../model/source/factProbes.ts';
import { createObject } from '../../base/intrinsics.ts';
import { ReturnsItsArgument } from '../../base/promiseStamp.ts';
import { shared, type Tracer } from '../../sources/feature.ts';

/** Of one call of a step: the site of the continuation that it waits for, 0 for none, or `completed`. */
type Token = [site: number];
const completed = -1;

class ContinuationStamp extends ReturnsItsArgument {
  /** The reader of heap snapshots finds the field by this name. */
  #continuationSite = 0;

  static set(callback: object, site: number): void {
    (#continuationSite in callback ? callback : new ContinuationStamp(callback)).#continuationSite = site;
  }
}

/** Keeps no callback alive, and writes no record while the program runs. */
class Continuations {
  /** By site. A callback without a token that is called twice hides one that is not called. */
  readonly uncalled: Record<number, number> = createObject(null);

  /** `[callback, token]`. A continuation outside of a step has no token. */
  probe(site: number, kind: FactProbe, operands: readonly unknown[]): void {
    const token = operands.length > 1 ? (operands[1] as Token) : undefined;
    const isPassed = kind === 'continuationPassed';
    if (token?.[0] === completed || (isPassed && typeof operands[0] !== 'function')) return;
    if (isPassed) ContinuationStamp.set(operands[0] as object, site);
    if (isPassed || token === undefined) this.uncalled[site] = (this.uncalled[site] ?? 0) + (isPassed ? 1 : -1);
    if (token === undefined) return;
    if (token[0] > 0) this.uncalled[token[0]]!--;
    token[0] = isPassed ? site : kind === 'stepCompleted' ? completed : 0;
  }
}

export const continuationsOf: (tracer: Tracer) => Continuations = shared(() => new Continuations());

/** To be called when the thread has run out of work. @returns whether it has any */
export function recordUncalled(tracer: Tracer): boolean {
  // After attaching, a callback can lack its probe.
  const uncalled = tracer.isAttached ? createObject(null) : continuationsOf(tracer).uncalled;
  let hasAny = false;
  for (const site in uncalled) {
    if (uncalled[site] <= 0) continue;
    tracer.recorder.observe('callbackUncalled', +site, { count: uncalled[site] }, true);
    hasAny = true;
  }
  return hasAny;
}
