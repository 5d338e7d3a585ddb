// Replays which tasks of one thread work for which request or test.

import { spanCode, taskCode } from '../../model/codes.ts';
import type { ClaimKind } from '../../model/kinds/claimKinds.ts';
import type { Claim } from '../../model/trace/attribution.ts';
import type { Activities } from './activities.ts';
import type { ThreadTasks } from './threadTasks.ts';

const maxAncestors = 100;

export class Claims {
  readonly #kinds: ClaimKind[] = [];
  readonly #tasks: number[] = [];
  /** Under load, the activity with such an id starts to have records only when it turns out to be slow, or never. */
  readonly #ids: number[] = [];

  /** By task: the id of its last claim. */
  readonly #last = new Map<number, number>();

  get size(): number {
    return this.#ids.length;
  }

  add(kind: ClaimKind, task: number, id: number): void {
    if (task < 0) return;
    this.#kinds.push(kind);
    this.#tasks.push(task);
    this.#ids.push(id);
    this.#last.set(task, id);
  }

  /** Whether the running task was started for a request, job or handler that is still open. */
  isInActivity({ stack, tasks }: ThreadTasks, activities: Activities): boolean {
    for (let task = stack.task, step = 0; task >= 0 && step < maxAncestors; task = tasks.parent[task], step++)
      if (activities.isServingSince(this.#last.get(tasks.parent[task]) ?? 0, tasks.createdNs[task])) return true;
    return false;
  }

  /** The id of the open activity that the running task or its nearest ancestor has started; 0 if there is none. */
  findActivity({ stack, tasks }: ThreadTasks, activities: Activities): number {
    let sinceNs = Number.POSITIVE_INFINITY;
    for (let task = stack.task, step = 0; task >= 0 && step < maxAncestors; task = tasks.parent[task], step++) {
      const span = activities.spanOf(this.#last.get(task) ?? 0);
      // An operation is no longer on the stack of its task when the next one of a batch starts.
      const isOwner = span !== undefined && span.kind !== spanCode.operation && Number.isNaN(span.endNs);
      if (isOwner && span.startNs <= sinceNs) return span.id;
      // A socket may serve others than the activity that has opened it.
      if (tasks.kind[task] === taskCode.io && tasks.createEvent[task] < 0) return 0;
      sinceNs = tasks.createdNs[task];
    }
    return 0;
  }

  /** `spans`: by the ids of their activities. O(claims). */
  assemble(spans: ReadonlyMap<number, number>): readonly Claim[] {
    return this.#ids.flatMap((id, at) => {
      const claim = { kind: this.#kinds[at], task: this.#tasks[at], span: spans.get(id) ?? -1 };
      return claim.span < 0 && claim.kind === 'start' ? [] : [claim];
    });
  }
}
