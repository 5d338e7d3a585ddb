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
import type { Command } from '../../../model/trace/commands.ts';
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
/** The same for the rival's unit, of which only some accesses matter, such as those of one table. */
const maxRivalAccesses = 6;

export class Units {
  readonly trace: Trace;
  /** All lists are in the order of sending. */
  readonly accesses: readonly CalledAccess[];
  /** Of the writes that have failed. A constraint of the server can be the real check. */
  readonly refusedShapes: Set<string> = new Set();
  readonly #byCall = new Map<TaskIndex, CalledAccess[]>();
  readonly #byRequest = new Map<SpanIndex, CalledAccess[]>();
  readonly #stretches = new Map<CalledAccess, readonly Stretch[]>();
  /** Equal for the same statement with the same values from the same lines. */
  readonly #identities = new Map<CalledAccess, number>();
  readonly #identitiesByText = new Map<string, number>();

  constructor(trace: Trace) {
    this.trace = trace;
    this.accesses = rowAccessesOf(trace).flatMap((each) => withCallers(trace, each));
    for (const access of this.accesses) {
      for (const { task } of access.callers) entryOf(this.#byCall, task, () => []).push(access);
      if (access.request >= 0) entryOf(this.#byRequest, access.request, () => []).push(access);
      if (isWrite(access) && isRefusedByConstraint(trace, access.command)) this.refusedShapes.add(access.content.shape);
    }
  }

  /** Those that end with an access, the shortest first. Of a statement that was repeated, as in a loop, only the last one counts. */
  stretchesTo(last: CalledAccess): readonly Stretch[] {
    return entryOf(this.#stretches, last, () => {
      const seen = new Set<number>();
      const isLatest = ({ first }: Stretch): boolean => seen.size < seen.add(this.#identityOf(first)).size;
      const all = this.#findStretches(last).sort((a, b) => b.first.sentNs - a.first.sentNs);
      return all.length > 1 ? all.filter(isLatest) : all;
    });
  }

  #findStretches(last: CalledAccess): Stretch[] {
    const stretches: Stretch[] = [];
    const add = (scope: readonly CalledAccess[], callOf: (first: CalledAccess) => TaskIndex | undefined): void => {
      const end = countUpTo(scope, last.sentNs);
      for (let at = end - 1; at >= 0 && at >= end - maxOwnAccesses; at--) {
        const first = scope[at];
        const call = precedesInUnit(first, last) ? callOf(first) : undefined;
        if (call !== undefined) stretches.push({ first, last, call });
      }
    };
    for (const { task } of last.callers)
      add(this.#byCall.get(task)!, (first) => (commonCallOf(this.trace, first, last) === task ? task : undefined));
    if (last.request >= 0) add(this.#byRequest.get(last.request)!, (first) => (commonCallOf(this.trace, first, last) < 0 ? -1 : undefined));
    return stretches;
  }

  /** Whether an access belongs to another unit than a stretch. */
  isRival({ last, call }: Stretch, other: CalledAccess): boolean {
    if (other.command === last.command) return false;
    if (last.request >= 0 && other.request !== last.request) return !isSentBy(this.trace, other.request, last.request, call);
    if (call < 0 || isMadeBy(other, call)) return false;
    return other.request === last.request || !isSentBy(this.trace, other.request, -1, call);
  }

  /** Of the accesses of the unit of `own`, the nearest ones that are `isWanted`. */
  unitAround(own: CalledAccess, rival: CalledAccess, isWanted: (access: CalledAccess) => boolean): readonly CalledAccess[] {
    const hasOwnRequest = own.request >= 0 && own.request !== rival.request;
    const call = outermostCall(own, rival);
    const near = around(hasOwnRequest ? this.#byRequest.get(own.request)! : this.#byCall.get(call)!, own);
    const hasCalledRival = !hasOwnRequest && isMadeBy(rival, call);
    const wanted = near.filter((each) => (!hasCalledRival || each.callers[0].task === call) && isWanted(each));
    return around(wanted, own, maxRivalAccesses);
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

/**
 * −1 if there is none, or if it has waited for both at one `await` of its source. They then belong to different jobs, as the calls of a
 * `Promise.all` do, or those of a worker's loop.
 */
function commonCallOf({ waits }: Trace, first: CalledAccess, last: CalledAccess): TaskIndex {
  if (first.isOfPackage || last.isOfPackage) return -1;
  for (const { task, wait } of last.callers)
    for (let depth = 0; depth < first.callers.length; depth++) {
      const caller = first.callers[depth];
      if (caller.task !== task) continue;
      const isSameAwait = caller.wait === wait || (waits.source[wait] > 0 && waits.source[caller.wait] === waits.source[wait]);
      const isOneTransaction = first.session.block !== undefined && first.session.block === last.session.block;
      return depth > 0 && isSameAwait && !isOneTransaction ? -1 : task;
    }
  return -1;
}

function around(accesses: readonly CalledAccess[], { sentNs }: CalledAccess, count: number = maxOwnAccesses): readonly CalledAccess[] {
  const middle = countUpTo(accesses, sentNs);
  return accesses.slice(Math.max(0, middle - count), middle + count);
}

/** How many of them were sent until a time. */
export function countUpTo(accesses: readonly CalledAccess[], atNs: number): number {
  return countBefore(accesses.length, (at) => accesses[at].sentNs <= atNs);
}

/** The codes with which Postgres, MySQL, MongoDB and SQLite say that a constraint, a trigger or a validator has refused a value. */
const constraintErrors = /^(?:23\w{3}|P0001|error (?:121|1264|1644|1690|3819|4025)|SQLITE_CONSTRAINT)$/;

function isRefusedByConstraint(trace: Trace, command: Command): boolean {
  return hasFailed(trace, command) && constraintErrors.test(trace.strings[trace.spans.detail[command.span]]);
}
