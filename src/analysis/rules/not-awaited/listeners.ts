// Decides whether a program took the end of its input for the end of its async listeners.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { factsAt } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { hasWord } from '../../../model/words.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { marksOf } from './milestones.ts';
import type { UnawaitedCall } from './unawaitedCalls.ts';

const maxAncestors = 16;

/** By function. */
const lastCalls = oncePerTrace(({ sources, tasks }) => {
  const last = new Int32Array(sources.count);
  for (let task = 0; task < tasks.count; task++) last[tasks.source[task]] = task;
  return last;
});

/** In order of time. A text that is repeated with other numbers reports progress. */
const announcements = oncePerTrace((trace) => {
  const { events, strings } = trace;
  const byText = Map.groupBy([...marksOf(trace).prints.values()].flat(), (event) => strings[events.name[event]].replace(/\d+/g, ''));
  return [...byText]
    .flatMap(([text, prints]) => (prints.length === 1 && hasWord(text, 'end') ? prints : []))
    .sort((a, b) => events.timeNs.at(a) - events.timeNs.at(b));
});

/** Whether the process ended during a listener of `exit`, or other code printed that it was done after the last event, but during this call. */
export function outlivedInput(trace: Trace, { source, task, settledNs }: UnawaitedCall): boolean {
  const { tasks, events, header } = trace;
  if (header.ended === null) return false;
  if (factsAt(trace, source).event === 'exit') return Number.isNaN(settledNs);
  const [last, prints] = [lastCalls(trace)[source], announcements(trace)];
  const print = prints[countBefore(prints.length, (at) => events.timeNs.at(prints[at]) < tasks.createdNs.at(last))];
  if (print === undefined || task === last || settledNs <= events.timeNs.at(print)) return false;
  return tasks.thread[events.task[print]] === tasks.thread[task] && !descendsFrom(trace, events.task[print], source);
}

function descendsFrom({ tasks }: Trace, task: TaskIndex, source: SourceIndex): boolean {
  for (let at = task, depth = 0; at >= 0 && depth < maxAncestors; at = tasks.parent[at], depth++)
    if (tasks.source[at] === source) return true;
  return false;
}
