// The tasks of coroutines that were entered in a gap.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TasksById } from '../../../src/replay/thread/tasksById.ts';

describe('TasksById', () => {
  it('property: finds the same tasks as a Map, in any order of ids', async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.integer({ min: 1, max: 60 })), (ids) => {
        const table = new TasksById();
        for (const [task, id] of ids.entries()) table.add(id, task);
        table.replaceTasks((task) => task + 100);
        const expected = new Map(ids.map((id, task) => [id, task + 100]));
        for (let id = 0; id <= 61; id++) expect(table.get(id)).toBe(expected.get(id));
      }),
    );
  });
});
