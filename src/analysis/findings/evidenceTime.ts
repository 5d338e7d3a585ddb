// The time range of a row that a finding refers to.

import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Evidence } from './finding.ts';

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
