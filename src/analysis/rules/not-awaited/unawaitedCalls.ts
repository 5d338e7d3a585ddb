// Lists the calls whose promise nothing has observed, with what happened to it.

import type { TaskIndex } from '../../../model/trace/indexes.ts';
import type { IgnoredPromise } from '../../../model/trace/promiseFacts.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { codeOf, siteKinds, taskKinds } from '../../../model/vocabulary.ts';
import { awaitedCallbackApis } from './callbackApis.ts';
import { destructuredCalls } from './destructuredCalls.ts';
import { purposeOf } from '../../awaits/purpose.ts';

const siteUses = [
  'dropped',
  'dropped in try',
  'used as value',
  'predicate result',
  'not returned',
  'returned in try',
  'returned before cleanup',
  'awaited callback API',
] as const;

export interface UnawaitedCall extends IgnoredPromise {
  readonly name: string;
  /** The last four are async callbacks: of `filter`, `forEach`, `reduce`, `on` and similar methods. */
  readonly use: (typeof siteUses)[number] | 'predicate' | 'iteration' | 'reducer' | 'listener';
}

const asyncFunction = codeOf(taskKinds, 'async function');
const predicate = /(?:^|\.)(?:filter|some|every|find|findIndex|findLast|sort)\(async …\)$/;
const reducer = /(?:^|\.)reduce\(async …\)$/;
const listener = /(?:\bon\(.(?:data|line|row|entry)|^process\.on(?:ce)?\(.exit)., async …\)$/;
/** Its data has no end that the program waits for. */
const connection = /sock|conn|client|^\w\.|^ws\./i;
const iteration = /(?:^|\.)(?:forEach|map|flatMap)\(async …\)$/;

/** O(sources + tasks + waits). */
export function unawaitedCalls(trace: Trace): readonly UnawaitedCall[] {
  const { header, promises } = trace;
  if (header.level !== 'full') return [];
  const probed = new Set(promises.ignored.map(({ task }) => task));
  // In a live trace, the facts about promises can be older than the tasks.
  const known = promises.ignored
    .concat(destructuredCalls(trace).filter(({ task }) => !probed.has(task)))
    .filter(({ settledNs }) => header.ended !== null || !Number.isNaN(settledNs));
  return unawaitedCallbacks(trace).concat(known.concat(awaitedCallbackApis(trace)).flatMap((call) => withUse(trace, call)));
}

/** The name in the call, unless the function's own name says more. Compiled to CommonJS, a default import is named after its module. */
function nameOfCall({ sources, strings, tasks }: Trace, { source, task }: IgnoredPromise): string {
  const [written, own] = [strings[sources.name[source]], tasks.kind[task] === asyncFunction ? strings[tasks.name[task]] : ''];
  const isPlain = (name: string): boolean => /^[\w$]+$/.test(name);
  return isPlain(written) && isPlain(own) && purposeOf(written) === 'unknown' && purposeOf(own) !== 'unknown' ? own : written;
}

function withUse(trace: Trace, call: IgnoredPromise): UnawaitedCall[] {
  const { sources, strings, tasks } = trace;
  const [kind, name] = [siteKinds[sources.kind[call.source]], nameOfCall(trace, call)];
  if (kind === 'destructured') return [{ ...call, name, use: 'used as value' }];
  if (kind !== 'named callback') return [{ ...call, name, use: siteUses.find((use) => use === kind) ?? 'dropped' }];
  // A synchronous callback may start other functions in the background.
  const isCallback =
    tasks.kind[call.task] === asyncFunction && strings[tasks.name[call.task]].split('.').at(-1) === name.split(/[.()]/).at(-2);
  return isCallback ? [{ ...call, name, use: /\b(?:forEach|map)\(/.test(name) ? 'iteration' : 'predicate' }] : [];
}

function unawaitedCallbacks({ sources, strings, tasks, promises }: Trace): UnawaitedCall[] {
  const uses = Array.from({ length: sources.count }, (_, source) => useOfCallback(strings[sources.name[source]]));
  const calls: UnawaitedCall[] = [];
  for (let task: TaskIndex = 0; task < tasks.count; task++) {
    if (tasks.isObserved[task] === 1 || tasks.kind[task] !== asyncFunction) continue;
    const [source, caller] = [tasks.source[task], tasks.parent[task]];
    const use = uses[source];
    if (use === null || caller < 0 || promises.hasGaps[tasks.thread[task]]) continue;
    const times = { returnedNs: tasks.createdNs.at(task), settledNs: tasks.settledNs.at(task) };
    if (use === 'predicate' || tasks.lastWait[task] >= 0)
      calls.push({ source, caller, task, use, name: strings[tasks.name[task]], ...times });
  }
  return calls;
}

function useOfCallback(name: string): UnawaitedCall['use'] | null {
  if (reducer.test(name)) return 'reducer';
  if (listener.test(name) && !connection.test(name)) return 'listener';
  if (predicate.test(name)) return 'predicate';
  return iteration.test(name) ? 'iteration' : null;
}
