// Finds the calls of the user for which a command was sent, and what their source does with the result of a read.

import { functionCodes, servedCodes, taskCode } from '../../../model/codes.ts';
import { entryOf } from '../../../model/entryOf.ts';
import { decodeUses, endOfCallers, endOfFunction, isCondition, type ResultUse, toCaller } from '../../../model/facts/resultUses.ts';
import { lastName } from '../../../model/facts/sites.ts';
import type { UserCall } from '../../../model/trace/commands.ts';
import type { SourceIndex, SpanIndex, TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { factsAt, nameOfSource } from '../../../model/trace/sourceLocation.ts';
import { waitAt } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isUserTask } from '../../../model/userCode.ts';
import { findAncestor } from '../../ancestors.ts';
import { allCallsOf } from '../../attribution/mergedCalls.ts';
import { ownerAt } from '../../attribution/owners.ts';
import { startsOf } from '../../attribution/startedSpans.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { columnOf, type RowAccess } from '../rowAccesses.ts';

/** Its `wait` is the one during the command, or else the next one. */
export interface Caller extends UserCall {
  /** False for a synchronous command, and if the function has returned the promise. */
  readonly isWaiting: boolean;
}

/** An access as one call has made it. A library can merge the reads of several calls into one command. */
export interface CalledAccess extends RowAccess {
  /** The innermost first, and at least one. */
  readonly callers: readonly Caller[];
  /** The request, job or handler for which they work; −1 if there is none. */
  readonly request: SpanIndex;
  /** Set if no call of the user has sent it. Its caller is then a callback of a package, and only its request connects it with others. */
  readonly isOfPackage?: true;
}

export interface Use extends ResultUse {
  readonly task: TaskIndex;
  /** The column that one of its fields is named after; undefined if it is about the whole result. */
  readonly column: string | undefined;
}

type Returned = Pick<ResultUse, 'kind' | 'fields' | 'isForZero'>;

const maxCallers = 8;
const maxUses = 64;
/** Of the reactions between a function and the callback that a library calls for it. */
const maxLibrarySteps = 64;
const knownUses = new WeakMap<CalledAccess, readonly Use[]>();
const decodedOf = oncePerTrace(() => new Map<SourceIndex, readonly ResultUse[]>());

/** Empty if neither its call nor its request is known. */
export function withCallers(trace: Trace, access: RowAccess): readonly CalledAccess[] {
  const { command, sentNs } = access;
  const calls = allCallsOf(trace, command);
  const { owner, sharedWith = [], isDoubted } = startsOf(trace).get(command.span)!;
  // A queue of a package has run it in the context of a call that has not waited for it.
  if (isDoubted && calls[0]?.wait === -1 && command.asker?.task !== calls[0].task) return [];
  if (calls.length > 0)
    return calls.map((call) => ({ ...access, callers: callersOf(trace, call, sentNs), request: requestAt(trace, call.task, sentNs) }));

  const task = command.asker?.task ?? command.writtenIn;
  const requests = owner === null || task < 0 ? [] : [owner.span, ...sharedWith].filter((span) => servedCodes.has(trace.spans.kind[span]));
  return requests.map((request) => ({ ...access, callers: [{ task, wait: -1, isWaiting: false }], request, isOfPackage: true }));
}

/** −1 if the task works for no request. */
function requestAt(trace: Trace, task: TaskIndex, atNs: number): SpanIndex {
  const span = activityAt(trace, task, atNs);
  return servedCodes.has(trace.spans.kind[span]) ? span : -1;
}

/**
 * After its end, a request still owns the functions that it has left running, but not what a library calls for them, such as the callback
 * of a transaction. That works for the request too, as long as such a function has not ended. −1 if there is no request or test.
 */
function activityAt(trace: Trace, task: TaskIndex, atNs: number): SpanIndex {
  const { tasks } = trace;
  for (let at = task, step = 0; at >= 0 && step < maxLibrarySteps; at = tasks.parent[at], step++) {
    const isFunction = functionCodes.has(tasks.kind[at]);
    const hasEnded = tasks.settledNs.at(at) < atNs;
    const owner = ownerAt(trace, at, atNs);
    if (owner !== null) return at === task || !hasEnded ? owner.span : -1;
    if (!isFunction && tasks.kind[at] !== taskCode.promise) break;
  }
  return -1;
}

export function callersOf(trace: Trace, call: UserCall, atNs: number): readonly Caller[] {
  const { tasks } = trace;
  const callers: Caller[] = [
    { task: call.task, wait: call.wait < 0 ? waitAt(trace, call.task, atNs) : call.wait, isWaiting: isAwait(trace, call.wait) },
  ];
  const activity = activityAt(trace, call.task, atNs);
  const isInRequest = requestAt(trace, call.task, atNs) >= 0;
  findAncestor(trace, tasks.parent[call.task], (task) => {
    if (!isUserTask(trace, task)) return false;
    // A pool runs a callback in the context of the call that has released its connection.
    const hasEnded = functionCodes.has(tasks.kind[task]) && tasks.settledNs.at(task) < atNs && callers.length > 1;
    // Within a request, that is a middleware that has called the next one.
    if ((hasEnded && !isInRequest) || activityAt(trace, task, atNs) !== activity) return true;
    const wait = waitAt(trace, task, atNs);
    return callers.push({ task, wait, isWaiting: isAwait(trace, wait) }) === maxCallers;
  });
  return callers;
}

/** A function that has returned a promise waits for it without a line. */
function isAwait({ waits }: Trace, wait: WaitIndex): boolean {
  return wait >= 0 && waits.source[wait] !== 0;
}

/** Follows the result of a read from each function that returns it into its caller. */
export function usesOf(trace: Trace, read: CalledAccess): readonly Use[] {
  return entryOf(knownUses, read, () => findUses(trace, read));
}

function findUses(trace: Trace, read: CalledAccess): readonly Use[] {
  const found: Use[] = [];
  let returned: readonly Returned[] = [{ kind: 'copied', fields: [], isForZero: false }];
  for (const caller of read.callers) {
    // A function without a further `await` is presumed to return the result.
    if (!isAwait(trace, caller.wait)) continue;
    const own = ownUsesOf(trace, caller, read);
    const uses = returned.flatMap((inner) => own.map((outer) => combine(inner, outer))).slice(0, maxUses);
    found.push(...uses.map((use) => ({ ...use, task: caller.task, column: columnAmong(read, use.fields) })));
    returned = uses.filter(({ first }) => first === toCaller);
  }
  return found;
}

function ownUsesOf(trace: Trace, { wait, isWaiting }: Caller, read: RowAccess): readonly ResultUse[] {
  const source = trace.waits.source[wait];
  const uses = entryOf(decodedOf(trace), source, () => decodeUses(factsAt(trace, source).resultUses ?? ''));
  if (isWaiting) return uses.filter(({ callee }) => callee === '');
  const { file, line } = trace.sources;
  const sender = read.command.source;
  return uses.filter(({ callee, linesAbove, fields }) => {
    const isAtItsLine = file[sender] === file[source] && line[sender] === line[source] - linesAbove;
    if (isAtItsLine || callee === '') return isAtItsLine;
    return callee === lastName(nameOfSource(trace, sender)) || columnAmong(read, fields) !== undefined;
  });
}

function combine(inner: Returned, outer: ResultUse): ResultUse {
  const isForZero = inner.isForZero === undefined || outer.isForZero === undefined ? undefined : inner.isForZero !== outer.isForZero;
  const fields = [...inner.fields, ...outer.fields];
  if (inner.kind === 'compared' && outer.kind === 'tested') return { ...outer, fields, isForZero, kind: 'compared' };
  const isStillComputed = outer.kind === 'copied' && !isCondition(inner) && inner.fields.length > 0 && outer.fields.length === 0;
  return { ...outer, fields, isForZero, kind: isStillComputed ? inner.kind : outer.kind };
}

/** A mapper calls the column `font_size` by the name `fontSize`. */
export function plainName(name: string): string {
  return name.toLowerCase().replaceAll('_', '');
}

function columnAmong({ content, statement }: RowAccess, fields: readonly string[]): string | undefined {
  for (const field of fields.map(plainName)) {
    const name = content.columns.find((each) => plainName(each) === field || plainName(columnOf(statement, each)) === field);
    if (name !== undefined) return columnOf(statement, name);
  }
  return undefined;
}

/** Whether a later command of the same call has got the value, or was sent because of the condition. */
export function reaches(trace: Trace, use: Use, { callers }: CalledAccess): boolean {
  const caller = callers.find(({ task }) => task === use.task);
  if (caller === undefined) return use.last === endOfCallers;
  const { waits, tasks } = trace;
  const positionOf = (wait: WaitIndex): number | undefined => (wait < 0 ? undefined : factsAt(trace, waits.source[wait]).position);
  const last = positionOf(caller.wait) ?? endOfFunction;
  const before = caller.wait < 0 ? tasks.lastWait[caller.task] : waits.previous[caller.wait];
  const first = caller.isWaiting ? last : (positionOf(before) ?? 0) + 1;
  const isBeforeNextPass = first > last;
  return use.last >= first && (use.first <= last || isBeforeNextPass);
}
