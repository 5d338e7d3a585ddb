// Chooses the line of an access, among those of its callers.

import { entryOf } from '../../../model/entryOf.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Access } from '../../findings/finding.ts';
import { returnsOf } from '../../observations.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { accessOfCommand } from '../describeCommands.ts';
import type { CalledAccess, Caller } from './callers.ts';
import { unitsOf } from './units.ts';

/** The fault is in the call that joins the read and the write, and not in a helper that only sends a statement. */
export function accessIn(trace: Trace, { command, callers }: CalledAccess, call: TaskIndex): Access {
  const [sender] = callers;
  const own = accessOfCommand(trace, command, { task: sender.task, wait: sender.isWaiting ? sender.wait : -1 });
  return { ...own, location: sourceLocation(trace, sourceInCall(trace, callers, call)) ?? own.location };
}

/** The `await` of a call for a statement, or the `return` with which it has handed on the helper that sends it; 0 if there is neither. */
export function sourceInCall(trace: Trace, callers: readonly Caller[], call: TaskIndex): SourceIndex {
  const depth = callers.findIndex(({ task }) => task === call);
  if (depth < 0) return 0;
  if (callers[depth].isWaiting) return trace.waits.source[callers[depth].wait];
  const returned = returnsOf(trace).get(call);
  const hasReturnedHelper = depth > 0 && returned !== undefined && returned.first > 0 && callers[depth].wait >= 0;
  return hasReturnedHelper ? returned.source : 0;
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
