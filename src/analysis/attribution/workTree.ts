// Arranges the calls, commands and outgoing calls of one request or test as a tree.

import { functionCodes } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { outermostOf } from '../activities/operations.ts';
import { startsByOperation, tasksWithin } from './operationWork.ts';
import { ownerOf } from './owners.ts';
import { startedSpansOf } from './startedSpans.ts';

export interface Work {
  /** A call of an async function, or the span of a command or an outgoing call. */
  readonly item: { readonly kind: 'task'; readonly index: TaskIndex } | { readonly kind: 'span'; readonly index: SpanIndex };
  readonly basis: Basis;
  readonly startNs: Nanoseconds;
  /** 0 for work that no call of the activity has started. */
  readonly depth: number;
}

type Child = Omit<Work, 'depth'>;

/** In preorder, and the children of a call by their starts. O(its tasks, commands and outgoing calls). */
export function* workOfActivity(trace: Trace, activity: SpanIndex): Generator<Work> {
  const children = childrenByCall(trace, activity);
  const below = (call: TaskIndex, depth: number): Work[] =>
    (children.get(call) ?? []).map((child) => ({ ...child, depth })).sort((a, b) => b.startNs - a.startNs);
  const stack = below(-1, 0);
  for (let work = stack.pop(); work !== undefined; work = stack.pop()) {
    yield work;
    if (work.item.kind === 'task') for (const child of below(work.item.index, work.depth + 1)) stack.push(child);
  }
}

function childrenByCall(trace: Trace, activity: SpanIndex): ReadonlyMap<TaskIndex, readonly Child[]> {
  const { tasks } = trace;
  const children = new Map<TaskIndex, Child[]>();
  /** By task of the activity: itself if it is a call, or else the call that has led to it through timers and libraries. */
  const calls = new Map<TaskIndex, TaskIndex>();
  const add = (creator: TaskIndex, child: Child): void => {
    const passed: TaskIndex[] = [];
    let at = creator;
    for (; !calls.has(at) && ownerOf(trace, at)?.span === outermostOf(trace, activity); at = tasks.parent[at]) passed.push(at);
    const call = calls.get(at) ?? -1;
    for (const task of passed) calls.set(task, call);
    entryOf(children, call, () => []).push(child);
  };
  for (const index of tasksWithin(trace, activity)) {
    if (!functionCodes.has(tasks.kind[index])) continue;
    add(tasks.parent[index], { item: { kind: 'task', index }, basis: ownerOf(trace, index)!.basis, startNs: tasks.createdNs.at(index) });
    calls.set(index, index);
  }
  const starts = startsByOperation(trace).get(activity) ?? startedSpansOf(trace).get(activity) ?? [];
  for (const { span, task, owner } of starts) add(task, spanItem(trace, span, owner?.basis ?? 'presumed'));
  return children;
}

function spanItem({ spans }: Trace, index: SpanIndex, basis: Basis): Child {
  return { item: { kind: 'span', index }, basis, startNs: spans.startNs.at(index) };
}
