// Describes a lock or pool that has stopped granting requests, although its holders are unknown.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { relatedAt } from '../../findings/relatedAt.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';
import { describeWaiters, foundAt, nameOfSource, nameOfTask, placeOf, tasksAmong } from '../../hangs/describeWaits.ts';
import type { LockObservation } from '../../hangs/lock.ts';
import type { StalledLease } from '../../hangs/stalledLeases.ts';
import { waitGraphOf } from '../../hangs/waitGraph.ts';
import type { WaitGraph, WaitNode } from '../../hangs/waitNode.ts';

/** Points to the last request that was served: for a mutex, that of its holder. */
export function describeLease(trace: Trace, { thread, served, blocked, behind }: StalledLease): Found {
  const graph = waitGraphOf(trace);
  const last = served.at(-1)!;
  const others = [...new Set(served.map((row) => row.source))].filter((site) => site !== last.source);
  // In a loop, the earlier request has the same site.
  const isNested = blocked[0].source !== last.source && behind.some((node) => graph.taskOf(node) === last.task);
  return {
    ...foundAt(trace, 'exhausted', last.task, last.source),
    severity: trace.threads[thread].isFinished ? 'error' : 'information',
    message: translatableText(
      'Calls are blocked at {0}: earlier calls have probably not released what they got from it.',
      nameOfSource(trace, blocked[0].source),
    ),
    ...(isNested && describeNested(trace, last.task, blocked[0].source)),
    count: blocked.length,
    evidence: [{ kind: 'task', index: last.task }],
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
function pendingCallOf(graph: WaitGraph, thread: ThreadIndex, request: LockObservation): readonly WaitNode[] {
  const { tasks } = graph.trace;
  const first = graph.needs.at(graph.ofPromiseId(thread, request.promise), 0);
  const call = graph.promiseOf(first) >= 0 ? graph.needs.at(first, 0) : first;
  return call >= 0 && tasks.parent[graph.taskOf(call)] === request.task ? [call] : [];
}
