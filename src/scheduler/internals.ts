// Loads the internals of Node.js that the scheduler depends on, with their types, and checks them against privateParts.ts.

import { entryOf } from '../model/entryOf.ts';
import { checkShape } from '../tracer/base/checkShape.ts';
import { followFileJobs } from '../tracer/base/fileJobs.ts';
import { findLoaders } from '../tracer/base/findLoaders.ts';
import { schedulerBindings, schedulerModules, schedulerObjects } from '../tracer/base/privateParts.ts';
import { orExit, watchOwnErrors } from './ownFailures.ts';

export type Method = (this: never, ...args: never[]) => unknown;
export type Methods = Record<string, unknown>;

interface TimerList {
  /** In the milliseconds of `getLibuvNow`. */
  readonly expiry: number;
  /** The first timer, or the list itself if it is empty. */
  readonly _idlePrev: object;
}

export interface Internals {
  readonly binding: (name: keyof typeof schedulerBindings) => Methods;
  readonly module: (name: keyof typeof schedulerModules) => Methods;
  readonly timers: {
    readonly timerListQueue: { peek(): TimerList | undefined };
    readonly immediateQueue: { readonly head: object | null };
    readonly immediateInfoFields: Readonly<Record<'kCount' | 'kRefCount' | 'kHasOutstanding', number>>;
    /** Moves a timer into the list of those with this duration. */
    insert(timer: object, ms: number, startMs: number): void;
    getTimerCallbacks(runTicks: () => void): { processImmediate(): void; processTimers(now: number): number };
  };
  readonly timersBinding: {
    readonly immediateInfo: Uint32Array;
    /** The first element counts the timers that keep the thread running. */
    readonly timeoutInfo: Int32Array;
    getLibuvNow(): number;
    scheduleTimer(ms: number): void;
    toggleTimerRef(isOn: boolean): void;
    toggleImmediateRef(isOn: boolean): void;
    /** `onTimer` returns when it is due again, as a negative number if it doesn't keep the thread running. */
    setupTimers(afterPoll: () => void, onTimer: (now: number) => number): void;
  };
  readonly asyncWrap: {
    readonly async_hook_fields: Uint32Array;
    readonly async_id_fields: Float64Array;
    readonly constants: Readonly<Record<'kStackLength' | 'kTriggerAsyncId', number>>;
    setCallbackTrampoline(
      trampoline: (this: object, asyncId: number, resource: object, callback: Method, ...args: unknown[]) => unknown,
    ): void;
  };
  readonly hooks: {
    emitBefore(asyncId: number, triggerId: number, resource: object): void;
    emitAfter(asyncId: number): void;
    readonly symbols: { readonly destroy_symbol: symbol };
  };
  /** The state of all instances of `AsyncLocalStorage`. */
  readonly context: { current(): unknown; exchange(context: unknown): unknown };
  readonly streams: { readonly streamBaseState: Int32Array } & Readonly<
    Record<'kReadBytesOrError' | 'kArrayBufferOffset' | 'kBytesWritten' | 'kLastWriteWasAsync', number>
  >;
  readonly symbols: { readonly handle_onclose: symbol; readonly owner_symbol: symbol };
  readonly errors: { readonly overrideStackTrace: WeakMap<object, (error: object, frames: NodeJS.CallSite[]) => unknown> };
  /** Reads the state of a promise without waiting for it. */
  readonly stateOf: (promise: object) => 'pending' | 'fulfilled' | 'rejected';
  /** Runs the pending ticks and microtasks. */
  readonly runTicks: () => void;
}

interface TaskQueues {
  /** Registers the same callbacks of Node.js at each call. */
  setupTaskQueue(): { runNextTicks(): void };
}

const promiseStates = ['pending', 'fulfilled', 'rejected'] as const;

/** The guard of the network takes these from `process.binding`, and would not notice that a function is missing. */
const guardedBindings = ['tcp_wrap', 'udp_wrap', 'cares_wrap', 'uv'] as const;

/** A part that is missing or has another shape ends the thread, now or when it is first asked for. */
export function loadInternals(): Internals {
  checkObject('process', process);
  checkObject('Module', process.getBuiltinModule('node:module'));
  checkObject('Socket', process.getBuiltinModule('node:net').Socket);
  const loaders = findLoaders();
  const binding = withCheck<keyof typeof schedulerBindings>(loaders.binding, schedulerBindings, 'binding');
  const module = withCheck<keyof typeof schedulerModules>(loaders.module, schedulerModules, 'module');
  for (const name of guardedBindings) binding(name);
  followFileJobs('the file system', binding('fs'));
  watchOwnErrors(binding('errors'), module('internal/errors'));
  return {
    binding,
    module,
    timers: module('internal/timers'),
    timersBinding: binding('timers'),
    asyncWrap: binding('async_wrap'),
    hooks: module('internal/async_hooks'),
    context: module('internal/async_context_frame'),
    streams: binding('stream_wrap'),
    symbols: binding('symbols'),
    errors: module('internal/errors'),
    stateOf: (promise: object) => promiseStates[(binding('util').getPromiseDetails as (promise: object) => [number])(promise)[0]],
    // `process._tickCallback` is the same function, but warns or throws under `--pending-deprecation`.
    runTicks: (module('internal/process/task_queues') as unknown as TaskQueues).setupTaskQueue().runNextTicks,
  } as unknown as Internals;
}

const checkedObjects = new Set<string>();

/** Checks the first object of each kind, and ends the thread if it has another shape. */
export function checkObject(name: keyof typeof schedulerObjects, object: object): void {
  if (checkedObjects.has(name)) return;
  checkedObjects.add(name);
  orExit(() => checkShape(name, object, schedulerObjects[name]));
}

function withCheck<Name extends string>(load: (name: Name) => Methods, members: Record<Name, string>, kind: string): typeof load {
  const loaded = new Map<Name, Methods>();
  const loadChecked = (name: Name): Methods => {
    const part = load(name);
    checkShape(`${kind} ${name}`, part, members[name]);
    return part;
  };
  return (name) => entryOf(loaded, name, () => orExit(() => loadChecked(name)));
}
