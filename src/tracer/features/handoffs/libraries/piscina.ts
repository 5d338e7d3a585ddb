// Piscina. The id of a task is the number that its pool gives it, together with the process and the file of its function.

import { basename } from 'node:path';
import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { nameOfFunction } from '../handling.ts';
import type { Item } from '../items.ts';
import type { Library } from '../library.ts';
import type { Sent } from '../sent.ts';

interface Task {
  readonly taskId: number;
  readonly filename: string;
  /** Of the export. */
  readonly name: string;
}

const sends = new SafeWeakMap<Task, Sent | undefined>();

export const piscina: Library = {
  name: 'Piscina',
  kind: 'poolTask',
  hasOwnMessages: true,
  packages: { piscina: ['4.9', '6'] },
  points: [
    {
      file: /\/dist\/index\.js$/,
      inside: /runTask/,
      call: /(?:\w+\.)?TaskInfo/,
      start: (handoffs) => ({ fulfilled: (task: Task) => sends.set(task, handoffs.send({ ...itemOf(task), name: exportOf(task) })) }),
    },
    {
      file: /\/dist\/task_queue\/index\.js$/,
      inside: /done/,
      values: 'this, err',
      start: (_, [task, error]: [Task, unknown]) => (error == null ? sends.get(task)?.settle() : sends.get(task)?.fail(error)),
    },
    {
      file: /\/dist\/worker\.js$/,
      call: /handler/,
      isAwaited: true,
      values: 'message, handler',
      start(handoffs, [task, handler]: [Task, unknown]) {
        const ownName = nameOfFunction(handler).replace(/^(?:default|exports)$/, '');
        return handoffs.handle({ items: [{ ...itemOf(task), attempt: 1 }], title: ownName || exportOf(task) || undefined, handler });
      },
    },
  ],
};

function itemOf({ taskId, filename }: Task): Item {
  return { channel: basename(filename), id: [process.pid, filename, taskId] };
}

function exportOf({ name }: Task): string {
  return name === 'default' ? '' : name;
}
