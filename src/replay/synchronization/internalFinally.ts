// Finds the causes of promises that Node.js settles with its internal `finally`.
// Its implementation uses a subclass of Promise, and V8 does not report the parents of such promises:
//
//   SafePromisePrototypeFinally(P, f) = new Promise((a, b) => new SafePromise((a, b) => P.then(a, b)).finally(f).then(a, b))
//                                       A                     A+1                       A+2          A+3        A+4
//
// Node.js uses it for timers with a signal and for closing files.

import type { EventRows } from '../rows/eventRows.ts';
import type { PromiseRows } from '../rows/promiseRows.ts';

/**
 * Returns P if `promise` is the `A` of such a pattern and is being settled by `reaction` (`A+4`); otherwise 0. The match is reliable: the
 * five promises were created in sequence, the last one settles the first, and `A+1` was settled because of the parent of `A+2`.
 */
export function findFinallySource(promise: number, reaction: number, promises: PromiseRows, events: EventRows): number {
  const { parent, creator, site, settleEvent } = promises;
  if (reaction !== promise + 4 || reaction >= promises.length) return 0;
  for (let at = promise; at <= reaction; at++) {
    const isDerived = at === promise + 2;
    if (parent[at] > 0 !== isDerived || creator[at] !== creator[promise] || (at > promise && site[at] !== 0)) return 0;
  }
  const followed = parent[promise + 2];
  const settled = settleEvent[promise + 1];
  const isBrought = settled >= 0 && settleEvent[followed] >= 0 && events.causeOf(settled) === settleEvent[followed];
  return isBrought ? followed : 0;
}
