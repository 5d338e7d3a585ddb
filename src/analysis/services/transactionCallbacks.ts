// Finds the function that a library runs inside of a transaction, as in `db.transaction(async (trx) => …)`.

import { eventCode, functionCodes } from '../../model/codes.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findAncestor } from '../ancestors.ts';
import { bySettle } from '../attribution/answerCauses.ts';

const maxEvents = 200;

/** The first function that starts after the answer to `begin`, if only library code is between it and `opener`; otherwise −1. */
export function callbackOf(trace: Trace, begin: Command, opener: TaskIndex): TaskIndex {
  const { events, tasks } = trace;
  let event = begin.settle < 0 ? -1 : adjacentEvent(trace, begin.settle, 1);
  for (let step = 0; step < maxEvents && event >= 0 && !bySettle(trace).has(event); step++, event = adjacentEvent(trace, event, 1)) {
    const task = events.task[event];
    if (task >= 0 && events.kind[event] === eventCode.create && functionCodes.has(tasks.kind[task]))
      return isCalledByLibrary(trace, task, opener) ? task : -1;
  }
  return -1;
}

function isCalledByLibrary(trace: Trace, task: TaskIndex, opener: TaskIndex): boolean {
  const { tasks } = trace;
  const at = findAncestor(trace, tasks.parent[task], (each) => each <= opener || tasks.source[each] !== 0);
  return at === opener && tasks.parent[task] !== opener;
}
