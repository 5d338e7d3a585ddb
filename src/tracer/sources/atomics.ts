// Records Atomics.wait, waitAsync and notify: when a thread sleeps on shared memory, and what wakes it.
//
// The exchanges with which a thread takes a lock are followed by sources/lockCells.ts.

import { codeOf, type WakeResult, wakeResults } from '../../model/vocabulary.ts';
import { guarded } from '../base/guard.ts';
import { util } from '../base/nodeUtil.ts';
import { intercept } from '../base/patch.ts';
import { getterOf } from '../base/properties.ts';
import { Topic } from '../base/topic.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { SharedBuffers } from './sharedBuffers.ts';

const { types } = util;
/** A shorter sleep can't be mistaken for a deadlock. */
const longTimeoutMs = 1000;

/** Captured at startup, because the program may replace it. */
const load = Atomics.load as (array: Int32Array | BigInt64Array, index: number) => number | bigint;

/** A wait without a timeout starts. `promise`: that of `waitAsync`, or 0. */
export const cellAwaited: Topic<[buffer: number, offset: number, promise: number]> = new Topic();

export interface AtomicsDependencies {
  readonly recorder: Recorder;
  readonly buffers: SharedBuffers;
  /** The id of a promise; 0 if it has none. */
  idOf(promise: unknown): number;
  /** Whether this thread is a worker, which can be terminated at any time. */
  readonly isWorker: boolean;
}

export function observeAtomics(dependencies: AtomicsDependencies): void {
  installWait(dependencies);
  installNotify(dependencies);
  installWaitAsync(dependencies);
}

/** Buffered records are written before the thread sleeps, because it may be terminated in that state, like the workers of a pool. */
function installWait({ recorder, buffers }: AtomicsDependencies): void {
  const recordSleep = (args: readonly unknown[]): boolean => {
    const location = findSharedLocation(args[0], args[1], buffers);
    if (location === undefined || !willSleep(location, args[2], args[3])) return false;
    const timeoutMs = (args[3] as number | undefined) ?? maxTimeoutMs;
    if (timeoutMs >= longTimeoutMs && timeoutMs < maxTimeoutMs) recorder.observe('timedSleep', 0, {});
    if (timeoutMs >= maxTimeoutMs) cellAwaited.publish(location.buffer, location.offset, 0);
    recorder.beginCreation().sleep(recorder.now(), location.buffer, location.offset);
    return true;
  };
  const recordWaking = (result: WakeResult): void => {
    recorder.begin().awake(recorder.now(), codeOf(wakeResults, result));
    recorder.resumeBuffering();
  };
  intercept(Atomics, 'wait', (target, self, args) => {
    if (recorder.isSuppressed) return Reflect.apply(target, self, args);
    let sleeps = false;
    guarded('shared memory', () => {
      sleeps = recordSleep(args);
      recorder.creationSite = 0;
      if (sleeps) recorder.suspendBuffering();
      else recorder.flush();
    });
    const result: unknown = Reflect.apply(target, self, args);
    if (sleeps) guarded('shared memory', () => recordWaking(result as WakeResult));
    return result;
  });
}

/**
 * Whether `Atomics.wait` will put the thread to sleep. If another thread changes the value after this check, the recorded
 * sleep ends immediately with `not-equal`.
 */
function willSleep({ array, index }: SharedLocation, value: unknown, timeout: unknown): boolean {
  if (timeout !== undefined && (typeof timeout !== 'number' || timeout <= 0)) return false;
  if (types.isBigInt64Array(array)) return typeof value === 'bigint' && load(array, index) === BigInt.asIntN(64, value);
  return typeof value === 'number' && load(array, index) === (value | 0);
}

/**
 * A call that wakes no thread is not recorded. In a worker the record is written immediately, because the worker may be
 * terminated, and then the waker would be missing from the trace.
 */
function installNotify({ recorder, buffers, isWorker }: AtomicsDependencies): void {
  const recordNotify = (time: number, args: readonly unknown[], woken: number): void => {
    const location = findSharedLocation(args[0], args[1], buffers);
    if (location === undefined) return;
    const duration = Math.ceil(recorder.now() - time);
    recorder.beginCreation().notify(time, duration, location.buffer, location.offset, woken);
    if (isWorker) recorder.flush();
  };
  let hasNotifiedInVain = false;
  intercept(Atomics, 'notify', (target, self, args) => {
    const time = recorder.now();
    const woken: unknown = Reflect.apply(target, self, args);
    guarded('shared memory', () => {
      if (typeof woken === 'number' && woken > 0) recordNotify(time, args, woken);
      if (woken === 0 && !hasNotifiedInVain) recorder.observe('vainNotify', 0, {});
      hasNotifiedInVain ||= woken === 0;
      recorder.creationSite = 0;
    });
    return woken;
  });
}

function installWaitAsync({ recorder, buffers, idOf }: AtomicsDependencies): void {
  const recordWait = (time: number, args: readonly unknown[], promise: unknown): void => {
    const location = findSharedLocation(args[0], args[1], buffers);
    if (location === undefined) return;
    const timeout = args[3];
    const limit = typeof timeout === 'number' && timeout < maxTimeoutMs ? Math.round(timeout * 1e6) : -1;
    recorder.begin().waitAsync(time, idOf(promise), location.buffer, location.offset, limit);
    if (limit < 0) cellAwaited.publish(location.buffer, location.offset, idOf(promise));
  };
  intercept(Atomics, 'waitAsync' as keyof typeof Atomics, (target, self, args) => {
    const time = recorder.now();
    const result: unknown = Reflect.apply(target, self, args);
    const { async: isWaiting, value } = result as { readonly async: boolean; readonly value: unknown };
    guarded('shared memory', () => {
      if (isWaiting) recordWait(time, args, value);
      recorder.creationSite = 0;
    });
    return result;
  });
}

/** About a day. A longer timeout is recorded as no timeout. */
const maxTimeoutMs = 1e8;

type WaitableArray = Int32Array | BigInt64Array;

const prototype = Object.getPrototypeOf(Int8Array.prototype) as object;
const bufferOf = getterOf<unknown>(prototype, 'buffer');
const byteOffsetOf = getterOf<number>(prototype, 'byteOffset');
const lengthOf = getterOf<number>(prototype, 'length');

export interface SharedLocation {
  readonly array: WaitableArray;
  readonly index: number;
  /** The buffer's id in this segment. */
  readonly buffer: number;
  /** The offset in the buffer, in bytes. */
  readonly offset: number;
}

/**
 * Determines the location in shared memory that a call of Atomics refers to, without running code of the program.
 * The location that `Atomics.wait(array, index, …)` refers to. Undefined if the memory is not shared, or if `index` is not a
 * number or string.
 */
export function findSharedLocation(array: unknown, index: unknown, buffers: SharedBuffers): SharedLocation | undefined {
  if (!types.isInt32Array(array) && !types.isBigInt64Array(array)) return undefined;
  const at = typeof index === 'string' ? Number(index) : (index ?? 0);
  if (typeof at !== 'number') return undefined;
  const wholeIndex = Math.trunc(at) || 0;
  if (wholeIndex < 0 || wholeIndex >= Reflect.apply(lengthOf, array, [])) return undefined;
  const buffer: unknown = Reflect.apply(bufferOf, array, []);
  if (!types.isSharedArrayBuffer(buffer)) return undefined;
  const width = types.isInt32Array(array) ? 4 : 8;
  return { array, index: wholeIndex, buffer: buffers.idOf(buffer), offset: Reflect.apply(byteOffsetOf, array, []) + wholeIndex * width };
}
