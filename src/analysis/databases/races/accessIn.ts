// Chooses the line of an access, among those of its callers.

import { entryOf } from '../../../model/entryOf.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Access } from '../../findings/finding.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { accessOfCommand } from '../describeCommands.ts';
import type { CalledAccess, Caller } from './callers.ts';
import { unitsOf } from './units.ts';

/** The fault is in the call that joins the read and the write, and not in a helper that only sends a statement. */
export function accessIn(trace: Trace, { command, callers }: CalledAccess, call: TaskIndex): Access {
  const [sender] = callers;
  const own = accessOfCommand(trace, command, { task: sender.task, wait: sender.isWaiting ? sender.wait : -1 });
  const caller = callers.find(({ task, isWaiting }) => task === call && isWaiting);
  return { ...own, location: (caller && sourceLocation(trace, trace.waits.source[caller.wait])) ?? own.location };
}

/** The caller whose line says most about an access. A helper such as `query`, and a wrapper of all routes, wait for many statements. */
export function mostSpecificCall(trace: Trace, { callers }: CalledAccess): TaskIndex {
  const countOf = ({ wait }: Caller): number => shapesBySite(trace).get(trace.waits.source[wait])?.size ?? Infinity;
  const waiting = callers.filter(({ isWaiting }) => isWaiting).sort((a, b) => countOf(a) - countOf(b));
  return (waiting[0] ?? callers[0]).task;
}

const shapesBySite = oncePerTrace((trace) => {
  const shapes = new Map<SourceIndex, Set<string>>();
  for (const { callers, content } of unitsOf(trace).accesses)
    for (const { wait, isWaiting } of callers) {
      const source = isWaiting ? trace.waits.source[wait] : 0;
      if (source !== 0) entryOf(shapes, source, () => new Set()).add(content.shape);
    }
  return shapes;
});
