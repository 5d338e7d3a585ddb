// Finds the work that each request has waited for, by going back from its end.
//
// A function that returns resumes the code that has called it. So the walk follows a waker only if that has descended from the waiting
// code. A queue that has run the job of a request, and a lock that was passed to it, have not.
//
//     /a ── load ── query ⋯ response ── load returns ── /a ends           awaited
//     /a ── job of /a ⋯ next ── job of /b ⋯ response ── /b resumes        the second job is in the context of /a, and not awaited

import { activityCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SliceIndex, SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { pointOfThread } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { joinedReactions, joinedWakers } from './joinedWork.ts';
import { ledBy, linksOf, type SliceLinks } from './sliceLinks.ts';

/** O(slices × depth of calls). */
export const awaitedWorkOf: (trace: Trace) => AwaitedWork = oncePerTrace((trace) => new AwaitedWork(trace));

class AwaitedWork {
  /** By slice: 1 if the request of its context has waited for it. */
  readonly slices: Uint8Array;
  /** By such a slice: the one that it has given a result; 0 if there is none. */
  readonly returnsTo: Int32Array;
  /** By command or outgoing call: the requests whose code its response has resumed. */
  readonly responses: Map<SpanIndex, SpanIndex[]> = new Map();
  /** The requests whose end is known, with what has led to it. */
  readonly followed: Set<SpanIndex> = new Set();
  /** The requests in whose context another one has ended. Callbacks carry such a context through the work of others. */
  readonly lenders: Set<SpanIndex> = new Set();
  readonly #trace: Trace;
  readonly #links: SliceLinks;

  constructor(trace: Trace) {
    this.#trace = trace;
    this.#links = linksOf(trace);
    this.returnsTo = new Int32Array(trace.slices.count);
    this.slices = new Uint8Array(trace.slices.count);
    for (const activity of activitiesOf(trace).flat()) this.#markEnd(activity);
    // Each link leads to an earlier slice, so one pass finds all.
    for (let slice = trace.slices.count - 1; slice >= 0; slice--) if (this.slices[slice] === 1) this.#markCauses(slice);
  }

  #markEnd(activity: SpanIndex): void {
    const { slices, spans } = this.#trace;
    const { context } = this.#links;
    const last = lastSliceOf(this.#trace, activity);
    const startNs = spans.startNs.at(activity);
    // A test runner or a library of jobs notices the end in its own context.
    let own = last;
    while (own >= 0 && context[own] !== activity && slices.startNs.at(own) >= startNs)
      own = this.#links.wokenIn[own] >= 0 ? this.#links.wokenIn[own] : ledBy(this.#links, own);
    if (context[own] === activity) {
      this.slices[own] = 1;
      this.followed.add(activity);
    } else if (context[last] >= 0) this.lenders.add(context[last]);
  }

  #markCauses(slice: SliceIndex): void {
    const { begunIn, wokenIn, response, context } = this.#links;
    if (context[begunIn[slice]] === context[slice]) this.slices[begunIn[slice]] = 1;
    this.#markWaker(slice, wokenIn[slice], response[slice]);

    for (const member of joinedReactions(this.#trace, slice)) if (context[member] === context[slice]) this.slices[member] = 1;
    for (const waker of joinedWakers(this.#trace, slice)) this.#markWaker(slice, waker.slice, waker.response);
  }

  #markWaker(slice: SliceIndex, waker: SliceIndex, response: SpanIndex): void {
    const { context } = this.#links;
    if (response >= 0) entryOf(this.responses, response, () => []).push(context[slice]);
    if (waker < 0 || this.slices[waker] === 1 || context[waker] !== context[slice]) return;
    if (!this.#isCalledBy(waker, this.#links.begunIn[slice])) return;
    this.slices[waker] = 1;
    this.returnsTo[waker] = slice;
  }

  /** Whether both descend from code of the turn in which `waiter` began to wait. */
  #isCalledBy(callee: SliceIndex, waiter: SliceIndex): boolean {
    const { begunIn } = this.#links;
    const first = this.#turnOfCall(waiter);
    let fromCallee = callee;
    let fromWaiter = waiter;
    while (fromCallee !== fromWaiter && fromCallee >= first && fromWaiter >= first) {
      if (fromCallee > fromWaiter) fromCallee = begunIn[fromCallee];
      else fromWaiter = begunIn[fromWaiter];
    }
    return fromCallee === fromWaiter && fromCallee >= first;
  }

  /** A reaction that has waited for nothing, such as one that adopts a promise, is part of the turn that has created it. */
  #turnOfCall(waiter: SliceIndex): SliceIndex {
    const { begunIn, wokenIn, response, turn } = this.#links;
    let slice = waiter;
    while (begunIn[slice] >= 0) {
      const hasWaited = slice === turn[slice] || response[slice] >= 0 || wokenIn[slice] > begunIn[slice];
      if (hasWaited && turn[begunIn[slice]] !== turn[slice]) break;
      slice = begunIn[slice];
    }
    return turn[slice];
  }
}

/** The slice in which the activity has ended; −1 if it was cut off. */
function lastSliceOf(trace: Trace, activity: SpanIndex): SliceIndex {
  const { spans } = trace;
  if (spans.outcome[activity] === activityCode.unfinished) return -1;
  return pointOfThread(trace, spans.thread[activity], spans.endNs.at(activity) + 1)?.block ?? -1;
}
