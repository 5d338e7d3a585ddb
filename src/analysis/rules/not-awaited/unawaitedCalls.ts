// Lists the calls whose promise nothing has observed, with what happened to it, and the awaits that did not wait.

import { taskCode } from '../../../model/codes.ts';
import type { SiteFacts, SiteUse } from '../../../model/facts/sites.ts';
import { lastName, siteKinds } from '../../../model/facts/sites.ts';
import type { SourceIndex, TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import type { IgnoredPromise } from '../../../model/trace/promiseFacts.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { eventKinds } from '../../../model/vocabulary.ts';
import { hasWord, purposeOf } from '../../../model/words.ts';
import { threadHas } from '../../coverage.ts';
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

/** O(sources + tasks + waits). */
export function unawaitedCalls(trace: Trace): readonly UnawaitedCall[] {
  const { promises } = trace;

  const probed = new Set(promises.ignored.map(({ task }) => task));
  // In a live trace, the facts about promises can be older than the tasks.
  const known = promises.ignored
    .concat(destructuredCalls(trace).filter(({ task }) => !probed.has(task)))
    .filter(({ caller, settledNs }) => hasRunEnded(trace, caller) || !Number.isNaN(settledNs));
  return unawaitedCallbacks(trace).concat(known.concat(awaitedCallbackApis(trace)).flatMap((call) => withUse(trace, call)));
}

/** The name in the call, unless the function's own name says more. Compiled to CommonJS, a default import is named after its module. */
function nameOfCall({ sources, strings, tasks }: Trace, { source, task }: IgnoredPromise): string {
  const [written, own] = [
    sources.facts[source].callee ?? strings[sources.name[source]],
    tasks.kind[task] === taskCode['async function'] ? strings[tasks.name[task]] : '',
  ];
  const isPlain = (name: string): boolean => /^[\w$]+$/.test(name);
  return isPlain(written) && isPlain(own) && purposeOf(written) === 'unknown' && purposeOf(own) !== 'unknown' ? own : written;
}

function withUse(trace: Trace, call: IgnoredPromise): UnawaitedCall[] {
  const { sources, strings, tasks } = trace;
  const [{ use = 'dropped', passedTo = '', callback = '' }, name] = [sources.facts[call.source], nameOfCall(trace, call)];
  if (use === 'destructured') return [{ ...call, name, use: 'used as value' }];
  if (use !== 'named callback') return [{ ...call, name, use }];
  // A synchronous callback may start other functions in the background.
  const isCallback =
    tasks.kind[call.task] === taskCode['async function'] && lastName(strings[tasks.name[call.task]]) === lastName(callback);
  return isCallback ? [{ ...call, name, use: iterations.includes(lastName(passedTo)) ? 'iteration' : 'predicate' }] : [];
}

function unawaitedCallbacks(trace: Trace): UnawaitedCall[] {
  const { sources, strings, tasks } = trace;
  const uses = sources.facts.map(useOfCallback);
  const calls: UnawaitedCall[] = [];
  for (let task: TaskIndex = 0; task < tasks.count; task++) {
    if (tasks.isObserved[task] === 1 || tasks.kind[task] !== taskCode['async function']) continue;
    const [source, caller] = [tasks.source[task], tasks.parent[task]];
    const use = uses[source];
    if (use === null || caller < 0 || !threadHas(trace, tasks.thread[task], 'all records')) continue;
    const times = { returnedNs: tasks.createdNs.at(task), settledNs: tasks.settledNs.at(task) };
    if (use === 'predicate' || tasks.lastWait[task] >= 0)
      calls.push({ source, caller, task, use, name: strings[tasks.name[task]], ...times });
  }
  return calls;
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
function awaitedCallbackApis(trace: Trace): readonly IgnoredPromise[] {
  const { sources, waits } = trace;
  const calls: IgnoredPromise[] = [];
  for (let wait = 0; wait < waits.count; wait++) {
    const source = waits.source[wait];
    if (sources.facts[source].use === 'awaited callback API' && waits.awaited[wait] < 0 && hasLeftWork(trace, wait))
      calls.push({ source, caller: waits.task[wait], task: -1, returnedNs: waits.startNs.at(wait), settledNs: Number.NaN });
  }
  return calls;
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
function destructuredCalls(trace: Trace): readonly IgnoredPromise[] {
  const { sources, strings, tasks } = trace;
  const sites = sitesByCaller(trace);
  const calls: IgnoredPromise[] = [];
  for (let task: TaskIndex = 0; sites.size > 0 && task < tasks.count; task++) {
    if (
      tasks.isObserved[task] === 1 ||
      tasks.kind[task] !== taskCode['async function'] ||
      !threadHas(trace, tasks.thread[task], 'all records')
    )
      continue;
    const [caller, name] = [tasks.parent[task], strings[tasks.name[task]]];
    const source = sites.get(tasks.source[caller])?.get(name.split('.').at(-1)!);
    if (source === undefined || !isSameOwner(strings[sources.name[source]], name, strings[tasks.name[caller]])) continue;
    calls.push({ source, caller, task, returnedNs: tasks.createdNs.at(task), settledNs: tasks.settledNs.at(task) });
  }
  return calls;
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
  const [receiver, owner, own] = [call, callee, caller].map((name) => name.toLowerCase().split('.').at(-2));
  return owner === undefined || (receiver === undefined || receiver === 'this' ? owner === own : owner.includes(receiver));
}
