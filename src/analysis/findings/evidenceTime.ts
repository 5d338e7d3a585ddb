// The time range and the thread of a row that a finding refers to.

import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { ownRunLengthOf } from '../stopDelay.ts';
import type { Evidence, Finding } from './finding.ts';

/** Start and end. The end is NaN if the row had not ended. */
export function timeOfEvidence({ tasks, waits, events, spans }: Trace, { kind, index }: Evidence): readonly [Nanoseconds, Nanoseconds] {
  switch (kind) {
    case 'task':
      return [tasks.createdNs.at(index), tasks.settledNs.at(index)];
    case 'wait':
      return [waits.startNs.at(index), waits.endNs.at(index)];
    case 'event':
      return [events.timeNs.at(index), events.timeNs.at(index)];
    case 'span':
      return [spans.startNs.at(index), spans.endNs.at(index)];
  }
}

export function threadOfEvidence(trace: Trace, { kind, index }: Evidence): ThreadIndex {
  if (kind === 'event') return threadOfEvent(trace, index);
  return kind === 'span' ? trace.spans.thread[index] : trace.tasks.thread[kind === 'wait' ? trace.waits.task[index] : index];
}

/** For a headline: how long the run of a finding took. */
export function runLengthOfFinding(trace: Trace, { evidence }: Finding): { readonly ns: Nanoseconds } {
  return { ns: ownRunLengthOf(trace, threadOfEvidence(trace, evidence[0])) };
}
