// Finds the SharedArrayBuffers in a value that is about to be cloned, without running code of the program.

import { util } from '../patching/nodeUtil.ts';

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

type Getter = (this: unknown) => unknown;
const bufferOfArray = getter(Object.getPrototypeOf(Int8Array.prototype) as object, 'buffer');
const bufferOfDataView = getter(DataView.prototype, 'buffer');

function getter(owner: object, name: string): Getter {
  return Object.getOwnPropertyDescriptor(owner, name)!.get as Getter;
}

/** Returns each buffer once, in breadth-first order, which is the same for a value and its clone. O(objects), up to `maxVisited`. */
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
    if (this.#queued.size === maxVisited) this.isComplete = false;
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
    else if (types.isMap(item)) this.#enqueueAll(mapEntries(item));
    else if (types.isSet(item)) this.#enqueueAll(setValues(item));
    else if (!types.isAnyArrayBuffer(item) && !types.isDate(item) && !types.isRegExp(item)) this.#enqueueProperties(item);
  }

  #enqueueAll(values: readonly unknown[]): void {
    for (let index = 0; index < values.length && this.isComplete; index++) this.enqueue(values[index]);
  }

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

// Captured at startup, because the program may replace them.
const forEachOfMap = Map.prototype.forEach;
const forEachOfSet = Set.prototype.forEach;

function mapEntries(map: ReadonlyMap<unknown, unknown>): readonly unknown[] {
  const entries: unknown[] = [];
  Reflect.apply(forEachOfMap, map, [(value: unknown, key: unknown) => void entries.push(key, value)]);
  return entries;
}

function setValues(set: ReadonlySet<unknown>): readonly unknown[] {
  const values: unknown[] = [];
  Reflect.apply(forEachOfSet, set, [(value: unknown) => void values.push(value)]);
  return values;
}
