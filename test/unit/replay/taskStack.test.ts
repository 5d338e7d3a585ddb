// The stack of running tasks: finding a task must not depend on how deep the stack is.

import { describe, expect, it } from 'vitest';
import { TaskRows } from '../../../src/replay/rows/taskRows.ts';
import { type StackFrame, TaskStack } from '../../../src/replay/thread/taskStack.ts';

const frameOf = (task: number): StackFrame => ({ task, slice: 0, event: 0, forAwaitSite: -1, lastAwaited: 0, awaitCandidates: [] });

const tasks = new TaskRows();
tasks.reserve(1 << 17);

describe('TaskStack', () => {
  it('does not find a task that has left the stack', () => {
    const stack = new TaskStack(tasks);
    stack.push(frameOf(1));
    stack.pop();
    stack.push(frameOf(2));
    expect([1, 2].map((task) => stack.find(task))).toEqual([-1, 0]);
  });
});
