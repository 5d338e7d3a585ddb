// Recognizes the calls of async functions that were over the budget of values.

import type { TaskIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { ValueLog } from './valueLog.ts';

const keyOf = ({ file, line, column }: SourceLocation): string => `${line}:${column} ${file}`;

/** By the place of a function. */
const missedStartsOf = oncePerTrace((log: ValueLog) => {
  const starts = new Map<string, ValueIndex>();
  for (const [position, { role, isAsync }] of log.recorded.spots.entries()) {
    if (role !== 'enter' || !isAsync) continue;
    const row = log.rowsOfSpot(position).find((each) => log.shapeOf(each) === 'missed');
    if (row !== undefined) starts.set(keyOf(log.locationOf(row)), row);
  }
  return starts;
});

export function hasMissedCalls(log: ValueLog): boolean {
  return missedStartsOf(log).size > 0;
}

/** If the task is such a call: a row `missed` of the start of its function. Otherwise −1. O(values) once per trace. */
export function missedStartOf(log: ValueLog, task: TaskIndex): ValueIndex {
  if (task < 0 || log.frameOfTask(task) >= 0) return -1;
  const place = sourceLocation(log.trace, log.trace.tasks.source[task]);
  return place === null ? -1 : (missedStartsOf(log).get(keyOf(place)) ?? -1);
}
