// A link between a task and the test or request that it was started for. No record connects the two, so each link has its basis.

import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { spansByThread } from '../time/spansByThread.ts';

/**
 * - `certain`: the task was created right after the start, and the thread records everything that could have come between
 * - `presumed`: its time fits, and no recorded work contradicts
 * - `possible`: its time fits, but other work came between, or could fit as well
 */
type Basis = 'certain' | 'presumed' | 'possible';

export interface ActivityLink {
  readonly task: TaskIndex;
  /** −1 if there is none, or if an async function has called the task. */
  readonly span: SpanIndex;
  readonly basis: Basis;
  /** If only a first part of the task belongs to the activity: the end of that part. */
  readonly untilNs?: Nanoseconds;
}

/** By thread, in the order of their starts. */
export const activitiesOf: ReturnType<typeof spansByThread> = spansByThread('test', 'request');
