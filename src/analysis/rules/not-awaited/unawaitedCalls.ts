// Lists the calls whose promise nothing has observed, with what happened to it, and the awaits that did not wait.

import { taskCode } from '../../../model/codes.ts';
import { IntegerColumn } from '../../../model/columns/integerColumn.ts';
import type { RowList } from '../../../model/columns/selectRows.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { SiteFacts, SiteUse } from '../../../model/facts/sites.ts';
import { lastName, siteKinds } from '../../../model/facts/sites.ts';
import type { SourceIndex, TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import type { IgnoredPromise } from '../../../model/trace/promiseFacts.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { eventKinds } from '../../../model/vocabulary.ts';
import { hasWord, type Purpose, purposeOf } from '../../../model/words.ts';
import { threadHas } from '../../coverage.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { hasRunEnded } from '../../traceEnd.ts';

export interface UnawaitedCall extends IgnoredPromise {
  readonly name: string;
  /** The last four are async callbacks: of `filter`, `forEach`, `reduce`, `on` and similar methods. */
  readonly use: Exclude<SiteUse, 'destructured' | 'named callback'> | 'predicate' | 'iteration' | 'reducer' | 'listener';
}

const predicates = ['filter', 'some', 'every', 'find', 'findIndex', 'findLast', 'sort'];
const iterations = ['forEach', 'map', 'flatMap'];
const inputEvents = ['data', 'line', 'row', 'entry'];
/** Its data has no end that the program waits for. */
const isConnection = (name: string): boolean => hasWord(name, 'connection') || /^\w\./.test(name);
/** Between the start of the work and the await. */
const maxEvents = 16;

/** One by one, because there can be millions. O(sources + tasks + waits). */
export function* unawaitedCalls(trace: Trace): Generator<UnawaitedCall> {
  const { ignored } = trace.promises;
  const probed = new Set(ignored.map(({ task }) => task));
  const nameOf = createCallNames(trace);
  // In a live trace, the facts about promises can be older than the tasks.
  const isKnown = ({ caller, settledNs }: IgnoredPromise): boolean => hasRunEnded(trace, caller) || !Number.isNaN(settledNs);
  yield* unawaitedCallbacks(trace);
  for (const call of ignored) if (isKnown(call)) yield* withUse(trace, call, nameOf(call));
  for (const call of destructuredCalls(trace)) if (!probed.has(call.task) && isKnown(call)) yield* withUse(trace, call, nameOf(call));
  for (const call of awaitedCallbackApis(trace)) yield* withUse(trace, call, nameOf(call));
}

/** The name in the call, unless the function's own name says more. Compiled to CommonJS, a default import is named after its module. */
function createCallNames({ sources, strings, tasks }: Trace): (call: IgnoredPromise) => string {
  const purposes = new Map<string, Purpose | null>();
  const purposeIfPlain = (name: string): Purpose | null => entryOf(purposes, name, () => (/^[\w$]+$/.test(name) ? purposeOf(name) : null));
  return ({ source, task }) => {
    const written = sources.facts[source].callee ?? strings[sources.name[source]];
    const own = tasks.kind[task] === taskCode['async function'] ? strings[tasks.name[task]] : '';
    return purposeIfPlain(written) === 'unknown' && (purposeIfPlain(own) ?? 'unknown') !== 'unknown' ? own : written;
  };
}

function withUse({ sources, strings, tasks }: Trace, call: IgnoredPromise, name: string): UnawaitedCall[] {
  const { source, caller, task, returnedNs, settledNs } = call;
  const { use = 'dropped', passedTo = '', callback = '' } = sources.facts[source];
  const usedAs = (known: UnawaitedCall['use']): UnawaitedCall[] => [{ source, caller, task, use: known, name, returnedNs, settledNs }];
  if (use === 'destructured') return usedAs('used as value');
  if (use !== 'named callback') return usedAs(use);
  // A synchronous callback may start other functions in the background.
  const isCallback = tasks.kind[task] === taskCode['async function'] && lastName(strings[tasks.name[task]]) === lastName(callback);
  return isCallback ? usedAs(iterations.includes(lastName(passedTo)) ? 'iteration' : 'predicate') : [];
}

/** The calls of async functions whose promise nothing has awaited, returned or derived from. */
const unobservedCallsOf = oncePerTrace(({ tasks }): RowList<TaskIndex> => {
  const calls = new IntegerColumn();
  for (let task = 0; task < tasks.count; task++)
    if (tasks.isObserved[task] !== 1 && tasks.kind[task] === taskCode['async function']) calls.push(task);
  return calls.drain();
});

function* unawaitedCallbacks(trace: Trace): Generator<UnawaitedCall> {
  const { sources, strings, tasks } = trace;
  const uses = sources.facts.map(useOfCallback);
  for (const task of unobservedCallsOf(trace)) {
    const [source, caller] = [tasks.source[task], tasks.parent[task]];
    const use = uses[source];
    if (use === null || caller < 0 || !threadHas(trace, tasks.thread[task], 'all records')) continue;
    const times = { returnedNs: tasks.createdNs.at(task), settledNs: tasks.settledNs.at(task) };
    if (use === 'predicate' || tasks.lastWait[task] >= 0) yield { source, caller, task, use, name: strings[tasks.name[task]], ...times };
  }
}

function useOfCallback({ passedTo = '', event }: SiteFacts): UnawaitedCall['use'] | null {
  const method = lastName(passedTo);
  if (event !== undefined) {
    const isInput = method === 'on' && inputEvents.includes(event) && !isConnection(passedTo);
    return isInput || (event === 'exit' && (passedTo === 'process.on' || passedTo === 'process.once')) ? 'listener' : null;
  }
  if (method === 'reduce') return 'reducer';
  if (predicates.includes(method)) return 'predicate';
  return iterations.includes(method) ? 'iteration' : null;
}

/** Finds the awaits that did not wait, because the call reports its end by a callback or an event. O(waits). */
function* awaitedCallbackApis(trace: Trace): Generator<IgnoredPromise> {
  const { sources, waits } = trace;
  const isCallbackApi = sources.facts.map(({ use }) => use === 'awaited callback API');
  if (!isCallbackApi.includes(true)) return;

  for (let wait = 0; wait < waits.count; wait++) {
    const source = waits.source[wait];
    if (isCallbackApi[source] && waits.awaited[wait] < 0 && hasLeftWork(trace, wait))
      yield { source, caller: waits.task[wait], task: -1, returnedNs: waits.startNs.at(wait), settledNs: Number.NaN };
  }
}

/** Whether the wait was ready at once, although the task had just started something. */
function hasLeftWork({ waits, events }: Trace, wait: WaitIndex): boolean {
  const kindOf = (event: number): string => eventKinds[events.kind[event]];
  const [waker, task] = [waits.wokenBy[wait], waits.task[wait]];
  // A primitive is ready when the task suspends. For an object, the next event settles its wrapper.
  const block = kindOf(waker) === 'settle' ? waker - 1 : waker;
  if (kindOf(block) !== 'block' || events.task[block] !== task || events.timeNs.at(block) !== waits.startNs.at(wait)) return false;
  for (let event = block - 1; event >= block - maxEvents && !/wake|block|settle/.test(kindOf(event)); event--)
    if (kindOf(event) === 'send' || kindOf(event) === 'create') return kindOf(event) === 'send' || events.task[event] !== task;
  return false;
}

/**
 * Finds the promises that were destructured or iterated, as in `const { rows } = query()`, by the names of the caller and the callee.
 * O(sources + tasks).
 */
function* destructuredCalls(trace: Trace): Generator<IgnoredPromise> {
  const { sources, strings, tasks } = trace;
  const sites = sitesByCaller(trace);
  for (const task of sites.size > 0 ? unobservedCallsOf(trace) : []) {
    if (!threadHas(trace, tasks.thread[task], 'all records')) continue;
    const [caller, name] = [tasks.parent[task], strings[tasks.name[task]]];
    const source = sites.get(tasks.source[caller])?.get(name.slice(name.lastIndexOf('.') + 1));
    if (source === undefined || !isSameOwner(strings[sources.name[source]], name, strings[tasks.name[caller]])) continue;
    yield { source, caller, task, returnedNs: tasks.createdNs.at(task), settledNs: tasks.settledNs.at(task) };
  }
}

/** By the site of an async function, and the last name of what it calls. */
function sitesByCaller({ sources, strings }: Trace): ReadonlyMap<SourceIndex, ReadonlyMap<string, SourceIndex>> {
  const functions = new Map<string, SourceIndex>();
  const sites = new Map<SourceIndex, Map<string, SourceIndex>>();
  for (let source = 0; source < sources.count; source++) {
    const kind = siteKinds[sources.kind[source]];
    if (kind === 'async function') functions.set(strings[sources.name[source]], source);
    const caller = kind === 'result' ? functions.get(sources.facts[source].caller ?? '') : undefined;
    if (caller !== undefined)
      sites.set(caller, (sites.get(caller) ?? new Map()).set(strings[sources.name[source]].split('.').at(-1), source));
  }
  return sites;
}

/** A synchronous `queue.run()` may start `Job.run` in the background. */
function isSameOwner(call: string, callee: string, caller: string): boolean {
  if (!callee.includes('.')) return true;
  const [receiver, owner, own] = [call, callee, caller].map((name) => name.toLowerCase().split('.').at(-2));
  return receiver === undefined || receiver === 'this' ? owner === own : owner!.includes(receiver);
}
