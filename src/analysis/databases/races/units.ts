// Groups the accesses of a run into units: requests, jobs and outermost calls. A race is between two of them.
//
//     POST /pay ──┬─ authenticate ── SELECT                  against another request, all of this is one unit, with its middleware
//                 └─ pay ──┬─ book(a) ── SELECT, UPDATE      and with the work that it leaves running
//                          └─ book(b) ── SELECT, UPDATE      against book(b), the unit is book(a)
//
// So a unit depends on its rival: it is the request, or else the outermost call, that the other access is not part of. A request that a
// call has sent is part of that call, so a test that reads, sends a request and reads again has no race with it.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { SpanIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { hasFailed } from '../../attribution/commandFacts.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { hasChanged, isWrite, rowAccessesOf } from '../rowAccesses.ts';
import { type CalledAccess, withCallers } from './callers.ts';
import { isSentBy } from './senders.ts';

/** Two accesses of one unit, of which the first had ended when the last was sent. */
export interface Stretch {
  readonly first: CalledAccess;
  readonly last: CalledAccess;
  /** The innermost call that has made one after the other; −1 if they share only their request. */
  readonly call: TaskIndex;
}

/** Only so many accesses of its unit are compared with an access, which keeps the search linear. */
const maxOwnAccesses = 32;

export class Units {
  readonly trace: Trace;
  /** All lists are in the order of sending. */
  readonly accesses: readonly CalledAccess[];
  /** Of the writes that have failed. A constraint of the server can be the real check. */
  readonly refusedShapes: Set<string> = new Set();
  readonly #byCall = new Map<TaskIndex, CalledAccess[]>();
  readonly #byRequest = new Map<SpanIndex, CalledAccess[]>();
  /** Equal for the same statement with the same values from the same lines. */
  readonly #identities = new Map<CalledAccess, number>();
  readonly #identitiesByText = new Map<string, number>();

  constructor(trace: Trace) {
    this.trace = trace;
    this.accesses = rowAccessesOf(trace).flatMap((each) => withCallers(trace, each));
    for (const access of this.accesses) {
      for (const { task } of access.callers) entryOf(this.#byCall, task, () => []).push(access);
      if (access.request >= 0) entryOf(this.#byRequest, access.request, () => []).push(access);
      if (isWrite(access) && hasFailed(trace, access.command)) this.refusedShapes.add(access.content.shape);
    }
  }

  /** Those that end with an access, the shortest first. Of a statement that was repeated, as in a loop, only the last one counts. */
  stretchesTo(last: CalledAccess): readonly Stretch[] {
    const scopes = last.request >= 0 ? [this.#byRequest.get(last.request)!] : [];
    scopes.push(...last.callers.map(({ task }) => this.#byCall.get(task)!));
    const earlier = new Set<CalledAccess>();
    for (const scope of scopes) {
      const end = countUpTo(scope, last.sentNs);
      for (let at = end - 1; at >= 0 && at >= end - maxOwnAccesses; at--) if (precedesInUnit(scope[at], last)) earlier.add(scope[at]);
    }

    const stretches: Stretch[] = [];
    const seen = new Set<number>();
    for (const first of [...earlier].sort((a, b) => b.sentNs - a.sentNs)) {
      const call = commonCallOf(first, last);
      const hasCommonRequest = last.request >= 0 && first.request === last.request;
      if ((call < 0 && !hasCommonRequest) || seen.has(this.#identityOf(first))) continue;
      seen.add(this.#identityOf(first));
      stretches.push({ first, last, call });
    }
    return stretches;
  }

  /** Whether an access belongs to another unit than a stretch. */
  isRival({ last, call }: Stretch, other: CalledAccess): boolean {
    if (other.command === last.command) return false;
    if (last.request >= 0 && other.request !== last.request) return !isSentBy(this.trace, other.request, last.request, call);
    if (call < 0 || isMadeBy(other, call)) return false;
    return other.request === last.request || !isSentBy(this.trace, other.request, -1, call);
  }

  /** The accesses of the unit of `own` that are near it. */
  unitAround(own: CalledAccess, rival: CalledAccess): readonly CalledAccess[] {
    if (own.request >= 0 && own.request !== rival.request) return around(this.#byRequest.get(own.request)!, own);
    const call = outermostCall(own, rival);
    const near = this.accessesAround(call, own);
    return isMadeBy(rival, call) ? near.filter(({ callers }) => callers[0].task === call) : near;
  }

  accessesAround(call: TaskIndex, access: CalledAccess): readonly CalledAccess[] {
    return around(this.#byCall.get(call) ?? [], access);
  }

  /** What a call has changed after one of its accesses. */
  changesAfter(call: TaskIndex, access: CalledAccess): readonly CalledAccess[] {
    return this.accessesAround(call, access).filter((each) => each.sentNs > access.sentNs && hasChanged(each));
  }

  #identityOf(access: CalledAccess): number {
    return entryOf(this.#identities, access, () => {
      const { table, content, callers, named } = access;
      const lines = callers.map(({ wait }) => this.trace.waits.source[wait]);
      const text = `${table} ${content.shape} ${content.inputs} ${lines} ${[...(named[0] ?? [])]}`;
      return entryOf(this.#identitiesByText, text, () => this.#identitiesByText.size);
    });
  }
}

export const unitsOf: (trace: Trace) => Units = oncePerTrace((trace) => new Units(trace));

/** Identifies the unit of `own`. */
export function unitKeyOf(own: CalledAccess, rival: CalledAccess): string {
  return own.request >= 0 && own.request !== rival.request ? `request ${own.request}` : `call ${outermostCall(own, rival)}`;
}

/** If the function that has sent `own` has also called the rival, its own statements are the unit. */
export function outermostCall({ callers }: CalledAccess, rival: CalledAccess): TaskIndex {
  const shared = callers.findIndex(({ task }) => isMadeBy(rival, task));
  return callers[shared < 0 ? callers.length - 1 : Math.max(0, shared - 1)].task;
}

function isMadeBy({ callers }: CalledAccess, call: TaskIndex): boolean {
  return callers.some(({ task }) => task === call);
}

/** A transaction that was rolled back after an error has no effect on what its unit does afterwards. */
function precedesInUnit(first: CalledAccess, last: CalledAccess): boolean {
  const { block } = first.session;
  const isGivenUp = block?.isAborted === true && block !== last.session.block;
  return first.command !== last.command && first.endedNs <= last.sentNs && !isGivenUp;
}

/** −1 if there is none, or if it has waited for both at one `await`, as for the calls of a `Promise.all` or the jobs of a worker. */
function commonCallOf(first: CalledAccess, last: CalledAccess): TaskIndex {
  for (const { task, wait } of last.callers) {
    const depth = first.callers.findIndex((each) => each.task === task);
    if (depth < 0) continue;
    const isBeside = depth > 0 && first.callers[depth].wait === wait;
    return isBeside ? -1 : task;
  }
  return -1;
}

function around(accesses: readonly CalledAccess[], { sentNs }: CalledAccess): readonly CalledAccess[] {
  const middle = countUpTo(accesses, sentNs);
  return accesses.slice(Math.max(0, middle - maxOwnAccesses), middle + maxOwnAccesses);
}

/** How many of them were sent until a time. */
export function countUpTo(accesses: readonly CalledAccess[], atNs: number): number {
  return countBefore(accesses.length, (at) => accesses[at].sentNs <= atNs);
}
