// Finds the promises that were destructured or iterated, as in `const { rows } = query()`, by the names of the caller and the callee.

import { siteKinds } from '../../../model/facts/sites.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import type { IgnoredPromise } from '../../../model/trace/promiseFacts.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { codeOf, taskKinds } from '../../../model/vocabulary.ts';
import { threadHas } from '../../coverage.ts';

const asyncFunction = codeOf(taskKinds, 'async function');

/** O(sources + tasks). */
export function destructuredCalls(trace: Trace): readonly IgnoredPromise[] {
  const { sources, strings, tasks } = trace;
  const sites = sitesByCaller(trace);
  const calls: IgnoredPromise[] = [];
  for (let task: TaskIndex = 0; sites.size > 0 && task < tasks.count; task++) {
    if (tasks.isObserved[task] === 1 || tasks.kind[task] !== asyncFunction || !threadHas(trace, tasks.thread[task], 'all records'))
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
