// Finds the events that were emitted before their listener was added, and the `await` during which that happened.

import type { Observation } from '../../model/facts/observations.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import type { PendingPromise } from '../../model/trace/pendingPromise.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import { lastWaitEndedBy, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type Finding, relatedAt } from '../findings/finding.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export type LateListener = Observation<'lateListener'>;

const byTask = oncePerTrace((trace) => Map.groupBy(observationsOf(trace, 'lateListener'), ({ task }) => task));

/** Between `new Promise` and the listener in its function. */
const maxLines = 10;

/** Empty if unknown. */
export function eventOf(trace: Trace, { event, source }: LateListener): string {
  return event || (factsAt(trace, source).event ?? '');
}

/** The listener that was to settle a promise. `event`: the one that it waits for, if its source code says so. */
export function missedEventOf(trace: Trace, { creator, createdNs, source }: PendingPromise, event: string): LateListener | undefined {
  return byTask(trace)
    .get(creator)
    ?.find((each) => {
      if (each.timeNs < createdNs) return false;
      if (event !== '' && eventOf(trace, each) !== '') return eventOf(trace, each) === event;
      const lines = trace.sources.line[each.source] - trace.sources.line[source];
      const isInSameStep = lastWaitEndedBy(trace, creator, each.timeNs) === lastWaitEndedBy(trace, creator, createdNs);
      return each.missed > 0 && each.isDirect && isInSameStep && (source === 0 || (lines >= 0 && lines <= maxLines));
    });
}

/** The wait of the listening task in which the first event was emitted; −1 if there is none. */
export function waitDuring(trace: Trace, { task, firstNs, timeNs, missed }: LateListener): WaitIndex {
  const { startNs, endNs, source } = trace.waits;
  const covers = (wait: WaitIndex): boolean =>
    source[wait] !== 0 && startNs.at(wait) <= firstNs && endNs.at(wait) > firstNs && endNs.at(wait) <= timeNs;
  return missed === 0 ? -1 : (waitsOf(trace, task).find(covers) ?? -1);
}

export function describeEmission(trace: Trace, listener: LateListener): Finding['related'] {
  const during = trace.waits.source[waitDuring(trace, listener)] ?? 0;
  return relatedAt(trace, during, translatableText('The event was emitted during this await')).concat(
    relatedAt(trace, listener.emitSource === during ? 0 : listener.emitSource, translatableText('The event was emitted here')),
  );
}
