// Finds out what had to wait while a callback blocked the event loop.

import { maxGapAfterStallNs } from '../../model/contract/stallGap.ts';
import type { ReplayedSpan } from '../thread/replayedSpan.ts';
import type { Resource } from '../thread/resourceState.ts';

const maxGapNs = ({ startNs, endNs }: ReplayedSpan): number => maxGapAfterStallNs(endNs - startNs);

/**
 * In a worker, a stall counts only if something else had to wait, because workers are meant to compute and then answer. In the main thread,
 * every stall counts.
 */
export class Stalls {
  readonly #spans: ReplayedSpan[];
  /** The last stall, until it is known what it delayed. */
  #open: { readonly stall: ReplayedSpan; readonly by: Resource | null; readonly isAdded: boolean } | null = null;
  /** The resource whose callback ran last. */
  #last: Resource | null = null;

  /** @param spans - the list to add stalls to */
  constructor(spans: ReplayedSpan[]) {
    this.#spans = spans;
  }

  /** `timeNs`: when the event loop continued. */
  add(stall: ReplayedSpan, timeNs: number, isWorker: boolean): void {
    const by = this.#last;
    if (!isWorker) this.#spans.push(stall);
    this.#open = { stall, by, isAdded: !isWorker };
    if (by?.server?.isOpen === true && by.server.hasClients) this.#delay(by.server);
    else if (timeNs - stall.endNs > maxGapNs(stall)) this.#open = null;
  }

  /** Called before each callback that starts on an empty stack. `idleNs`: time since the last record. */
  beforeCallback(resource: Resource, idleNs: number): void {
    this.#last = resource;
    if (this.#open === null) return;
    const { stall, by } = this.#open;
    if (idleNs > maxGapNs(stall)) this.#open = null;
    else if (resource !== by && resource.createdNs < stall.startNs && resource.site !== 0) this.#delay(resource);
  }

  #delay({ task }: Resource): void {
    const { stall, isAdded } = this.#open!;
    stall.delayed = task;
    if (!isAdded) this.#spans.push(stall);
    this.#open = null;
  }
}
