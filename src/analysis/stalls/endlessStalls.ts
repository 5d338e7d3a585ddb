// Finds code that still blocked the event loop when its process was killed or the trace was saved, such as an endless loop.

import type { ThreadIndex } from '../../model/indexes.ts';
import { baseName } from '../../model/sourceLocation.ts';
import type { EndlessStall } from '../../model/stackSamples.ts';
import { eventAt } from '../../model/threadEvents.ts';
import type { Thread, Trace } from '../../model/trace.ts';
import { translatableText } from '../../model/translatableText.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { findSeries, integralOf } from '../counterTimes.ts';
import { findingId } from '../finding.ts';
import { isProvokedByTest } from '../provoked.ts';
import type { Found } from '../rule.ts';
import { isSavedEnd } from '../savedEnd.ts';

const minDurationNs = 500e6;
/** On a busy machine, shorter work may only seem endless. */
const minSuspiciousNs = 1e9;

/** O(threads + stalls × counters). */
export function findEndlessStalls(trace: Trace): readonly Found[] {
  const { header, threads } = trace;
  const isSaved = isSavedEnd(header);
  if ((header.ended === null && !isSaved) || header.endlessStalls === undefined) return [];
  const byPid = new Map(header.endlessStalls.map((stall) => [stall.pid, stall]));
  const found = threads.flatMap((own, index) => {
    const thread = Number.isNaN(own.endNs) ? { ...own, endNs: header.durationNs } : own;
    const stall = thread.threadId === 0 && thread.exitCode === null && thread.eventCount > 0 ? byPid.get(thread.pid) : undefined;
    const isLong = stall !== undefined && stall.startNs >= thread.startNs && thread.endNs - stall.startNs >= minDurationNs;
    return isLong && !isProvokedByTest(trace, stall.startNs)
      ? [describeStall(thread, stall, timeWithoutCpu(trace, index, stall, thread.endNs), isSaved)]
      : [];
  });
  return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => ({ ...alike[0], count: alike.length }));
}

function timeWithoutCpu(trace: Trace, thread: ThreadIndex, { startNs }: EndlessStall, endNs: Nanoseconds): Nanoseconds {
  const [series] = findSeries(trace, [...trace.counters.series.keys()], 'runnable', (_lane, owner) => owner === thread);
  return series === undefined ? 0 : integralOf(trace, series, startNs, endNs);
}

function describeStall(thread: Thread, { name, file, line, startNs }: EndlessStall, waitedNs: Nanoseconds, isSaved: boolean): Found {
  const location = line > 0 ? { file, line, column: 1 } : null;
  const subject = name === '' ? translatableText('Code in {0}', baseName(file)) : line > 0 ? name : `${name} (${baseName(file)})`;
  const duration = { ns: thread.endNs - startNs };
  const isStarved = waitedNs > duration.ns / 2;
  return {
    id: findingId('endlessStall', location, name),
    severity: isStarved && duration.ns - waitedNs < minSuspiciousNs ? 'information' : 'warning',
    name,
    location,
    count: 1,
    evidence: [{ kind: 'event', index: eventAt(thread, thread.eventCount) }],
    message: isSaved
      ? translatableText('{0} had been blocking the event loop for {1} when the trace was saved.', subject, duration)
      : isStarved
        ? translatableText(
            '{0} had been blocking the event loop for {1} when the process was stopped, {2} of it because the machine was busy.',
            subject,
            duration,
            { ns: waitedNs },
          )
        : translatableText('{0} had been blocking the event loop for {1} when the process was stopped.', subject, duration),
    suggestion: translatableText('Check that this code can end. Timers and I/O do not run between ticks or awaits of settled promises.'),
    related: [],
  };
}
