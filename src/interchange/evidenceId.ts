// The ids of the rows that prove a finding, as in the NDJSON export.

import type { Evidence } from '../analysis/findings/finding.ts';
import { sequenceOfEvent, threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';

/** The id of a task, wait or event. For a span, the id of the task that ran, if it is known. */
export function evidenceId(trace: Trace, { kind, index }: Evidence): string {
  switch (kind) {
    case 'task':
      return `t${index}`;
    case 'wait':
      return `w${index}`;
    case 'event':
      return `l${trace.threads[threadOfEvent(trace, index)].lane}:${sequenceOfEvent(trace, index)}`;
    case 'span':
      return trace.spans.task[index] < 0 ? `s${index}` : `t${trace.spans.task[index]}`;
  }
}
