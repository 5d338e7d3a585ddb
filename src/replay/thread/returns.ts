// Tells whether a function has handed on a call of a library with its `return`.
//
//     db.query(a);            made before the `return` began       no line
//     return db.query(b);     made while its value was computed    the line of the `return`
//     return Model.find();    made by `then`, after the function   the line of the `return`

import type { Observation } from '../../model/facts/observations.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import type { ThreadTasks } from './threadTasks.ts';

/** A busy server has one for each query, which would take too much memory. */
const maxKept = 3000;

export class Returns {
  readonly #thread: ThreadTasks;
  readonly #byTask = new Map<number, Observation<'thenableReturned'>>();

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
  }

  /** Whether it has used up the record. The first ones also stay in the trace, for the lines of steps. */
  take(record: Observation<'thenableReturned'>): boolean {
    this.#byTask.set(record.task, record);
    return this.#byTask.size > maxKept;
  }

  /** 0 unless the task has returned what it made. `promise`: the row of that, or 0 if it is no promise. */
  sourceOf(task: number, promise: number, madeNs: number): SourceIndex {
    const returned = this.#byTask.get(task);
    if (returned === undefined) return 0;

    const { tasks, slices } = this.#thread;
    const isInValue = returned.first > 0 && returned.first <= promise && promise <= returned.last;
    const isAfterEnd = promise === 0 && madeNs >= slices.endNs[tasks.lastSlice[task]];
    return isInValue || isAfterEnd ? returned.source : 0;
  }
}
