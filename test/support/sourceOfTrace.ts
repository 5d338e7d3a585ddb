// A timeline source for a trace in memory.

import type { Trace } from '../../src/model/trace/trace.ts';
import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import { createTimelineSource } from '../../src/viewmodel/createTimelineSource.ts';
import { OpenTrace } from '../../src/viewmodel/openTrace.ts';

export function sourceOfTrace(trace: Trace, damage: string | null = null): TimelineSource {
  const open = new OpenTrace(trace, { numbering: '', isPartial: false, damage });
  return createTimelineSource(() => open);
}
