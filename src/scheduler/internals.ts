// The internals of Node.js that the scheduler depends on, with their types, and a check that all of them exist.

import type { Runtime, Session } from 'node:inspector';
import { followFileJobs } from '../tracer/base/fileJobs.ts';
import { openSession, request } from './inspect.ts';

export type Method = (this: never, ...args: never[]) => unknown;
export type Methods = Record<string, unknown>;

interface TimerList {
  /** In the milliseconds of `getLibuvNow`. */
  readonly expiry: number;
  /** The first timer, or the list itself if it is empty. */
  readonly _idlePrev: object;
}

export interface Internals {
  readonly binding: (name: string) => Methods;
  readonly module: (name: string) => Methods;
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
  /** Runs the pending ticks and microtasks. */
  readonly runTicks: () => void;
}

interface TaskQueues {
  /** Registers the same callbacks of Node.js at each call. */
  setupTaskQueue(): { runNextTicks(): void };
}

type Loaders = Pick<Internals, 'binding' | 'module'>;

/** @throws Error that names what is missing */
export function loadInternals(): Internals {
  const { binding, module } = findLoaders();
  followFileJobs('the file system', binding('fs'));
  const need = <Part>(owner: Methods, name: string, members: readonly (keyof Part & string)[]): Part => {
    const missing = members.find((member) => owner[member] === undefined);
    if (missing !== undefined) throw new Error(`${name} has no ${missing}`);
    return owner as Part;
  };
  const fromBinding = <Part>(name: string, members: readonly (keyof Part & string)[]): Part =>
    need(binding(name), `the binding ${name}`, members);
  const fromModule = <Part>(name: string, members: readonly (keyof Part & string)[]): Part => need(module(name), name, members);
  return {
    binding,
    module,
    timers: fromModule('internal/timers', ['timerListQueue', 'immediateQueue', 'immediateInfoFields', 'insert', 'getTimerCallbacks']),
    timersBinding: fromBinding('timers', [
      'immediateInfo',
      'timeoutInfo',
      'getLibuvNow',
      'scheduleTimer',
      'toggleTimerRef',
      'toggleImmediateRef',
      'setupTimers',
    ]),
    asyncWrap: fromBinding('async_wrap', ['async_hook_fields', 'async_id_fields', 'constants', 'setCallbackTrampoline']),
    hooks: fromModule('internal/async_hooks', ['emitBefore', 'emitAfter', 'symbols']),
    context: fromModule('internal/async_context_frame', ['current', 'exchange']),
    streams: fromBinding('stream_wrap', [
      'streamBaseState',
      'kReadBytesOrError',
      'kArrayBufferOffset',
      'kBytesWritten',
      'kLastWriteWasAsync',
    ]),
    symbols: fromBinding('symbols', ['handle_onclose', 'owner_symbol']),
    errors: fromModule('internal/errors', ['overrideStackTrace']),
    // `process._tickCallback` is the same function, but warns or throws under `--pending-deprecation`.
    runTicks: fromModule<TaskQueues>('internal/process/task_queues', ['setupTaskQueue']).setupTaskQueue().runNextTicks,
  };
}

/** `--expose-internals` is not allowed in NODE_OPTIONS, but the inspector can read the closure of `process._linkedBinding`. */
function findLoaders(): Loaders {
  const session = openSession();
  const key = '__tc$loaders';
  try {
    const { result } = request<Runtime.EvaluateReturnType>(session, 'Runtime.evaluate', { expression: 'process._linkedBinding' });
    const scopes = propertiesOf(session, result).internalProperties?.find(({ name }) => name === '[[Scopes]]')?.value;
    // The last scope is the global one, which is large.
    const variables = propertiesOf(session, scopes)
      .result.slice(0, -1)
      .flatMap(({ value }) => propertiesOf(session, value).result);
    const [binding, module] = ['internalBinding', 'requireBuiltin'].map((name) => {
      const objectId = variables.find((variable) => variable.name === name)?.value?.objectId;
      if (objectId === undefined) throw new Error(`its module loader has no ${name}`);
      request(session, 'Runtime.callFunctionOn', { objectId, functionDeclaration: `function () { globalThis.${key} = this; }` });
      return Reflect.get(globalThis, key) as Loaders['binding'];
    });
    return { binding: binding!, module: module! };
  } finally {
    Reflect.deleteProperty(globalThis, key);
    session.disconnect();
  }
}

function propertiesOf(session: Session, object: Runtime.RemoteObject | undefined): Runtime.GetPropertiesReturnType {
  if (object?.objectId === undefined) return { result: [] };
  return request(session, 'Runtime.getProperties', { objectId: object.objectId, ownProperties: true });
}
