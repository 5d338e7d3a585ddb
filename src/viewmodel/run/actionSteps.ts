// Stores the steps of a run's story as columns, because they stay in memory, and a run can have almost a million.

import { PagedColumn } from '../../model/columns/pagedColumn.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Action, StoryItem } from '../../protocol/runStory.ts';
import type { ActionStep } from './steps.ts';

const itemKinds: readonly StoryItem['kind'][] = ['slice', 'wait', 'event', 'lane'];

/** In order of time. */
export class ActionSteps implements Iterable<ActionStep> {
  readonly #fromNs = new PagedColumn(Float64Array);
  readonly #toNs = new PagedColumn(Float64Array);
  readonly #cpuWaitNs = new PagedColumn(Float64Array);
  readonly #blockedNs = new PagedColumn(Float64Array);
  readonly #offCpuNs = new PagedColumn(Float64Array);
  /** Index into {@link #actions}. */
  readonly #action = new PagedColumn(Int32Array);
  readonly #hue = new PagedColumn(Uint16Array);
  readonly #itemKind = new PagedColumn(Int8Array);
  readonly #itemIndex = new PagedColumn(Int32Array);
  /** −1 if there is none. */
  readonly #waiter = new PagedColumn(Int32Array);
  /** The steps with `presumesTimer`. */
  readonly #presuming = new Set<number>();
  readonly #actions: Action[] = [];
  readonly #indexOfAction = new Map<Action, number>();

  get length(): number {
    return this.#fromNs.length;
  }

  /** The last step with `presumesTimer`. */
  get lastPresuming(): ActionStep | undefined {
    const index = [...this.#presuming].at(-1);
    return index === undefined ? undefined : this.at(index);
  }

  push({ fromNs, toNs, cpuWaitNs = 0, blockedNs = 0, offCpuNs = 0, action, hue, select, waiter = -1, presumesTimer }: ActionStep): void {
    this.#fromNs.push(fromNs);
    this.#toNs.push(toNs);
    this.#cpuWaitNs.push(cpuWaitNs);
    this.#blockedNs.push(blockedNs);
    this.#offCpuNs.push(offCpuNs);
    this.#action.push(entryOf(this.#indexOfAction, action, () => this.#actions.push(action) - 1));
    this.#hue.push(hue);
    this.#itemKind.push(itemKinds.indexOf(select.kind));
    this.#itemIndex.push(select.index);
    this.#waiter.push(waiter);
    if (presumesTimer) this.#presuming.add(this.length - 1);
  }

  /** `index`: of an existing step. */
  at(index: number): ActionStep {
    const waiter = this.#waiter.at(index);
    return {
      fromNs: this.#fromNs.at(index),
      toNs: this.#toNs.at(index),
      cpuWaitNs: this.#cpuWaitNs.at(index),
      blockedNs: this.#blockedNs.at(index),
      offCpuNs: this.#offCpuNs.at(index),
      action: this.#actions[this.#action.at(index)],
      hue: this.#hue.at(index),
      select: { kind: itemKinds[this.#itemKind.at(index)], index: this.#itemIndex.at(index) },
      waiter: waiter < 0 ? undefined : waiter,
      presumesTimer: this.#presuming.has(index),
    };
  }

  *[Symbol.iterator](): Generator<ActionStep> {
    for (let index = 0; index < this.length; index++) yield this.at(index);
  }
}
