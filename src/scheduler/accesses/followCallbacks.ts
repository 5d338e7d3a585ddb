// Follows promises and callbacks, which can run code without probes, such as the `resolve` of `setTimeout(resolve)`.
//
// When one runs, the values that were handed over at its creation are handed over again. watchAccesses.ts defines the terms of this folder.

import { createHook, executionAsyncResource } from 'node:async_hooks';
import type { Footprints } from './footprints.ts';
import type { Heap } from './heap.ts';
import type { Joins } from './joins.ts';
import type { ValueAccesses } from './valueAccesses.ts';

/** What is known about one run. */
export interface RunParts {
  readonly footprints: Footprints;
  readonly heap: Heap;
  readonly joins: Joins;
  readonly values: ValueAccesses;
}

export function followCallbacks(current: () => RunParts, onSharedBuffer: () => void): void {
  const setUpWith = new WeakMap<object, readonly unknown[]>();
  const parents = new WeakMap<object, object>();
  const timers = new WeakSet<object>();
  const start = (handed: readonly unknown[]): void => {
    const { heap, values } = current();
    values.startJob(handed);
    for (const each of handed) heap.handOver(each);
  };

  process.getBuiltinModule('node:v8').promiseHooks.createHook({
    init(promise: object, parent: object | undefined) {
      const { footprints, joins, values } = current();
      if (parent !== undefined) parents.set(promise, parent);
      if (values.line === undefined) return;
      footprints.addOwner(promise);
      setUpWith.set(promise, values.handed);
      joins.notePromise(promise, parent, values.runningCall);
      values.newPromise = parent === undefined ? promise : null;
      if (parent !== undefined) footprints.access(parent, undefined, true);
    },
    settled(promise: object) {
      const { footprints, heap, joins, values } = current();
      heap.hide(promise, joins.noteSettled(promise) ?? values.handed);
      footprints.access(promise, undefined, true);
      values.trace.noteProgress(footprints.birthOf(promise));
    },
    before(promise: object) {
      const { heap, joins } = current();
      const parent = parents.get(promise);
      if (joins.startJob(promise, parent)) return start([]);
      // The only job of a promise without a parent calls `then` of what it was resolved with.
      if (parent === undefined) return start(heap.contentsOf(promise));
      start([...new Set([...(setUpWith.get(promise) ?? []), ...heap.contentsOf(parent)])]);
    },
  });

  const hook = {
    trackPromises: false,
    init(_id: number, type: string, _trigger: number, resource: object): void {
      const { footprints, heap, joins, values } = current();
      if (type === 'PROMISE' || values.line === undefined) return;
      setUpWith.set(resource, values.handed);
      joins.noteFollower(resource);
      const isTimer = type === 'Timeout' || type === 'Immediate';
      if (!isTimer && type !== 'TickObject' && values.handed.some(ArrayBuffer.isView)) onSharedBuffer();
      if (!isTimer) return;
      timers.add(resource);
      footprints.addOwner(resource);
      heap.hide(resource, []);
    },
    before(): void {
      const { footprints, joins } = current();
      const resource = executionAsyncResource();
      if (resource instanceof Promise) return;
      joins.startJob(resource);
      start(setUpWith.get(resource) ?? []);
      if (!timers.has(resource)) return;
      footprints.access(resource, undefined, true, false);
      footprints.accessWorld('timers', false);
    },
  };
  createHook(hook).enable();
}
