// Names the call of a task by its inputs, in a trace with values.

import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { criticalPath } from '../path/criticalPath.ts';
import type { StepList } from '../path/stepList.ts';
import { callLabel } from '../values/callLabels.ts';
import { valueLogOf } from '../values/valueLog.ts';

/** A call stands for a sum of times only if it has nearly all of it. */
export const minShareOfCall = 0.9;

/** `weather('Lima')`. Null unless the task is a call with recorded inputs. */
export function callWithInputs(trace: Trace, task: TaskIndex): string | null {
  const log = valueLogOf(trace);
  const frame = log?.frameOfTask(task) ?? -1;
  return log === null || frame < 0 || log.parametersOf(frame).length === 0 ? null : callLabel(log, frame);
}

/** Adds inputs to the function that `text` names, if one call of it has spent the time of the critical path at this line. `path`: if known. */
export function withInputsOnPath(trace: Trace, text: string, line: SourceLocation | null, path?: StepList): string {
  if (trace.values === undefined || line === null) return text;
  const times = new Map<TaskIndex, number>();
  let totalNs = 0;
  for (const { location, row, chain, startNs, endNs } of path ?? criticalPath(trace)) {
    if (location?.file !== line.file || location.line !== line.line) continue;
    const wait = chain?.wait ?? (row?.kind === 'wait' ? row.index : -1);
    const task = row?.kind === 'slice' ? trace.slices.task[row.index] : (trace.waits.task[wait] ?? -1);
    times.set(task, (times.get(task) ?? 0) + endNs - startNs);
    totalNs += endNs - startNs;
  }
  const [task = -1] = [...times].find(([, ns]) => ns >= totalNs * minShareOfCall) ?? [];
  const call = callWithInputs(trace, task);
  if (call === null) return text;
  const at = ` ${text} `.lastIndexOf(` ${trace.strings[trace.tasks.name[task]]} `);
  return at < 0 ? text : text.slice(0, at) + call + text.slice(at + trace.strings[trace.tasks.name[task]].length);
}
