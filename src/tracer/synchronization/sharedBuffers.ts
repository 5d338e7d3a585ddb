// Assigns ids to the SharedArrayBuffers of this thread, and records the messages that transfer them to other threads.
//
// A buffer that this thread created has a unique key. A buffer received from another thread has none, because the tracer
// doesn't write to the program's memory to mark it. Replay identifies it by its size and the messages that transferred it.

import type * as workerThreads from 'node:worker_threads';
import { patchClass } from '../messages/patchClass.ts';
import { guarded, type RegisterPatch } from '../patching/patchMethod.ts';
import type { Recorder } from '../recorder.ts';
import { findSharedBuffers } from './findSharedBuffers.ts';

// Captured at startup. SharedArrayBuffer can be missing (`--enable-sharedarraybuffer-per-context`): the rest of the tracer must still work.
const maxByteLength = Object.getOwnPropertyDescriptor(globalThis.SharedArrayBuffer?.prototype ?? {}, 'maxByteLength')?.get as (
  this: object,
) => number;

/** The id that represents buffers that were possibly not found. */
const unknownBuffers = 0;

export class SharedBuffers {
  readonly #recorder: Recorder;
  readonly #threadId: number;
  readonly #ids = new WeakMap<object, number>();
  readonly #ownBuffers = new WeakSet<object>();
  readonly #flag: Int32Array;
  #keyCount = 0;
  #idCount = 0;

  /** @param flag - shared by all threads of the process, and set when one of them creates a SharedArrayBuffer; by default a new one */
  constructor(recorder: Recorder, threadId: number, flag: SharedArrayBuffer = new SharedArrayBuffer(4)) {
    this.#recorder = recorder;
    this.#threadId = threadId;
    this.#flag = new Int32Array(flag);
  }

  get flag(): SharedArrayBuffer {
    return this.#flag.buffer as SharedArrayBuffer;
  }

  /** Whether any thread has created shared memory. If not, messages are not searched. */
  get #hasSharedMemory(): boolean {
    return this.#flag[0] !== 0;
  }

  /** Starts to observe the creation of buffers. */
  watch(registerPatch: RegisterPatch): void {
    patchClass<SharedArrayBuffer>([globalThis], 'SharedArrayBuffer', registerPatch, (buffer) => {
      this.#ownBuffers.add(buffer);
      this.#flag[0] = 1;
    });
  }

  /** Returns the buffer's id in this segment. Records a definition if it has none yet. */
  idOf(buffer: SharedArrayBuffer): number {
    const known = this.#ids.get(buffer);
    if (known !== undefined) return known;
    const key = this.#ownBuffers.has(buffer) ? `${this.#threadId}.${++this.#keyCount}` : '';
    this.#recorder.begin(key.length).shared(Reflect.apply(maxByteLength, buffer, []), key);
    this.#ids.set(buffer, ++this.#idCount);
    return this.#idCount;
  }

  /** To be called with the value of a message just before its `send` record is written. */
  sending(value: unknown): void {
    if (!this.#hasSharedMemory || typeof value !== 'object' || value === null) return;
    guarded(() => {
      const ids = this.#idsWithin(value);
      if (ids.length > 0) this.#recorder.begin(ids.length * 4).sharedInMessage(ids);
    });
  }

  /** To be called with the `workerData` of a new worker. */
  startingWorker(threadId: number, value: unknown): void {
    if (!this.#hasSharedMemory) return;
    guarded(() => {
      const ids = this.#idsWithin(value);
      if (ids.length > 0) this.#recorder.begin(ids.length * 4).workerDataSent(threadId, ids);
    });
  }

  /** To be called in a worker. Records the buffers in its `workerData`. */
  started({ workerData }: typeof workerThreads): void {
    guarded(() => {
      const ids = this.#idsWithin(workerData as unknown);
      if (ids.some((id) => id !== unknownBuffers)) this.#recorder.begin(ids.length * 4).workerDataReceived(ids);
    });
  }

  #idsWithin(value: unknown): readonly number[] {
    const { buffers, isComplete } = findSharedBuffers(value);
    const ids = buffers.map((buffer) => this.idOf(buffer));
    return isComplete ? ids : [...ids, unknownBuffers];
  }
}
