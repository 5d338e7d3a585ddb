// Finds code that still blocked the event loop when its process was killed, such as an endless loop.

import { baseName } from '../../model/sourceLocation.ts';
import type { EndlessStall } from '../../model/stackSamples.ts';
import { eventAt } from '../../model/threadEvents.ts';
import type { Thread, Trace } from '../../model/trace.ts';
import { translatableText } from '../../model/translatableText.ts';
import { findingId } from '../finding.ts';
import { isProvokedByTest } from '../provoked.ts';
import type { Found } from '../rule.ts';

const minDurationNs = 500e6;

/** O(threads + stalls). */
export function findEndlessStalls(trace: Trace): readonly Found[] {
  const { header, threads } = trace;
  if (header.ended === null || header.endlessStalls === undefined) return [];
  const byPid = new Map(header.endlessStalls.map((stall) => [stall.pid, stall]));
  const found = threads.flatMap((thread) => {
    const stall = thread.threadId === 0 && thread.exitCode === null && thread.eventCount > 0 ? byPid.get(thread.pid) : undefined;
    const isLong = stall !== undefined && stall.startNs >= thread.startNs && thread.endNs - stall.startNs >= minDurationNs;
    return isLong && !isProvokedByTest(trace, stall.startNs) ? [describeStall(thread, stall)] : [];
  });
  return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => ({ ...alike[0], count: alike.length }));
}

function describeStall(thread: Thread, { name, file, line, startNs }: EndlessStall): Found {
  const location = line > 0 ? { file, line, column: 1 } : null;
  const subject = name === '' ? translatableText('Code in {0}', baseName(file)) : line > 0 ? name : `${name} (${baseName(file)})`;
  const duration = { ns: thread.endNs - startNs };
  return {
    id: findingId('endlessStall', location, name),
    severity: 'warning',
    name,
    location,
    count: 1,
    evidence: [{ kind: 'event', index: eventAt(thread, thread.eventCount) }],
    message: translatableText('{0} had been blocking the event loop for {1} when the process was stopped.', subject, duration),
    suggestion: translatableText('Check that this code can end. Timers and I/O do not run between ticks or awaits of settled promises.'),
    related: [],
  };
}
