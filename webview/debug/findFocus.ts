// Finds the stack frame that the debugger shows in the trace: its task, and the call stack around it.

import type { DebugFocus } from '../../src/protocol/debugMessages.ts';
import type { AsyncFrame, Selection, TimelineSource } from '../../src/protocol/timelineSource.ts';

export interface FocusedTask {
  /** A slice if the thread has stopped after its task. */
  readonly task: Selection;
  readonly title: string;
  readonly callers: readonly AsyncFrame[];
  /** The current slice or wait of the frame's task, whose details show its causes. */
  readonly selection: Selection;
}

/** Returns null if the stop is not in the trace yet. */
export async function findFocus(source: TimelineSource, { position, asyncFrame }: DebugFocus): Promise<FocusedTask | null> {
  // Without an id, a task is found by the record of the stop, which is the thread's last one.
  const [stopped, task] = await Promise.all([source.findTask({ ...position, taskId: 0 }), source.findTask(position)]);
  if (stopped === null || task === null) return null;
  const [{ title }, callers] = await Promise.all([source.detail(task), source.asyncStack(task)]);
  const selection = await source.latestStep((asyncFrame && findCaller(callers, asyncFrame)?.select) ?? task);
  return { task, title, callers, selection };
}

/** V8 reports the line of the call and the trace that of the `await`. If they differ, the function's name decides. */
function findCaller(callers: readonly AsyncFrame[], { name, location }: NonNullable<DebugFocus['asyncFrame']>): AsyncFrame | undefined {
  const inFile = callers.filter(({ source }) => source?.file === location.file);
  return (
    inFile.find(({ source }) => source?.line === location.line) ??
    inFile.find((caller) => caller.name.split('.').at(-1) === name.split('.').at(-1))
  );
}
