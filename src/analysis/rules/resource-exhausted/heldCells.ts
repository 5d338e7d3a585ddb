// Names the thread that holds a lock on `Atomics` for which others still wait, or that has exited with such a Web Lock.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { endingCallsOf } from '../../endedByParents.ts';
import { relatedAt } from '../../findings/finding.ts';
import type { Found } from '../../findings/rule.ts';
import { threadName } from '../../threadNames.ts';
import { foundAt, placeOf, tasksAmong } from '../../waitGraph/describeWaits.ts';
import { threadOfUse } from '../../waitGraph/lockFacts.ts';
import { type NodeSet, waitingBehind } from '../../waitGraph/reachable.ts';
import type { WaitGraph, WaitNode } from '../../waitGraph/waitNode.ts';

/** Empty if the holder is stuck itself, which another finding explains. */
export function describeHeldCell(graph: WaitGraph, node: WaitNode, listed: NodeSet): readonly Found[] {
  const { trace } = graph;
  const hasExited = graph.stuck.has(node);
  if (hasExited && graph.needs.count(node) > 0) return [];
  const [hold] = graph.holds.get(node)!;
  const requests = [...graph.requests.values()].filter(({ lock }) => lock === hold.lock);
  if (requests.length === 0) return [];
  const holder = hold.holder < 0 ? hold.requester : hold.holder;
  const values = [threadName(trace, graph.threadOf(node)), placeOf(trace, requests[0].source)];
  const found: Found = {
    ...foundAt(trace, 'exhausted', holder, hold.source || requests[0].source),
    severity: hasExited ? 'error' : 'information',
    count: 1,
    message: hasExited
      ? translatableText('The thread {0} exited without releasing its lock, so calls are blocked at {1}.', ...values)
      : translatableText('The thread {0} still holds its lock, so calls are blocked at {1}.', ...values),
    evidence: [{ kind: 'task', index: holder }],
    explains: hasExited ? tasksAmong(graph, waitingBehind(graph, [node], listed)) : [],
    related: requests.flatMap((use) =>
      relatedAt(trace, use.source, translatableText('{0} is waiting for it here', threadName(trace, threadOfUse(trace, use)))),
    ),
  };
  const suggestion = translatableText(
    'Let the worker finish its locked work before it ends. Neither terminate() nor process.exit() waits for that.',
  );
  return [hasExited && (hold.kind !== 'cell' || endingCallsOf(trace).has(graph.threadOf(node))) ? { ...found, suggestion } : found];
}
