// The details of a selected item without its vector clock.

import { ownSourceOf } from '../../analysis/causes/ownEnds.ts';
import { eventCode } from '../../model/codes.ts';
import type { EventIndex, SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Detail } from '../../protocol/timelineSource.ts';

export type Description = Omit<Detail, 'lead' | 'vectorClock' | 'plain'>;

export const noHistory: Detail['history'] = { title: '', lines: [] };

/** The given row of the source table; if it is unknown, the location of the task. `task`: −1 if there is none. */
export function sourceOrTask(trace: Trace, source: SourceIndex, task: TaskIndex): SourceLocation | null {
  return sourceLocation(trace, source) ?? (task < 0 ? null : sourceLocation(trace, trace.tasks.source[task]));
}

/** The location of an event; if it is unknown, that of its task, which would mislead for a send. `event`: −1 if there is none. */
export function sourceOfEvent(trace: Trace, event: EventIndex): SourceLocation | null {
  if (trace.events.kind[event] === eventCode.send) return sourceLocation(trace, ownSourceOf(trace, event));
  return event < 0 ? null : sourceOrTask(trace, ownSourceOf(trace, event), trace.events.task[event]);
}

export function fact(name: string, text: string): Detail['facts'][number] {
  return { name, value: [{ text }] };
}
