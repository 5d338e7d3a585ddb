// The stack of running tasks: finding a task must not depend on how deep the stack is.

import { describe, expect, it } from 'vitest';
import { TaskRows } from '../../../src/replay/rows/taskRows.ts';
import { type StackFrame, TaskStack } from '../../../src/replay/taskStack.ts';

const frameOf = (task: number): StackFrame => ({ task, slice: 0, event: 0, forAwaitSite: -1, lastAwaited: 0, awaitCandidates: [] });

const tasks = new TaskRows();
tasks.reserve(1 << 17);

describe('TaskStack', () => {
  it('finds tasks after their rows were replaced', () => {
    const stack = new TaskStack(tasks);
    for (const task of [500, 900]) stack.push(frameOf(task));
    stack.replaceRows({ task: (row) => row / 100, promise: (row) => row });
    expect([5, 9, 500, 900].map((task) => stack.find(task))).toEqual([0, 1, -1, -1]);
  });

  it('does not find a task that has left the stack', () => {
    const stack = new TaskStack(tasks);
    stack.push(frameOf(1));
    stack.pop();
    stack.push(frameOf(2));
    expect([1, 2].map((task) => stack.find(task))).toEqual([-1, 0]);
  });
});
