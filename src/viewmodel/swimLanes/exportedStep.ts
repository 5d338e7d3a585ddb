// A step as `steps --json` prints it. Its ids are those of the NDJSON export.

import { outputOf, type Step } from '../../analysis/steps/findSteps.ts';
import type { Queue } from '../../analysis/steps/queues.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { taskName } from '../labels.ts';

interface ExportedStep {
  readonly task: string;
  readonly name: string;
  readonly thread: string;
  readonly source: SourceLocation | null;
  readonly queue: Queue;
  readonly output: readonly string[];
}

export function exportedStep(index: TraceIndex, step: Step): ExportedStep {
  const { task, thread, location, queue } = step;
  return {
    task: `t${task}`,
    name: taskName(index, task),
    thread: `l${index.trace.threads[thread].lane}`,
    source: location,
    queue,
    output: outputOf(step),
  };
}
