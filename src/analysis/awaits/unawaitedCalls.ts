// Lists the calls whose promise nothing has observed, with what happened to it.

import type { TaskIndex } from '../../model/indexes.ts';
import type { IgnoredPromise } from '../../model/promiseFacts.ts';
import type { Trace } from '../../model/trace.ts';
import { codeOf, siteKinds, taskKinds } from '../../model/vocabulary.ts';
import { destructuredCalls } from './destructuredCalls.ts';

export interface UnawaitedCall extends IgnoredPromise {
  readonly name: string;
  /** `predicate` and `iteration` are callbacks of array methods, such as `filter` and `forEach`. */
  readonly use: 'dropped' | 'dropped in try' | 'used as value' | 'predicate' | 'iteration';
}

const asyncFunction = codeOf(taskKinds, 'async function');
const predicate = /(?:^|\.)(?:filter|some|every|find|findIndex|findLast|sort)\(async …\)$/;
const iteration = /(?:^|\.)(?:forEach|map|flatMap)\(async …\)$/;

/** O(sources + tasks). */
export function unawaitedCalls(trace: Trace): readonly UnawaitedCall[] {
  const { sources, strings, promises } = trace;
  // In a live trace, the facts about promises can be older than the tasks.
  const known = promises.ignored
    .concat(destructuredCalls(trace))
    .filter(({ settledNs }) => trace.header.ended !== null || !Number.isNaN(settledNs));
  const calls = known.map((call): UnawaitedCall => {
    const site = siteKinds[sources.kind[call.source]];
    const kind = site === 'destructured' ? 'used as value' : site;
    return {
      ...call,
      name: strings[sources.name[call.source]],
      use: kind === 'used as value' || kind === 'dropped in try' ? kind : 'dropped',
    };
  });
  return trace.header.level === 'full' ? unawaitedCallbacks(trace).concat(calls) : [];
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

function useOfCallback(name: string): 'predicate' | 'iteration' | null {
  if (predicate.test(name)) return 'predicate';
  return iteration.test(name) ? 'iteration' : null;
}
