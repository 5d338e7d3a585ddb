// The one walk from a task up through the tasks that have created it.

import type { TaskIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { noteCutSearch } from './cutSearches.ts';
import { oncePerTrace } from './oncePerTrace.ts';

/** Each walk may go this far. Calls are rarely nested more deeply, but a timer that restarts itself makes a chain of any length. */
const freeSteps = 64;
/** All walks of a trace share the further steps. That keeps the analysis linear if each task of a long chain starts a walk. */
const sharedSteps = { base: 1e6, perTask: 4 };

const budgetOf = oncePerTrace(({ tasks }) => ({ steps: sharedSteps.base + sharedSteps.perTask * tasks.count }));

/**
 * The first of a task and its ancestors that `isFound`; −1 if there is none, or the steps are used up. The trace then says so.
 * A task has a higher index than its ancestors, so a search for a certain one can stop at `at <= ancestor`.
 */
export function findAncestor(trace: Trace, task: TaskIndex, isFound: (at: TaskIndex) => boolean): TaskIndex {
  const { parent } = trace.tasks;
  let budget: { steps: number } | undefined;
  for (let at = task, step = 0; at >= 0; at = parent[at], step++) {
    if (step === freeSteps) budget = budgetOf(trace);
    if (budget !== undefined && budget.steps-- <= 0) {
      noteCutSearch(trace, 'nested tasks');
      break;
    }
    if (isFound(at)) return at;
  }
  return -1;
}

/** A task and its ancestors, up to and including the first that `isLast`. */
export function ancestorsUpTo(trace: Trace, task: TaskIndex, isLast: (at: TaskIndex) => boolean): TaskIndex[] {
  const found: TaskIndex[] = [];
  findAncestor(trace, task, (at) => found.push(at) > 0 && isLast(at));
  return found;
}

/** True also if both are the same. */
export function descendsFrom(trace: Trace, task: TaskIndex, ancestor: TaskIndex): boolean {
  return ancestor >= 0 && findAncestor(trace, task, (at) => at <= ancestor) === ancestor;
}
