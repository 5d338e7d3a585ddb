// Lists the calls whose promise nothing has observed, with what happened to it.

import type { SiteFacts, SiteUse } from '../../../model/facts/sites.ts';
import { lastName } from '../../../model/facts/sites.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import type { IgnoredPromise } from '../../../model/trace/promiseFacts.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { codeOf, taskKinds } from '../../../model/vocabulary.ts';
import { hasWord, purposeOf } from '../../../model/words.ts';
import { threadHas } from '../../coverage.ts';
import { awaitedCallbackApis } from './callbackApis.ts';
import { destructuredCalls } from './destructuredCalls.ts';

export interface UnawaitedCall extends IgnoredPromise {
  readonly name: string;
  /** The last four are async callbacks: of `filter`, `forEach`, `reduce`, `on` and similar methods. */
  readonly use: Exclude<SiteUse, 'destructured' | 'named callback'> | 'predicate' | 'iteration' | 'reducer' | 'listener';
}

const asyncFunction = codeOf(taskKinds, 'async function');
const predicates = ['filter', 'some', 'every', 'find', 'findIndex', 'findLast', 'sort'];
const iterations = ['forEach', 'map', 'flatMap'];
const inputEvents = ['data', 'line', 'row', 'entry'];
/** Its data has no end that the program waits for. */
const isConnection = (name: string): boolean => hasWord(name, 'connection') || /^\w\./.test(name);

/** O(sources + tasks + waits). */
export function unawaitedCalls(trace: Trace): readonly UnawaitedCall[] {
  const { header, promises } = trace;

  const probed = new Set(promises.ignored.map(({ task }) => task));
  // In a live trace, the facts about promises can be older than the tasks.
  const known = promises.ignored
    .concat(destructuredCalls(trace).filter(({ task }) => !probed.has(task)))
    .filter(({ settledNs }) => header.ended !== null || !Number.isNaN(settledNs));
  return unawaitedCallbacks(trace).concat(known.concat(awaitedCallbackApis(trace)).flatMap((call) => withUse(trace, call)));
}

/** The name in the call, unless the function's own name says more. Compiled to CommonJS, a default import is named after its module. */
function nameOfCall({ sources, strings, tasks }: Trace, { source, task }: IgnoredPromise): string {
  const [written, own] = [
    sources.facts[source].callee ?? strings[sources.name[source]],
    tasks.kind[task] === asyncFunction ? strings[tasks.name[task]] : '',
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
  const isCallback = tasks.kind[call.task] === asyncFunction && lastName(strings[tasks.name[call.task]]) === lastName(callback);
  return isCallback ? [{ ...call, name, use: iterations.includes(lastName(passedTo)) ? 'iteration' : 'predicate' }] : [];
}

function unawaitedCallbacks(trace: Trace): UnawaitedCall[] {
  const { sources, strings, tasks } = trace;
  const uses = sources.facts.map(useOfCallback);
  const calls: UnawaitedCall[] = [];
  for (let task: TaskIndex = 0; task < tasks.count; task++) {
    if (tasks.isObserved[task] === 1 || tasks.kind[task] !== asyncFunction) continue;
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
