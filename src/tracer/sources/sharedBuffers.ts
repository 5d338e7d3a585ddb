// Assigns ids to the SharedArrayBuffers of this thread, and records the messages that transfer them to other threads.
//
// A buffer that this thread created has a unique key. A buffer received from another thread has none, because the tracer
// doesn't write to the program's memory to mark it. Replay identifies it by its size and the messages that transferred it.

import type * as workerThreads from 'node:worker_threads';
import { guarded } from '../base/guard.ts';
import { apply } from '../base/intrinsics.ts';
import { util } from '../base/nodeUtil.ts';
import { observeNew } from '../base/patch.ts';
import { getterOf } from '../base/properties.ts';
import { hasRoom } from '../base/refusals.ts';
import type { Recorder } from '../recording/recorder.ts';
import { topicOf } from './topics.ts';

// Captured at startup. SharedArrayBuffer can be missing (`--enable-sharedarraybuffer-per-context`): the rest of the tracer must still work.
export const maxByteLength = Object.getOwnPropertyDescriptor(globalThis.SharedArrayBuffer?.prototype ?? {}, 'maxByteLength')?.get as (
  this: object,
) => number;

/** The integers that the tracers of all threads of a process share. features/memory/ uses all but the first. */
export const processCells = { hasMemory: 0, tickets: 16, versions: 32, count: 288 } as const;

/** The id that represents buffers that were possibly not found. */
const unknownBuffers = 0;
const { types } = util;

interface SharedBuffersFound {
  readonly buffers: readonly SharedArrayBuffer[];
  /** False if a part of the value could not be searched, so that there may be more buffers. */
  readonly isComplete: boolean;
}

/**
 * The maximum number of objects to search in a value. The search must not take longer than sending the message, and shared
 * memory is usually near the top of a message.
 */
const maxVisited = 200;

const [forEachOfMap, forEachOfSet] = [Map.prototype.forEach, Set.prototype.forEach];
const bufferOfArray = getterOf(Object.getPrototypeOf(Int8Array.prototype) as object, 'buffer');
const bufferOfDataView = getterOf(DataView.prototype, 'buffer');

export class SharedBuffers {
  readonly #recorder: Recorder;
  readonly #threadId: number;
  readonly #ids = new WeakMap<object, number>();
  readonly #ownBuffers = new WeakSet<object>();
  readonly cells: Int32Array;
  #keyCount = 0;
  #idCount = 0;

  /** @param flag - shared by all threads of the process, and set when one of them creates a SharedArrayBuffer; by default a new one */
  constructor(recorder: Recorder, threadId: number, flag: SharedArrayBuffer = new SharedArrayBuffer(4 * processCells.count)) {
    this.#recorder = recorder;
    this.#threadId = threadId;
    this.cells = new Int32Array(flag);
  }

  get flag(): SharedArrayBuffer {
    return this.cells.buffer as SharedArrayBuffer;
  }

  /** Whether any thread has created shared memory. If not, messages are not searched. */
  get #hasSharedMemory(): boolean {
    return this.cells[processCells.hasMemory] !== 0;
  }

  /** Starts to observe the creation of buffers. */
  watch(): void {
    observeNew<SharedArrayBuffer>('shared memory', globalThis, 'SharedArrayBuffer', (buffer) => {
      this.#ownBuffers.add(buffer);
      this.cells[processCells.hasMemory] = 1;
      topicOf('sharedBufferCreated').publish(buffer);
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
    guarded('shared memory', () => {
      const ids = this.#idsWithin(value);
      if (ids.length > 0) this.#recorder.begin(ids.length * 4).sharedInMessage(ids);
    });
  }

  /** To be called with the `workerData` of a new worker. */
  startingWorker(threadId: number, value: unknown): void {
    if (!this.#hasSharedMemory) return;
    guarded('shared memory', () => {
      const ids = this.#idsWithin(value);
      if (ids.length > 0) this.#recorder.begin(ids.length * 4).workerDataSent(threadId, ids);
    });
  }

  /** To be called in a worker. Records the buffers in its `workerData`. */
  started({ workerData }: typeof workerThreads): void {
    guarded('shared memory', () => {
      const ids = this.#idsWithin(workerData as unknown);
      if (ids.some((id) => id !== unknownBuffers)) this.#recorder.begin(ids.length * 4).workerDataReceived(ids);
    });
  }

  #idsWithin(value: unknown): readonly number[] {
    const { buffers, isComplete } = findSharedBuffers(value);
    for (let at = 0; at < buffers.length; at++) topicOf('sharedBufferPassed').publish(buffers[at]!);
    const ids = buffers.map((buffer) => this.idOf(buffer));
    return isComplete ? ids : [...ids, unknownBuffers];
  }
}

/**
 * Finds the SharedArrayBuffers in a value that is about to be cloned, without running code of the program. Returns each buffer once, in
 * breadth-first order, which is the same for a value and its clone. O(objects), up to `maxVisited`.
 */
export function findSharedBuffers(value: unknown): SharedBuffersFound {
  const walk = new Walk();
  walk.enqueue(value);
  walk.run();
  return walk;
}

class Walk implements SharedBuffersFound {
  readonly buffers: SharedArrayBuffer[] = [];
  isComplete = true;
  readonly #queued = new Set<object>();
  readonly #queue: object[] = [];

  enqueue(value: unknown): void {
    if (typeof value !== 'object' || value === null || this.#queued.has(value)) return;
    if (!hasRoom(this.#queued, maxVisited, 'details')) this.isComplete = false;
    else {
      this.#queued.add(value);
      this.#queue.push(value);
    }
  }

  /** Visits objects in breadth-first order. `#queue` grows during the loop. */
  run(): void {
    for (let index = 0; index < this.#queue.length; index++) this.#visit(this.#queue[index]!);
  }

  #visit(item: object): void {
    if (types.isProxy(item)) this.isComplete = false;
    else if (types.isSharedArrayBuffer(item)) this.buffers.push(item);
    else if (types.isTypedArray(item)) this.enqueue(Reflect.apply(bufferOfArray, item, []));
    else if (types.isDataView(item)) this.enqueue(Reflect.apply(bufferOfDataView, item, []));
    else if (types.isMap(item)) apply(forEachOfMap, item, [this.#enqueueEntry]);
    else if (types.isSet(item)) apply(forEachOfSet, item, [this.#enqueueEntry]);
    else if (!types.isAnyArrayBuffer(item) && !types.isDate(item) && !types.isRegExp(item)) this.#enqueueProperties(item);
  }

  readonly #enqueueEntry = (value: unknown, key: unknown): void => {
    if (this.isComplete) this.enqueue(key);
    if (this.isComplete) this.enqueue(value);
  };

  #enqueueProperties(item: object): void {
    const isList = Array.isArray(item);
    // Long arrays usually contain numbers or strings.
    if (isList && item.length > maxVisited) {
      this.isComplete = false;
      return;
    }
    const names = Object.keys(item);
    for (let index = 0; index < names.length; index++) {
      if (!this.isComplete) return;
      const property = Object.getOwnPropertyDescriptor(item, names[index]!);
      if (property === undefined || property.get !== undefined) this.isComplete = false;
      else this.enqueue(property.value);
    }
  }
}
