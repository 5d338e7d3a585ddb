// Describes a deadlock of threads that sleep in `Atomics.wait` without a known lock.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { relatedAt } from '../../findings/finding.ts';
import type { Found } from '../../findings/rule.ts';
import { threadName } from '../../threadNames.ts';
import { evidenceOf, foundAt, placeOf, type Related, sourceOfWait, tasksAmong } from '../../waitGraph/describeWaits.ts';
import { findLastSleepers, lastNotifyAt } from '../../waitGraph/lastSleepers.ts';
import type { WaitGraph, WaitNode } from '../../waitGraph/waitNode.ts';

export function describeLastSleepers(graph: WaitGraph): readonly Found[] {
  const { trace } = graph;
  const lineOf = (node: WaitNode): number => trace.sources.line[sourceOfWait(graph, node)] || Number.MAX_SAFE_INTEGER;
  const sleepers = findLastSleepers(graph).toSorted((a, b) => lineOf(a) - lineOf(b));
  if (sleepers.length === 0) return [];
  const sleeps = sleepers.flatMap((node) =>
    relatedAt(trace, sourceOfWait(graph, node), translatableText('{0} sleeps here', threadName(trace, graph.threadOf(node)))),
  );
  return [
    {
      ...foundAt(trace, 'deadlock', graph.taskOf(sleepers[0]), sourceOfWait(graph, sleepers[0])),
      severity: 'error',
      count: 1,
      message: sleepersText(sleepers.length),
      suggestion: translatableText('Check which thread must call Atomics.notify for each wait, and how many threads that call wakes.'),
      evidence: evidenceOf(graph, sleepers),
      explains: tasksAmong(graph, sleepers),
      related: describeMissedNotify(graph, sleepers).concat(sleeps),
    },
  ];
}

export function sleepersText(count: number): TranslatableText {
  return count === 1
    ? translatableText('Deadlock: a thread sleeps in Atomics.wait, and no thread is left to wake it.')
    : translatableText('Deadlock: {0} threads sleep in Atomics.wait, and no thread is left to wake them.', { count });
}

/** A notify that has woken only some of the threads at a line; empty if there was none. */
export function describeMissedNotify(graph: WaitGraph, sleepers: readonly WaitNode[]): Related {
  const { trace } = graph;
  const { events, waits } = trace;
  for (const node of sleepers) {
    const wait = graph.waitOf(node);
    const notify = waits.source[wait] === 0 ? -1 : lastNotifyAt(trace, waits.source[wait]);
    if (notify < 0 || events.timeNs.at(notify) < waits.startNs.at(wait)) continue;
    const name = threadName(trace, graph.threadOf(node));
    const message = translatableText('This call woke another thread at {0}, but not {1}', placeOf(trace, waits.source[wait]), name);
    return relatedAt(trace, events.source[notify], message);
  }
  return [];
}
