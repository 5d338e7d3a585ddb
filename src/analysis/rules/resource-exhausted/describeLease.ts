// Describes a lock or pool that has stopped granting requests, although its holders are unknown.

import type { ObservationIndex, SourceIndex, TaskIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import { relatedAt } from '../../findings/relatedAt.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';
import { describeWaiters, foundAt, nameOfSource, nameOfTask, placeOf, tasksAmong } from '../../hangs/describeWaits.ts';
import type { StalledLease } from '../../hangs/stalledLeases.ts';
import { waitGraphOf } from '../../hangs/waitGraph.ts';
import type { WaitGraph, WaitNode } from '../../hangs/waitNode.ts';

/** Points to the last request that was served: for a mutex, that of its holder. */
export function describeLease(trace: Trace, { thread, served, blocked, behind }: StalledLease): Found {
  const { source, task } = trace.observations;
  const graph = waitGraphOf(trace);
  const last = served.at(-1)!;
  const others = [...new Set(served.map((row) => source[row]))].filter((site) => site !== source[last]);
  // In a loop, the earlier request has the same site.
  const isNested = source[blocked[0]] !== source[last] && behind.some((node) => graph.taskOf(node) === task[last]);
  return {
    ...foundAt(trace, 'exhausted', task[last], source[last]),
    severity: trace.threads[thread].isFinished ? 'error' : 'information',
    message: translatableText(
      'Calls are blocked at {0}: earlier calls have probably not released what they got from it.',
      nameOfSource(trace, source[blocked[0]]),
    ),
    ...(isNested && describeNested(trace, task[last], source[blocked[0]])),
    count: blocked.length,
    evidence: [{ kind: 'task', index: task[last] }],
    explains: tasksAmong(graph, behind.concat(blocked.flatMap((row) => pendingCallOf(graph, thread, row)))),
    related: others
      .flatMap((site) => relatedAt(trace, site, translatableText('It is also acquired here')))
      .concat(describeWaiters(graph, behind)),
  };
}

function describeNested(trace: Trace, holder: TaskIndex, request: SourceIndex): Pick<Found, 'message' | 'suggestion'> {
  const values = [capitalizedFunctionName(nameOfTask(trace, holder)), nameOfSource(trace, request), placeOf(trace, request)];
  return {
    message: translatableText('{0} probably still holds what it got from {1}, and waits for another request for it at {2}.', ...values),
    suggestion: translatableText('Pass on what the caller already holds, or release it before requesting it again.'),
  };
}

/** The call of `acquire` itself, if that is an async function in user code. With `then`, there is one more promise in between. */
function pendingCallOf(graph: WaitGraph, thread: ThreadIndex, request: ObservationIndex): readonly WaitNode[] {
  const { observations, tasks } = graph.trace;
  const first = graph.needs.at(graph.ofPromiseId(thread, observations.value[request]), 0);
  const call = graph.promiseOf(first) >= 0 ? graph.needs.at(first, 0) : first;
  return call >= 0 && tasks.parent[graph.taskOf(call)] === observations.task[request] ? [call] : [];
}
