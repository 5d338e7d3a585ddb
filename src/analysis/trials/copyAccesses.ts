// Finds the statements of each copy of a trial.
//
// Most statements have a recorded request. Code with callbacks loses it, but a trial has its thread to itself. So a statement without a
// request is presumed to belong to a copy that was waiting for its answer then. The two copies at once do the same work, and share them:
//
//     without a request    SELECT  SELECT  INSERT  INSERT  │  SELECT
//     presumed copy        first   second  first   second  │  repetition

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findAncestor } from '../ancestors.ts';
import { threadOf } from '../attribution/commandFacts.ts';
import { ownerOf } from '../attribution/owners.ts';
import type { CalledAccess } from '../databases/races/callers.ts';
import { unitsOf } from '../databases/races/units.ts';
import { hasChanged, type RowAccess, rowAccessesOf } from '../databases/rowAccesses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

interface CopyAccesses {
  /** In the order of the copies. An access is a `CalledAccess` if its call is known. */
  readonly byCopy: readonly (readonly RowAccess[])[];
  readonly presumed: ReadonlySet<RowAccess>;
}

export function isCalled(access: RowAccess): access is CalledAccess {
  return 'callers' in access;
}

export function statementOf({ table, content }: RowAccess): string {
  return `${table} ${content.shape}`;
}

/** `requests`: of the first copy, the second one and the repetition. */
export function findCopyAccesses(
  trace: Trace,
  requests: readonly (readonly SpanIndex[])[],
  threads: ReadonlySet<ThreadIndex>,
  endNs: number,
): CopyAccesses {
  const { spans } = trace;
  const byCopy: RowAccess[][] = requests.map((own) => own.flatMap((request) => accessesByRequest(trace).get(request) ?? []));
  const unownedDuring = (copies: readonly number[]): readonly RowAccess[] => {
    const own = copies.flatMap((copy) => requests[copy].slice(0, 1));
    const fromNs = Math.min(...own.map((request) => spans.startNs.at(request)));
    const toNs = Math.max(...own.map((request) => spans.endNs.at(request) || endNs));
    const isOfThreads = ({ command }: RowAccess): boolean => threads.has(threadOf(trace, command));
    // A loop that was running before, such as that of a worker, is no part of a request.
    const isNewWork = (access: RowAccess): boolean => !isCalled(access) || trace.tasks.createdNs.at(outermostCall(access)) >= fromNs;
    return unownedBetween(trace, fromNs, toNs).filter(isOfThreads).filter(isNewWork);
  };

  const atOnce = unownedDuring([0, 1]);
  share(atOnce, byCopy[0], byCopy[1]);
  const afterwards = unownedDuring([2]);
  byCopy[2] = byCopy[2].concat(afterwards);
  return { byCopy: byCopy.map((own) => own.sort((a, b) => a.sentNs - b.sentNs)), presumed: new Set([...atOnce, ...afterwards]) };
}

/** Adds each access to the copy that has its call, or else to the one that has made its statement less often. */
function share(accesses: readonly RowAccess[], first: RowAccess[], second: RowAccess[]): void {
  const copiesByCall = new Map<TaskIndex, RowAccess[]>();
  const leadOfFirst = new Map<string, number>();
  const count = (access: RowAccess, copy: RowAccess[]): void =>
    void leadOfFirst.set(statementOf(access), (leadOfFirst.get(statementOf(access)) ?? 0) + (copy === first ? 1 : -1));
  for (const copy of [first, second]) for (const access of copy) count(access, copy);

  for (const access of accesses) {
    const call = isCalled(access) ? outermostCall(access) : -1;
    const copy = copiesByCall.get(call) ?? ((leadOfFirst.get(statementOf(access)) ?? 0) > 0 ? second : first);
    if (call >= 0) copiesByCall.set(call, copy);
    count(access, copy);
    copy.push(access);
  }
}

function outermostCall({ callers }: CalledAccess): TaskIndex {
  return callers.at(-1)!.task;
}

/** The request that has started a task, also through a timer that fires after its response; −1 if there is none. */
export function startingRequestOf(trace: Trace, task: TaskIndex): SpanIndex {
  const requestOf = (each: TaskIndex): SpanIndex => {
    const span = ownerOf(trace, each)?.span ?? -1;
    return span >= 0 && trace.spans.kind[span] === spanCode.request ? span : -1;
  };
  return requestOf(findAncestor(trace, task, (each) => requestOf(each) >= 0));
}

/** By the request that has started them: the changes of calls that began after its response. */
export const laterChangesOf: (trace: Trace) => ReadonlyMap<SpanIndex, readonly CalledAccess[]> = oncePerTrace((trace) => {
  const changes = (accessesByRequest(trace).get(-1) ?? []).filter(hasChanged);
  return Map.groupBy(changes, (change) => startingRequestOf(trace, outermostCall(change)));
});

const accessesByRequest = oncePerTrace((trace) => Map.groupBy(unitsOf(trace).accesses, ({ request }) => request));

function unownedBetween(trace: Trace, fromNs: number, toNs: number): readonly RowAccess[] {
  const all = unownedOf(trace);
  const countUntil = (ns: number): number => countBefore(all.length, (at) => all[at].sentNs <= ns);
  return all.slice(countUntil(fromNs), countUntil(toNs));
}

/** In the order of sending. */
const unownedOf = oncePerTrace((trace): readonly RowAccess[] => {
  const called = new Set(unitsOf(trace).accesses.map(({ command }) => command));
  const withoutCall = rowAccessesOf(trace).filter(({ command }) => !called.has(command));
  return [...withoutCall, ...(accessesByRequest(trace).get(-1) ?? [])].sort((a, b) => a.sentNs - b.sentNs);
});
