// Describes the package tinypool.
// The id of a task is the number that its pool gives it, together with the process of the pool and the file of its function.

import { basename } from 'node:path';
import { innermostPackageOf } from '../../../../model/packageName.ts';
import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { nameOfFunction } from '../handling.ts';
import type { Item } from '../items.ts';
import type { Library, Point } from '../library.ts';
import type { Sent } from '../sent.ts';

interface Task {
  readonly taskId: number;
  readonly filename: string;
  /** Of the export. */
  readonly name: string;
}

const inRunTask = { file: /\/dist\/index\.js$/, inside: /runTask/ };
const sends = new SafeWeakMap<Task, Sent | undefined>();

export const tinypool: Library = {
  name: 'tinypool',
  kind: 'poolTask',
  hasOwnMessages: true,
  packages: { tinypool: ['1.0', '3'] },
  points: [
    {
      ...inRunTask,
      call: /TaskInfo/,
      start: (handoffs) => ({
        fulfilled: (task: Task) =>
          runsTests(task) || sends.set(task, handoffs.send({ ...itemOf(task, process.pid), name: exportOf(task) })),
      }),
    },
    { ...inRunTask, call: /resolve/, values: 'taskInfo', start: (_, [task]: [Task]) => sends.get(task)?.settle() },
    { ...inRunTask, call: /reject/, values: 'taskInfo', start: (_, [task]: [Task], [error]: [unknown]) => sends.get(task)?.fail(error) },
    {
      // The pool refuses a task with these errors.
      ...inRunTask,
      call: /AbortError|Errors\.(?:NoTaskQueueAvailable|TaskQueueAtLimit)/,
      values: 'taskInfo',
      start: (_, [task]: [Task]) => ({ fulfilled: (error: unknown) => sends.get(task)?.fail(error) }),
    },
    handlerIn(/\/dist\/entry\/worker\.js$/, 'pid'),
    handlerIn(/\/dist\/entry\/process\.js$/, 'ppid'),
  ],
};

/** `poolProcess`: the property of `process` that has the pid of the pool. */
function handlerIn(file: RegExp, poolProcess: 'pid' | 'ppid'): Point {
  return {
    file,
    call: /handler/,
    isAwaited: true,
    values: 'message, handler',
    start(handoffs, [task, handler]: [Task, unknown]) {
      if (runsTests(task)) return undefined;
      const ownName = nameOfFunction(handler).replace(/^(?:default|exports)$/, '');
      const items = [{ ...itemOf(task, process[poolProcess]), attempt: 1 }];
      return handoffs.handle({ items, title: ownName || exportOf(task) || undefined, handler });
    },
  };
}

/** Up to version 3, Vitest runs each test file as a task. Its tests are the activities. */
function runsTests({ filename }: Task): boolean {
  return innermostPackageOf(filename) === 'vitest';
}

function itemOf({ taskId, filename }: Task, pid: number): Item {
  return { channel: basename(filename), id: [pid, filename, taskId] };
}

function exportOf({ name }: Task): string {
  return name === 'default' ? '' : name;
}
