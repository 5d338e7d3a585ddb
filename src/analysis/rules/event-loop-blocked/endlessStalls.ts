// Finds code that still blocked the event loop when its process was killed or the trace was saved, such as an endless loop.

import type { EndlessStall } from '../../../model/contract/stackSamples.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../../model/trace/indexes.ts';
import { baseName } from '../../../model/trace/sourceLocation.ts';
import { eventAt } from '../../../model/trace/threadEvents.ts';
import type { Thread, Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { findingId } from '../../findings/finding.ts';
import { isProvokedByTest } from '../../findings/provoked.ts';
import type { Found } from '../../findings/rule.ts';
import { findSeries, integralOf } from '../../time/counterTimes.ts';
import { reachesEnd } from '../../traceEnd.ts';

const minDurationNs = 500e6;
/** On a busy machine, shorter work may only seem endless. */
const minSuspiciousNs = 1e9;

/** O(threads + stalls × counters). */
export function findEndlessStalls(trace: Trace): readonly Found[] {
  const { header, threads } = trace;
  if (!reachesEnd(header) || header.endlessStalls === undefined) return [];
  const byPid = new Map(header.endlessStalls.map((stall) => [stall.pid, stall]));
  const found = threads.flatMap((own, index) => {
    const thread = Number.isNaN(own.endNs) ? { ...own, endNs: header.durationNs } : own;
    const stall = thread.threadId === 0 && thread.exitCode === null && thread.eventCount > 0 ? byPid.get(thread.pid) : undefined;
    const isLong = stall !== undefined && stall.startNs >= thread.startNs && thread.endNs - stall.startNs >= minDurationNs;
    return isLong && !isProvokedByTest(trace, stall.startNs)
      ? [describeStall(thread, stall, timeWithoutCpu(trace, index, stall, thread.endNs), header)]
      : [];
  });
  return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => ({ ...alike[0], count: alike.length }));
}

function timeWithoutCpu(trace: Trace, thread: ThreadIndex, { startNs }: EndlessStall, endNs: Nanoseconds): Nanoseconds {
  const [series] = findSeries(trace, [...trace.counters.series.keys()], 'runnable', (_lane, owner) => owner === thread);
  return series === undefined ? 0 : integralOf(trace, series, startNs, endNs);
}

function describeStall(thread: Thread, { name, file, line, startNs }: EndlessStall, waitedNs: Nanoseconds, header: Trace['header']): Found {
  const location = line > 0 ? { file, line, column: 1 } : null;
  const subject = name === '' ? translatableText('Code in {0}', baseName(file)) : line > 0 ? name : `${name} (${baseName(file)})`;
  const duration = { ns: thread.endNs - startNs };
  return {
    id: findingId('endlessStall', location, name),
    severity: waitedNs > duration.ns / 2 && duration.ns - waitedNs < minSuspiciousNs ? 'information' : 'warning',
    name,
    location,
    count: 1,
    evidence: [{ kind: 'event', index: eventAt(thread, thread.eventCount) }],
    message: messageOf(header, subject, duration),
    suggestion: translatableText('Check that this code can end. Timers and I/O do not run between ticks or awaits of settled promises.'),
    related: [],
  };
}

function messageOf({ isRunning, trigger }: Trace['header'], subject: TextValue, duration: TextValue): TranslatableText {
  if (!isRunning) return translatableText('{0} had been blocking the event loop for {1} when the process was stopped.', subject, duration);
  return trigger === undefined
    ? translatableText('{0} has been blocking the event loop for {1}.', subject, duration)
    : translatableText('{0} had been blocking the event loop for {1} when the trace was saved.', subject, duration);
}
