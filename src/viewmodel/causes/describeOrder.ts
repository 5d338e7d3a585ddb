// Counts the events of each thread that are before an event, after it, or have no order with it.

import { concurrentRanges } from '../../analysis/causes/concurrentRanges.ts';
import type { ClockIndex } from '../../analysis/clocks/clocks.ts';
import { threadName } from '../../analysis/threadNames.ts';
import { hueOfThread } from '../../layout/hue.ts';
import { foldThreads } from '../../layout/threads/foldThreads.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Causes, ThreadOrder } from '../../protocol/causes.ts';
import { formatCount, formatInstant } from '../../text/format.ts';
import { t, translateCount } from '../../text/translate.ts';
import { caveatOf } from '../statistics/scope.ts';
import { lanesOfThreads } from './lanePoint.ts';

const maxThreads = 256;

export function describeOrder(clocks: ClockIndex, event: EventIndex): Pick<Causes, 'order' | 'orderSummary'> {
  const { trace } = clocks;
  const own = threadOfEvent(trace, event);
  const all = concurrentRanges(clocks, event).map((range, index): ThreadOrder => {
    const thread = trace.threads[index];
    const timeAt = (sequence: number): number => trace.events.timeNs.at(eventAt(thread, sequence));
    return {
      ...range,
      ...lanesOfThreads(trace)[index],
      thread: threadName(trace, index),
      hue: hueOfThread(trace, index),
      isOwn: index === own,
      fromNs: range.before > 0 ? timeAt(range.before) : thread.startNs,
      toNs: range.after > 0 ? timeAt(thread.eventCount - range.after + 1) : thread.endNs || trace.header.durationNs,
    };
  });
  const shown = new Set(all.toSorted((a, b) => Number(b.isOwn) - Number(a.isOwn) || b.concurrent - a.concurrent).slice(0, maxThreads));
  const total = all.reduce((sum, { concurrent }) => sum + concurrent, 0);
  const sentences = [
    total === 0
      ? t('Every event of the other threads is before or after it.')
      : t('It is concurrent with {0}: no recorded message fixes which comes first.', translateCount(total, 'event', 'events')),
    shown.size < all.length ? t('Threads not listed: {0}.', formatCount(all.length - shown.size)) : '',
    trace.header.ended === null ? t('Counted up to {0}.', formatInstant(trace.header.durationNs)) : '',
    caveatOf(trace),
  ];
  return {
    order: foldThreads(trace)
      .flatMap((band) => band.map((thread) => all[thread]))
      .filter((row) => shown.has(row)),
    orderSummary: sentences.filter(Boolean).join(' '),
  };
}
