// Records the requests, grants and releases of `navigator.locks`.
//
// The diagnostics channels `locks.request.*` are not used. Node.js 24.5 lacks them, their messages don't say which request they belong to,
// and `end` can follow the next grant.

import { contentKey } from '../../model/contentKey.ts';
import { guarded } from '../base/guard.ts';
import { apply, getPrototypeOf } from '../base/intrinsics.ts';
import { workerThreads } from '../base/nodeModules.ts';
import { util } from '../base/nodeUtil.ts';
import { intercept, type Method } from '../base/patch.ts';
import { dataProperty, isObject } from '../base/properties.ts';
import { Share } from '../resources/stackBudget.ts';
import type { Feature, Tracer } from './feature.ts';

const name = 'Web Locks';
const { then } = Promise.prototype;

interface Call {
  readonly request: number;
  site: number;
  /** 0 until the call has returned. A free lock is granted before that. */
  promise: number;
}

export const webLocks: Feature = {
  name,
  level: 'full',
  start(tracer) {
    const { recorder, stacks, promises } = tracer;
    const manager = dataProperty(workerThreads, 'locks');
    if (!isObject(manager)) return;
    const share = new Share('huge');
    let requests = 0;
    intercept(getPrototypeOf(manager), 'request', (original, self, args) => {
      const at = args[2] === undefined ? 1 : 2;
      if (typeof args[at] !== 'function' || !recorder.hasFullDetail) return apply(original, self, args);
      const call: Call = { request: ++requests, site: 0, promise: 0 };
      guarded(name, () => {
        const has = (option: string): boolean => Boolean(dataProperty(args[1], option));
        const key = isObject(args[0]) ? '' : contentKey(String(args[0]));
        const mayGiveUp = has('signal') || has('ifAvailable');
        call.site = stacks.siteOf(stacks.capture(share)?.[0], 'locks.request()');
        recorder.observe('webLockRequested', call.site, { request: call.request, key, steals: has('steal'), mayGiveUp });
        args[at] = withRecords(args[at] as Method, call, tracer);
      });
      const result = apply(original, self, args);
      guarded(name, () => {
        call.promise = promises.idOf(result);
        recorder.observe('webLockQueued', 0, call);
      });
      return result;
    });
  },
};

function withRecords(callback: Method, call: Call, tracer: Tracer): unknown {
  return (lock: { readonly name: string; readonly mode: string } | null): unknown => {
    if (lock === null) return callback(lock);
    guarded(name, () => {
      tracer.recorder.observe('webLockGranted', call.site, {
        ...call,
        key: contentKey(lock.name),
        isShared: lock.mode === 'shared',
        event: 0,
      });
    });
    let result: unknown;
    try {
      result = callback(lock);
      return result;
    } finally {
      guarded(name, recordReturn, result, call, tracer);
    }
  };
}

/** The tracer's reaction runs just before the one with which Node.js releases the lock, so the record precedes the next grant. */
function recordReturn(result: unknown, { request, site, promise: queued }: Call, { recorder, promises }: Tracer): void {
  const promise = promises.idOf(result);
  const release = (): void => guarded(name, () => recorder.observe('webLockReleased', site, { request, promise, event: 0 }));
  if (util.types.isPromise(result)) recorder.withoutRecording(() => apply(then, result, [release, release]));
  else release();
  recorder.observe('webLockReturned', site, { request, promise, wasQueued: queued !== 0 });
  recorder.requestFlush();
}
