// The parts of a finding that say which calls suffer from a problem with the connections of a service.

import { functionCodes } from '../../model/codes.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { ancestorsUpTo } from '../ancestors.ts';
import { endOfWait } from '../attribution/libraryWaits.ts';
import { type Evidence, relatedAt } from '../findings/finding.ts';
import { capitalizedFunctionName, functionName } from '../findings/rule.ts';
import { nameOfTask, type Related } from '../waitGraph/describeWaits.ts';
import { settledAt } from './transactions.ts';

/** One entry for each line. */
export function describeVictims(trace: Trace, waits: readonly WaitIndex[]): Related {
  return [...Map.groupBy(waits, (wait) => trace.waits.source[wait])].flatMap(([source, { 0: first, length: count }]) => {
    const name = nameOfTask(trace, trace.waits.task[first]);
    const message =
      count === 1
        ? translatableText('{0} waited here because of it', capitalizedFunctionName(name))
        : translatableText('{1} calls of {0} waited here because of it', functionName(name), { count });
    return relatedAt(trace, source, message);
  });
}

/** For `Found.explains`: the functions with these waits, and their callers that could not end before them. */
export function explainedBy(trace: Trace, waits: readonly WaitIndex[]): readonly Evidence[] {
  const { tasks } = trace;
  const found = new Set<TaskIndex>();
  const rows = waits.map((index): Evidence => ({ kind: 'wait', index }));
  for (const wait of waits)
    for (const task of ancestorsUpTo(trace, trace.waits.task[wait], (at) => found.has(at)))
      if (functionCodes.has(tasks.kind[task]) && settledAt(trace, task) >= endOfWait(trace, wait)) found.add(task);
  // Top-level code that has gone on can have other problems.
  const isLasting = waits.some((wait) => endOfWait(trace, wait) === Number.POSITIVE_INFINITY);
  const calls = [...found].filter((task) => isLasting || tasks.source[task] !== 0);
  // The handles that were open at the end.
  const thread = trace.threads[tasks.thread[trace.waits.task[waits[0]]]];
  if (isLasting) rows.push({ kind: 'event', index: eventAt(thread, thread.eventCount) });
  return rows.concat(calls.map((index) => ({ kind: 'task', index })));
}
