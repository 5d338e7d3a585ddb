// Records the async resources of Node.js. Long because it is the only file that uses node:async_hooks.

import {
  type AsyncHook,
  AsyncLocalStorage,
  AsyncResource,
  createHook,
  executionAsyncId,
  executionAsyncResource,
  triggerAsyncId,
} from 'node:async_hooks';
import { ranSinceReading } from '../base/clock.ts';
import { guarded, type Part } from '../base/guard.ts';
import { apply, getOwnPropertyDescriptor, getPrototypeOf, isProxy } from '../base/intrinsics.ts';
import { util } from '../base/nodeUtil.ts';
import { dataProperty, getSymbolProperty, isReferenced } from '../base/properties.ts';
import { failedCalls } from '../base/stackOverflow.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { BusyTurns } from './busyTurns.ts';
import { OwnResources } from './ownResources.ts';
import { createTickWaiter, keepTickShape, PendingTicks } from './pendingTicks.ts';
import { withoutPromiseTracking } from './promiseHooks.ts';
import { type ResourceFollower, type ResourceInit, ResourceTypeTable } from './resourceTypeTable.ts';
import type { StallDetector } from './stallDetector.ts';

const { types } = util;

export type BeforeCallback = (timeNs: number) => void;

export type EarlierResource = (asyncId: number, resource: object) => void;

/** Minimum interval between two checks of the recording policy. A busy server starts a callback every few microseconds. */
const checkIntervalNs = 100_000;

export class RecordedResources {
  readonly #recorder: Recorder;
  readonly #stallDetector: StallDetector;
  readonly #turns: BusyTurns | undefined;
  readonly #types: ResourceTypeTable;
  /** Pending ticks whose creation was recorded. */
  readonly #ticks = new PendingTicks();
  /** Whether the ticks that follow a callback get no records, and count as part of it. Its record then ends with {@link endJoined}. */
  joinsTicks = false;
  readonly #joinedTicks = new PendingTicks();
  #runningJoinedTick = 0;
  /** The callback that has returned while its record is still open; 0 if there is none. */
  #returnedId = 0;
  readonly own: OwnResources = new OwnResources();
  /** Is called at the end of each callback, and before each one for the sake of the promise reactions that have run in between. */
  betweenCallbacks: (() => void) | undefined;
  /** Is called before each callback that the event loop starts, while the clock still has the end of the previous one. */
  beforeTurn: (() => void) | undefined;
  follower: ResourceFollower | undefined;
  /** Async id of the newest resource that the tracer did not create itself. */
  lastAsyncId = 0;
  /** How many callbacks the event loop has started while the hook was enabled. */
  callbacks = 0;
  /** While this is false, no listener is called, and {@link lastAsyncId} does not change. */
  isEnabled = false;
  readonly #hook = this.#createHook();
  /** Increases when the hook is disabled, and when it is enabled again. */
  interruptions = 0;
  /** Resources with a lower async id were created before the hook was last enabled. 0 if it has missed none. */
  #firstSeenId = 0;
  /** The earlier resources that {@link #onEarlier} was called with since then. */
  readonly #earlierIds = new Set<number>();
  #onEarlier: EarlierResource = () => {};
  readonly #watched = new Map<number, BeforeCallback>();
  #tickWatcher: { readonly trigger: number; readonly before: (tick: object) => void } | undefined;
  private depth = 0;
  /** When the recording policy was last checked. */
  #checkedAt = Number.NEGATIVE_INFINITY;
  readonly #includesPromises = getSymbolProperty(this.#hook, 'kNoPromiseHook') !== true;

  constructor(recorder: Recorder, stallDetector: StallDetector, turns?: BusyTurns) {
    this.#turns = turns;
    this.#recorder = recorder;
    this.#stallDetector = stallDetector;
    this.#types = new ResourceTypeTable(recorder);
  }

  /**
   * Starts to record resources and their callbacks. O(1).
   * @param hasProgramHooks - whether the program may have hooks, such as that of `AsyncLocalStorage`, which must keep tracking promises
   */
  enable(hasProgramHooks: boolean): void {
    if (this.isEnabled) return;
    this.isEnabled = true;
    if (this.interruptions > 0) {
      this.interruptions++;
      this.#firstSeenId = Number.POSITIVE_INFINITY;
    }
    enableHook(this.#hook, this.#includesPromises && !hasProgramHooks);
  }

  /** Undoes {@link enable}, and ends the record of the running callback. If the program starts without the hook, call this first. */
  disable(): void {
    this.joinsTicks = false;
    this.endJoined();
    if (this.depth > 0) this.#after(executionAsyncId());
    this.#turns?.endTurn(this.isEnabled ? this.#recorder.clock.time : 0);
    apply(disable, this.#hook, []);
    this.isEnabled = false;
    this.interruptions++;
    this.depth = 0;
    this.#ticks.clear();
    this.#earlierIds.clear();
  }

  #createHook(): AsyncHook {
    const callbacks = {
      trackPromises: false,
      // An exception in a hook, such as a stack overflow, would end the program.
      init: (asyncId: number, type: string, trigger: number, resource: object) => {
        try {
          this.#init(asyncId, type, trigger, resource);
        } catch (error) {
          failedCalls.count++;
          failedCalls.lastError = error;
        }
      },
      before: (asyncId: number) => {
        try {
          this.#before(asyncId);
        } catch (error) {
          failedCalls.count++;
          failedCalls.lastError = error;
        }
      },
      after: (asyncId: number) => {
        try {
          this.#after(asyncId);
        } catch (error) {
          failedCalls.count++;
          failedCalls.lastError = error;
        }
      },
    };
    return createHook(callbacks);
  }

  current(): object {
    return executionAsyncResource();
  }

  /** If the program starts without the hook, another one waits for its first tick: see `keepTickShape`. */
  awaitFirstTick(hasProgramHooks: boolean): void {
    const callbacks = { trackPromises: false, init: createTickWaiter(() => apply(disable, hook, [])) };
    const hook: AsyncHook = createHook(callbacks);
    enableHook(hook, this.#includesPromises && !hasProgramHooks);
  }

  /** Must be called before {@link enable}. */
  onInit(part: Part, types: readonly string[], listener: ResourceInit): void {
    for (const type of types) this.#types.listen(part, type, listener);
  }

  /** Calls `listener` at the first callback of each resource of Node.js that may have been in use while the hook was disabled. */
  onEarlier(listener: EarlierResource): void {
    this.#onEarlier = listener;
  }

  /** Calls `before` at the start of every callback of this resource, with the time of the `asyncBefore` record, until {@link unwatch}. */
  watch(asyncId: number, before: BeforeCallback): void {
    this.#watched.set(asyncId, before);
  }

  /** Calls `before` at the start of each tick that the running callback queues. */
  watchOwnTicks(before: (tick: object) => void): void {
    this.#tickWatcher = { trigger: executionAsyncId(), before };
  }

  unwatch(asyncId: number): void {
    this.#watched.delete(asyncId);
  }

  #init(asyncId: number, type: string, trigger: number, resource: object): void {
    if (asyncId < this.#firstSeenId) this.#firstSeenId = asyncId;
    if (type === 'PROMISE') {
      this.lastAsyncId = asyncId;
      return;
    }
    const recorder = this.#recorder;
    if (this.own.claim(asyncId, type, resource, recorder.isSuppressed)) return;
    this.lastAsyncId = asyncId;
    if (this.joinsTicks && type === 'TickObject' && this.depth > 0 && this.#joinedTicks.add(asyncId)) return;
    const { nameId, listeners } = this.#types.get(type === 'Timeout' && isInternalTimeout(resource) ? 'InternalTimeout' : type);
    const { clock, creationSite } = recorder;
    clock.read();
    recorder.beginCreation().at(clock).asyncInitNow(asyncId, nameId, trigger);
    if (type === 'TickObject') {
      this.#ticks.add(asyncId);
      keepTickShape(resource);
    }
    this.follower?.init(resource, type, creationSite, asyncId, trigger);
    listeners?.publish(asyncId, type, resource, trigger, creationSite);
  }

  #isHidden(asyncId: number): boolean {
    return this.own.has(asyncId) || (this.#includesPromises && types.isPromise(executionAsyncResource()));
  }

  #before(asyncId: number): void {
    if (this.#isHidden(asyncId)) return;
    if (this.#joinedTicks.take(asyncId)) {
      this.#runningJoinedTick = asyncId;
      return;
    }
    // The event loop calls no `AsyncResource` itself, so that runs in a tick or a reaction.
    if (this.#returnedId !== 0 && !(executionAsyncResource() instanceof AsyncResource)) this.endJoined();
    const recorder = this.#recorder;
    const clock = recorder.clock;
    const lastActive = clock.time;
    this.betweenCallbacks?.();
    const isKnownTick = this.#ticks.take(asyncId);
    if (this.beforeTurn !== undefined && !isKnownTick && this.depth === 0) this.beforeTurn();
    // A known tick was queued before the last callback ended, so the event loop has not waited in between.
    if (isKnownTick) clock.now(ranSinceReading.microtasks);
    else clock.read();
    clock.ran = ranSinceReading.program;
    if (this.depth++ === 0) this.#startTurn(lastActive, isKnownTick);
    recorder.begin().at(clock).asyncBeforeNow(asyncId);
    // Only now, so that the file shows which callback has ended the wait.
    recorder.resumeBuffering();
    this.follower?.before(executionAsyncResource());
    if (this.depth === 1) recorder.beforeCode?.(true);
    if (this.#tickWatcher !== undefined && this.depth === 1) {
      if (!isKnownTick) this.#tickWatcher = undefined;
      else if (this.#tickWatcher.trigger === triggerAsyncId()) this.#tickWatcher.before(executionAsyncResource());
    }
    if (isKnownTick) return;
    if (this.depth === 1) this.#turns?.onStarted(executionAsyncResource());
    const { time } = clock;
    if (asyncId < this.#firstSeenId && !this.#earlierIds.has(asyncId)) this.#meetEarlier(asyncId);
    if (this.#watched.size !== 0) this.#watched.get(asyncId)?.(time);
  }

  #startTurn(lastActive: number, isKnownTick: boolean): void {
    const recorder = this.#recorder;
    const { time } = recorder.clock;
    this.callbacks++;
    if (!isKnownTick) this.#turns?.onCallback(lastActive);
    this.#stallDetector.startTurn(lastActive, time);
    recorder.requestFlush();
    if (time - this.#checkedAt < checkIntervalNs) return;
    this.#checkedAt = time;
    recorder.startTurn(time);
    // Read again, because these calls sometimes take 0.1 ms.
    if (!isKnownTick) recorder.clock.read();
  }

  #meetEarlier(asyncId: number): void {
    this.#earlierIds.add(asyncId);
    const resource = executionAsyncResource();
    // Reading a property of the program's own resource could run its code.
    if (!(resource instanceof AsyncResource)) this.#onEarlier(asyncId, resource);
  }

  #after(asyncId: number): void {
    if (this.#isHidden(asyncId)) return;
    const { clock } = this.#recorder;
    if (asyncId === this.#runningJoinedTick) return void clock.read();
    this.betweenCallbacks?.();
    this.follower?.after();
    clock.read();
    if (this.joinsTicks && this.depth === 1) this.#returnedId = asyncId;
    else this.#recordEnd(asyncId);
  }

  /** To be called when the ticks and reactions after a callback are over, before the clock is read again. */
  endJoined(): void {
    if (this.#returnedId === 0 || this.depth !== 1) return;
    this.#recordEnd(this.#returnedId);
    this.#returnedId = 0;
  }

  #recordEnd(asyncId: number): void {
    const { clock } = this.#recorder;
    this.#recorder.begin().at(clock).asyncAfterNow(asyncId);
    if (this.depth > 0 && --this.depth === 0) clock.ran = ranSinceReading.microtasks;
  }
}

/** It is unreferenced from the start. So is one of `node:timers/promises` with `ref: false`, whose callback has no name. */
function isInternalTimeout(timer: object): boolean {
  if (isReferenced(timer)) return false;
  // A cleared timer that is refreshed has no callback.
  const callback = dataProperty(timer, '_onTimeout');
  return typeof callback !== 'function' || isProxy(callback) || getOwnPropertyDescriptor(callback, 'name')?.value !== '';
}

/**
 * A hook that calls `listener` before each callback that Node.js starts on an empty stack.
 * @returns the function that enables or disables it. `hasProgramHooks`: see {@link RecordedResources.enable}
 */
export function createCallbackHook(listener: () => void): (isEnabled: boolean, hasProgramHooks: boolean) => void {
  let depth = 0;
  const callbacks = {
    trackPromises: false,
    before: () => void (depth++ === 0 && guarded('callbacks', listener)),
    after: () => void (depth > 0 && depth--),
  };
  const hook = createHook(callbacks);
  return (isEnabled, hasProgramHooks) => {
    depth = 0;
    if (isEnabled) enableHook(hook, !hasProgramHooks);
    else apply(disable, hook, []);
  };
}

// Captured at startup, because the tracer patches them later to find the program's own hooks.
const { enable, disable } = createHook({});

function enableHook(hook: AsyncHook, ignoresPromises: boolean): void {
  if (ignoresPromises) withoutPromiseTracking(() => apply(enable, hook, []));
  else apply(enable, hook, []);
}

// Captured at startup, because the program may replace them.
const { enterWith, getStore } = AsyncLocalStorage.prototype;

export const currentAsyncId: () => number = executionAsyncId;

export interface Context<Value = number> {
  enter(id: Value): void;
  read(): Value | undefined;
}

/** A value that follows the async context. Undefined if Node.js would enable hooks for it: only that kind of storage has `_enable`. */
export function createContext<Value = number>(): Context<Value> | undefined {
  if ('_enable' in AsyncLocalStorage.prototype) return undefined;
  const storage = new AsyncLocalStorage<Value>();
  return { enter: enterWith.bind(storage), read: getStore.bind(storage) };
}

/** Whether the running callback was scheduled for one caller: it is that of a timer, an immediate, a promise or an `AsyncResource`. */
export function isInOwnContext(): boolean {
  const resource = executionAsyncResource();
  return resource instanceof AsyncResource || types.isPromise(resource) || '_idleNext' in resource;
}

/** The current store of an `AsyncLocalStorage`; null for any other value. */
export function storeOf(storage: unknown): unknown {
  const isPlain = typeof storage === 'object' && storage !== null && !types.isProxy(storage);
  return isPlain && getPrototypeOf(storage) === AsyncLocalStorage.prototype ? apply(getStore, storage, []) : null;
}
