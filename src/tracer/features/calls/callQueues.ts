// Records when many outgoing calls wait for a connection of an agent or pool.

import { SafeWeakRef } from '../../base/intrinsics.ts';
import { refuse } from '../../base/refusals.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { RecentValues } from '../sharedState/recentValues.ts';
import type { ReadSize } from './queueSizes.ts';

interface Queue {
  readonly owner: WeakRef<object>;
  readonly read: ReadSize;
  host: string;
  /** The start of the last call before the queue became long. */
  callNs: number;
  peak: number;
  recordedPeak: number;
}

/** Shorter queues have no records. */
const minLength = 100;
const maxQueues = 16;

export class CallQueues {
  readonly #recorder: Recorder;
  #queues: Queue[] = [];
  readonly #byOwner = new WeakMap<object, Queue>();
  /** By host. A pool is found only after its first calls have started. */
  readonly #lastCallNs = new RecentValues<number>();

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  add(owner: object, host: string, read: ReadSize): void {
    const queue = this.#byOwner.get(owner) ?? { owner: new SafeWeakRef(owner), read, host, callNs: 0, peak: 0, recordedPeak: 0 };
    queue.host = host;
    if (this.#queues.includes(queue)) return;
    queue.callNs = this.#lastCallNs.get(host) ?? 0;
    this.#byOwner.set(owner, queue);
    if (this.#queues.length === maxQueues)
      this.#queues = this.#queues.filter(({ peak }, at) => peak >= minLength || at >= maxQueues / 2 || refuse('details'));
    if (this.#queues.length < maxQueues) this.#queues.push(queue);
    else refuse('objects');
    measure(queue);
  }

  /** `startNs`: 0 if the call has no record. */
  onCall(host: string, startNs: number): void {
    if (startNs !== 0) this.#lastCallNs.set(host, startNs);
    for (let at = 0; at < this.#queues.length; at++) {
      const queue = this.#queues[at]!;
      if (queue.host !== host) continue;
      measure(queue);
      if (queue.peak < minLength) queue.callNs = startNs;
    }
  }

  /** Records each queue that has grown, or has become empty. */
  recordChanges(): void {
    this.#queues.forEach((queue) => {
      const length = measure(queue);
      const { callNs } = queue;
      if (queue.peak < minLength) return;
      if (queue.peak > queue.recordedPeak) this.#recorder.observe('callsQueued', 0, { callNs, count: queue.peak }, true);
      if (length === 0) this.#recorder.observe('callsQueued', 0, { callNs, count: 0 }, true);
      queue.recordedPeak = queue.peak = length === 0 ? 0 : queue.peak;
    });
  }
}

function measure(queue: Queue): number {
  const owner = queue.owner.deref();
  const length = (owner && queue.read(owner)) || 0;
  if (length > queue.peak) queue.peak = length;
  return length;
}
