// A send that has its record, and whose id or result is still to come.

import type { ResponseListener } from '../../../model/schedule/retries.ts';
import { nameError } from '../../base/describeError.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { CallObserver, Id, Item } from './items.ts';
import type { Keys } from './keys.ts';

export class Sent {
  readonly #recorder: Recorder;
  readonly #keys: Keys;
  readonly #channel: Item;
  readonly #send: number;
  readonly #onAdded: ResponseListener | undefined;
  #isSettled = false;
  #isDuplicate = false;

  constructor(recorder: Recorder, keys: Keys, { channel, scope }: Item, send: number, onAdded?: ResponseListener) {
    this.#onAdded = onAdded;
    this.#recorder = recorder;
    this.#keys = keys;
    this.#channel = { channel, scope };
    this.#send = send;
  }

  /** It has got an id, or a further one, but has no result yet. */
  identify(id: Id | undefined): void {
    if (id !== undefined) this.#record(id, '', true);
  }

  /** Only the first call of this method or of {@link fail} counts. */
  settle(id?: Id, failure = ''): void {
    if (this.#isSettled) return;
    this.#isSettled = true;
    this.#record(id, failure, false);
    if (failure === '') this.#onAdded?.('job');
  }

  /** Before {@link settle}: the queue has presumably kept an earlier job instead. */
  markDuplicate(): void {
    this.#isDuplicate = true;
  }

  /** Its queue had this many items with it. */
  settleAt(queueLength: number): void {
    this.#record(undefined, '', false, queueLength);
  }

  fail(error: unknown): void {
    const code = dataProperty(error, 'code');
    this.settle(undefined, typeof code === 'string' && /^[A-Z\d_]{1,40}$/.test(code) ? code : nameError(error) || 'Error');
  }

  /** The running callback works for this send, whichever code has scheduled it. */
  resume(): void {
    if (this.#recorder.hasFullDetail) this.#recorder.observe('handoffWritten', 0, { send: this.#send });
  }

  #record(id: Id | undefined, failure: string, isPending: boolean, queueLength = 0): void {
    const idKey = this.#keys.of(this.#channel, id);
    this.#recorder.observe('handoffSettled', 0, {
      send: this.#send,
      idKey,
      failure,
      queueLength,
      isPending,
      isDuplicate: this.#isDuplicate,
    });
  }
}

/** Settles the sends of one call with its result. */
export function settleWith<Result>(
  sends: readonly (Sent | undefined)[],
  idOf: (result: Result, at: number) => Id | undefined,
): CallObserver {
  return {
    fulfilled: (result: Result) => sends.forEach((sent, at) => void sent?.settle(idOf(result, at))),
    rejected: (error) => sends.forEach((sent) => void sent?.fail(error)),
  };
}
